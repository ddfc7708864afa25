import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;

/**
 * Sends or reads the messages of one phase of an outage: {@code OutageClient send|read NAMESRV TOPIC TAG COUNT}. The
 * producer sends {@code COUNT} messages in each of its three ways, without retries. The consumer has a new group, and
 * prints how many different messages with the tag it has read.
 */
public final class OutageClient {
    private static final int TIMEOUT_MILLIS = 20_000;

    public static void main(String[] args) throws Exception {
        WarmMqadmin.warmUp(); // the first route query has a short timeout
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        int count = Integer.parseInt(args[4]);
        if (args[0].equals("send")) {
            send(args[1], args[2], args[3], count);
        } else {
            read(args[1], args[2], args[3], 3 * count);
        }
        Runtime.getRuntime().halt(0); // the threads of the client would delay a normal exit by seconds
    }

    private static void send(String namesrv, String topic, String tag, int count) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("outage_producer");
        producer.setNamesrvAddr(namesrv);
        producer.setMqClientApiTimeout(TIMEOUT_MILLIS); // a heartbeat that times out closes the connection
        producer.setSendMsgTimeout(TIMEOUT_MILLIS);
        producer.setRetryTimesWhenSendFailed(0);
        producer.setRetryTimesWhenSendAsyncFailed(0);
        producer.start();
        Set<String> brokers = new TreeSet<>();
        // The responses to the later messages give the one-way messages time to leave this process.
        for (int i = 0; i < count; i++) {
            producer.sendOneway(message(topic, tag, "one-way " + i));
        }
        for (int i = 0; i < count; i++) {
            brokers.add(producer.send(message(topic, tag, "synchronous " + i)).getMessageQueue().getBrokerName());
        }
        for (int i = 0; i < count; i++) {
            brokers.add(sendAsync(producer, message(topic, tag, "asynchronous " + i)).getMessageQueue().getBrokerName());
        }
        System.out.println("sent to " + brokers);
    }

    private static Message message(String topic, String tag, String body) {
        return new Message(topic, tag, body.getBytes(StandardCharsets.UTF_8));
    }

    private static SendResult sendAsync(DefaultMQProducer producer, Message message) throws Exception {
        CompletableFuture<SendResult> result = new CompletableFuture<>();
        producer.send(message, new SendCallback() {
            @Override
            public void onSuccess(SendResult sent) {
                result.complete(sent);
            }

            @Override
            public void onException(Throwable e) {
                result.completeExceptionally(e);
            }
        });
        return result.get();
    }

    private static void read(String namesrv, String topic, String tag, int expected) throws Exception {
        Set<String> received = ConcurrentHashMap.newKeySet();
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("outage_" + tag);
        consumer.setNamesrvAddr(namesrv);
        consumer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(topic, tag);
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            messages.forEach(message -> received.add(new String(message.getBody(), StandardCharsets.UTF_8)));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (received.size() < expected && System.nanoTime() - deadline < 0) {
            Thread.sleep(20);
        }
        System.out.println("read " + received.size() + " of " + expected);
    }
}
