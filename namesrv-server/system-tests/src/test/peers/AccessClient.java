import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.acl.common.AclUtils;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.tools.command.MQAdminStartup;

/**
 * Runs a producer, a consumer and {@code mqadmin} with one name server after another and prints their results: {@code
 * AccessClient TOPIC NAMESRV...}. All of them sign their requests if {@code conf/tools.yml} exists.
 */
public final class AccessClient {
    private static final PrintStream OUT = System.out;

    /** Much longer than needed. With the default, a client that starts on a busy machine gives up too early. */
    private static final int TIMEOUT_MILLIS = 20_000;

    public static void main(String[] args) throws Exception {
        RPCHook hook = AclUtils.getAclRPCHook(System.getProperty("rocketmq.home.dir") + "/conf/tools.yml");
        // Warms up the JVM. On a busy machine, its first TLS connection takes so long that a send gives up: the send
        // waits only 3 seconds for a route query that is already running, and no setting changes this.
        produce(hook, args[1], args[0]);
        for (int i = 1; i < args.length; i++) {
            print(args[i], "producer", produce(hook, args[i], args[0]));
            print(args[i], "consumer", consume(hook, args[i], args[0]));
            print(args[i], "mqadmin", mqadmin("updateKvConfig", "-s", "NS", "-k", "k", "-v", "v", "-n", args[i]));
        }
        OUT.println("done");
        // The threads of the clients would delay a normal exit by seconds.
        Runtime.getRuntime().halt(0);
    }

    private static void print(String namesrv, String program, String result) {
        OUT.println(namesrv + " " + program + " " + result.replace('\n', ' '));
    }

    private static String produce(RPCHook hook, String namesrv, String topic) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("access_producer", hook);
        producer.setNamesrvAddr(namesrv);
        producer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        producer.setSendMsgTimeout(TIMEOUT_MILLIS);
        producer.setInstanceName("producer-" + System.nanoTime());
        producer.start();
        try {
            return producer.send(new Message(topic, new byte[1])).getSendStatus().toString();
        } catch (Exception e) {
            return e.toString();
        } finally {
            producer.shutdown();
        }
    }

    /** Receives a stored message. A consumer that gets the route of the topic must also get this message. */
    private static String consume(RPCHook hook, String namesrv, String topic) throws Exception {
        CountDownLatch received = new CountDownLatch(1);
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(
                "access_consumer_" + System.nanoTime(), hook, new AllocateMessageQueueAveragely());
        consumer.setNamesrvAddr(namesrv);
        consumer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        consumer.setInstanceName("consumer-" + System.nanoTime());
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            received.countDown();
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        try {
            consumer.start();
            consumer.fetchSubscribeMessageQueues(topic);
            return received.await(60, TimeUnit.SECONDS) ? "RECEIVED" : "received nothing";
        } catch (Exception e) {
            return e.toString();
        } finally {
            consumer.shutdown();
        }
    }

    /** Runs a command and returns its output. It needs no retry, because the clients have loaded the network classes. */
    private static String mqadmin(String... arguments) throws Exception {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(buffer, true, "UTF-8");
        System.setOut(stream);
        System.setErr(stream);
        MQAdminStartup.main(arguments);
        return new String(buffer.toByteArray(), StandardCharsets.UTF_8);
    }
}
