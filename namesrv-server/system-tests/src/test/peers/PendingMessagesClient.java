import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Leaves three messages pending on the only broker of a topic: {@code PendingMessagesClient NAMESRV TOPIC FILE}. Until the
 * file appears, a transaction stays open, and the consumer holds a message. The consumer then returns that message twice.
 * The third message has the delay level 5.
 */
public final class PendingMessagesClient implements TransactionListener, RPCHook {
    private static final int CONSUMER_SEND_MSG_BACK = 36;
    private static final int TIMEOUT_MILLIS = 30_000;

    private final CountDownLatch released = new CountDownLatch(1);

    public static void main(String[] args) throws Exception {
        WarmMqadmin.warmUp(); // the first route query has a short timeout too
        new PendingMessagesClient().run(args[0], args[1], Path.of(args[2]));
    }

    private void run(String namesrv, String topic, Path file) throws Exception {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(this);
        consumer.setConsumerGroup("pending_consumer");
        consumer.setNamesrvAddr(namesrv);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> consume(messages.get(0)));
        consumer.start();

        TransactionMQProducer producer = new TransactionMQProducer("pending_producer");
        producer.setNamesrvAddr(namesrv);
        producer.setSendMsgTimeout(TIMEOUT_MILLIS);
        producer.setTransactionListener(this);
        producer.start();
        producer.send(new Message(topic, "retry", new byte[1]));
        producer.sendMessageInTransaction(new Message(topic, "transaction", new byte[1]), null);
        Message delayed = new Message(topic, "delayed", new byte[1]);
        delayed.setDelayTimeLevel(5);
        producer.send(delayed);
        System.out.println("all sent");

        while (!Files.exists(file)) {
            Thread.sleep(100);
        }
        released.countDown();
    }

    private ConsumeConcurrentlyStatus consume(MessageExt message) {
        if (message.getTags().equals("retry") && message.getReconsumeTimes() < 2) {
            try {
                released.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return ConsumeConcurrentlyStatus.RECONSUME_LATER;
        }
        System.out.println("received " + message.getTags());
        return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
    }

    @Override
    public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
        return LocalTransactionState.UNKNOW;
    }

    @Override
    public LocalTransactionState checkLocalTransaction(MessageExt message) {
        return released.getCount() == 0 ? LocalTransactionState.COMMIT_MESSAGE : LocalTransactionState.UNKNOW;
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {}

    /** Java's consumer hides a rejection by sending the message again. Other clients lose the message. */
    @Override
    public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {
        if (request.getCode() == CONSUMER_SEND_MSG_BACK) {
            System.out.println("returned code=" + response.getCode());
        }
    }
}
