import java.util.List;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * Prints the queue and the offset of each message that it sends or receives: {@code OffsetClient NAMESRV GROUP TOPIC...}.
 * The group {@code producer} sends, {@code broadcasting} is a broadcasting consumer, {@code pop} prints only what it
 * has received in POP mode, and any other group is a clustering consumer.
 * Consumers poll, rebalance and store their offsets at the default intervals. The producer stops at the
 * first failed send, unless the system property {@code outlastFailures} is true.
 */
public final class OffsetClient {
    private static final int TIMEOUT_MILLIS = 30_000;

    public static void main(String[] args) throws Exception {
        WarmMqadmin.warmUp(); // the first route query has a short timeout too
        List<String> topics = List.of(args).subList(2, args.length);
        if (args[1].equals("producer")) {
            produce(args[0], topics);
        } else {
            consume(args[0], args[1], topics);
        }
    }

    private static void produce(String namesrv, List<String> topics) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("offset_producer");
        producer.setNamesrvAddr(namesrv);
        producer.setPollNameServerInterval(1_000); // among many producers, one polls right after a change
        producer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        producer.setSendMsgTimeout(TIMEOUT_MILLIS);
        producer.start();
        while (true) {
            for (String topic : topics) {
                try {
                    SendResult result = producer.send(new Message(topic, new byte[1]));
                    print(result.getMessageQueue(), result.getQueueOffset());
                } catch (Exception e) {
                    if (!Boolean.getBoolean("outlastFailures")) {
                        throw e;
                    }
                }
            }
            Thread.sleep(200);
        }
    }

    private static void consume(String namesrv, String group, List<String> topics) throws Exception {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
        consumer.setNamesrvAddr(namesrv);
        consumer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        if (group.equals("broadcasting")) {
            // The package of MessageModel differs between 4.x and 5.x.
            consumer.setMessageModel(Enum.valueOf(consumer.getMessageModel().getDeclaringClass(), "BROADCASTING"));
        }
        boolean pop = group.equals("pop");
        if (pop) { // 4.x lacks this method
            consumer.getClass().getMethod("setClientRebalance", boolean.class).invoke(consumer, false);
        }
        String start = System.getProperty("consumeFromWhere");
        if (start != null) {
            consumer.setConsumeFromWhere(ConsumeFromWhere.valueOf(start));
        }
        // One thread prints the messages of a queue in order, so a gap is a skipped message.
        consumer.setConsumeThreadMin(1);
        consumer.setConsumeThreadMax(1);
        for (String topic : topics) {
            consumer.subscribe(topic, "*");
        }
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            // In POP mode, the context stands for all queues of a broker.
            MessageQueue source = context.getMessageQueue();
            messages.stream()
                    .filter(message -> !pop || message.getProperty("POP_CK") != null)
                    .forEach(message -> print(
                            new MessageQueue(source.getTopic(), source.getBrokerName(), message.getQueueId()),
                            message.getQueueOffset()));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        Runtime.getRuntime().addShutdownHook(new Thread(consumer::shutdown));
        consumer.start();
    }

    private static void print(MessageQueue queue, long offset) {
        System.out.println(
                "queue=" + queue.getTopic() + "/" + queue.getBrokerName() + "/" + queue.getQueueId() + " offset=" + offset);
    }
}
