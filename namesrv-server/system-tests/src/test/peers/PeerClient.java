import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.common.ClientErrorCode;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;

/**
 * A producer and a consumer that know only the address of a name server and the name of a topic: {@code PeerClient
 * NAMESRV TOPIC COUNT}. Sends each message once, and exits with 1 unless all arrive. Compiles with every
 * tested release of Apache's client.
 */
public final class PeerClient {
    private static final int ROUTE_ATTEMPTS = 20;

    /** Much longer than needed. With the default, a client that starts on a busy machine gives up too early. */
    private static final int API_TIMEOUT_MILLIS = 20_000;

    public static void main(String[] args) throws Exception {
        String namesrv = args[0];
        String topic = args[1];
        int count = Integer.parseInt(args[2]);
        long run = System.nanoTime();
        Set<String> sent = new TreeSet<>();
        Set<String> brokers = new TreeSet<>();
        Set<String> received = ConcurrentHashMap.newKeySet();

        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("interop_consumer");
        consumer.setNamesrvAddr(namesrv);
        consumer.setMqClientApiTimeout(API_TIMEOUT_MILLIS);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            messages.forEach(message -> received.add(new String(message.getBody(), StandardCharsets.UTF_8)));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();

        DefaultMQProducer producer = new DefaultMQProducer("interop_producer");
        producer.setNamesrvAddr(namesrv);
        producer.setMqClientApiTimeout(API_TIMEOUT_MILLIS);
        producer.setSendMsgTimeout(API_TIMEOUT_MILLIS);
        producer.setRetryTimesWhenSendFailed(0); // a retry at another broker would hide a wrong route
        producer.start();
        for (int i = 0; i < count; i++) {
            String body = "message " + i + " of " + run;
            Message message = new Message(topic, body.getBytes(StandardCharsets.UTF_8));
            try {
                SendResult result = i == 0 ? sendFirst(producer, message) : producer.send(message);
                if (result.getSendStatus() == SendStatus.SEND_OK) {
                    brokers.add(result.getMessageQueue().getBrokerName());
                    sent.add(body);
                } else {
                    System.out.println(result);
                }
            } catch (Exception e) {
                e.printStackTrace(System.out);
            }
        }
        System.out.println("sent " + sent.size() + " of " + count + " to " + brokers);

        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!received.containsAll(sent) && System.nanoTime() < deadline) {
            Thread.sleep(20);
        }
        received.retainAll(sent);
        System.out.println("received " + received.size() + " of " + count);
        consumer.shutdown(); // saves its offsets
        // The threads of the clients would delay a normal exit by seconds.
        Runtime.getRuntime().halt(sent.size() == count && received.equals(sent) ? 0 : 1);
    }

    /** Sends a message as soon as its topic has a route. A new topic does not have one immediately. */
    private static SendResult sendFirst(DefaultMQProducer producer, Message message) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return producer.send(message);
            } catch (MQClientException e) {
                if (e.getResponseCode() != ClientErrorCode.NOT_FOUND_TOPIC_EXCEPTION || attempt == ROUTE_ATTEMPTS) {
                    throw e;
                }
            }
            Thread.sleep(500);
        }
    }
}
