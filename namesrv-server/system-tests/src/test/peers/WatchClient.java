import io.namesrv.watch.RouteWatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;

/**
 * Runs clients with and without a route watch until the process is killed, and prints what they observe as lines
 * {@code KIND CLIENT MILLIS VALUE}: {@code WatchClient traffic NAMESRV TOPIC GROUP POLL_MILLIS}.
 *
 * <p>{@code WatchClient pull NAMESRV ACCESS_KEY SECRET_KEY} exits after the watches of both kinds of pull consumers have
 * become active, and have ended with their consumers.
 *
 * <p>{@code WatchClient create NAMESRV PREFIX} sends 50 messages to each of three new topics, prints how many messages
 * each broker got, and exits.
 */
public final class WatchClient {
    /** The first request also loads classes, which takes seconds on a busy machine. */
    private static final int TIMEOUT_MILLIS = 20_000;

    private static final Map<String, MQClientInstance> INSTANCES = new HashMap<>();

    public static void main(String[] args) throws Exception {
        System.setProperty("rocketmq.namesrv.addr", args[1]);
        if (args[0].equals("pull")) {
            watchPullConsumers(new AclClientRPCHook(new SessionCredentials(args[2], args[3])));
            Runtime.getRuntime().halt(0);
        }
        if (args[0].equals("create")) {
            for (String mode : List.of("polling", "watching", "shared")) {
                sendToNewTopic(mode, args[2] + "_" + mode);
            }
            Runtime.getRuntime().halt(0);
        }
        for (String mode : List.of("polling", "watching")) {
            startTraffic(mode, args[2], args[3] + "_" + mode, Integer.parseInt(args[4]));
        }
        printRouteChanges(args[2]);
    }

    private static void watchPullConsumers(AclClientRPCHook account) throws Exception {
        DefaultLitePullConsumer lite = new DefaultLitePullConsumer("lite", account);
        DefaultMQPullConsumer pull = new DefaultMQPullConsumer("pull", account);
        List<RouteWatch> watches = List.of(RouteWatch.start(lite), RouteWatch.start(pull));
        lite.setInstanceName("shared");
        pull.setInstanceName("shared");
        pull.setMqClientApiTimeout(TIMEOUT_MILLIS);
        pull.setRegisterTopics(Set.of("PullTopic"));
        pull.start();
        lite.start();
        lite.subscribe("LiteTopic", "*");
        while (!watches.stream().allMatch(RouteWatch::isActive)) {
            Thread.sleep(10);
        }
        System.out.println("watches are active");
        lite.shutdown();
        pull.shutdown();
        while (Thread.getAllStackTraces().keySet().stream().anyMatch(t -> t.getName().startsWith("route-watch"))) {
            Thread.sleep(10);
        }
        System.out.println("watches have ended");
    }

    /** In the mode "shared", the watch belongs to a consumer that shares its routes with the producer. */
    private static void sendToNewTopic(String mode, String topic) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer(topic);
        producer.setInstanceName(mode);
        producer.setSendMsgTimeout(TIMEOUT_MILLIS);
        producer.start();
        if (mode.equals("watching")) {
            RouteWatch.start(producer);
        } else if (mode.equals("shared")) {
            DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(topic);
            consumer.setInstanceName(mode);
            consumer.subscribe(topic, "*");
            consumer.registerMessageListener(
                    (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
            consumer.start();
            RouteWatch.start(consumer);
        }
        Thread.sleep(1000); // the first poll follows the start
        Map<String, Integer> counts = new TreeMap<>();
        for (int i = 0; i < 50; i++) {
            String broker = producer.send(new Message(topic, new byte[1])).getMessageQueue().getBrokerName();
            counts.merge(broker, 1, Integer::sum);
            // The watch sees the topic on the first broker before the second broker gets a message.
            Thread.sleep(i == 0 ? 1500 : 10);
        }
        System.out.println("sent " + mode + " " + counts);
    }

    private static void startTraffic(String mode, String topic, String group, int pollMillis) throws Exception {
        Set<String> queues = ConcurrentHashMap.newKeySet();
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
        consumer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        consumer.setPollNameServerInterval(pollMillis);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(topic, group);
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            String queue = context.getMessageQueue().getBrokerName() + "/" + messages.get(0).getQueueId();
            if (queues.add(queue)) {
                print("received", mode + "-consumer", queue);
            }
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        DefaultMQProducer producer = new DefaultMQProducer(group);
        producer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        producer.setPollNameServerInterval(pollMillis);
        producer.setRetryTimesWhenSendFailed(0); // retries would hide the sends to a dead broker
        producer.start();
        consumer.start();
        if (mode.equals("watching")) {
            RouteWatch.start(producer);
            RouteWatch.start(consumer);
        }
        INSTANCES.put(mode + "-producer", MQClientManager.getInstance().getOrCreateMQClientInstance(producer));
        INSTANCES.put(mode + "-consumer", MQClientManager.getInstance().getOrCreateMQClientInstance(consumer));
        new Thread(() -> send(mode + "-producer", producer, topic, group)).start();
    }

    /** Prints each failed send, and for every tenth message the longest pause between successful sends. */
    private static void send(String name, DefaultMQProducer producer, String topic, String tag) {
        long lastSuccess = System.currentTimeMillis();
        long longestPause = 0;
        for (int count = 1; ; count++) {
            try {
                Thread.sleep(50);
                producer.send(new Message(topic, tag, new byte[1]));
                long now = System.currentTimeMillis();
                longestPause = Math.max(longestPause, now - lastSuccess);
                lastSuccess = now;
            } catch (Exception e) {
                print("failed", name, e.getClass().getSimpleName());
            }
            if (count % 10 == 0) {
                print("pause", name, longestPause);
                longestPause = 0;
            }
        }
    }

    /** A client stores a route after its producers and consumers have got it. */
    private static void printRouteChanges(String topic) throws InterruptedException {
        Map<String, Object> previous = new HashMap<>();
        while (true) {
            INSTANCES.forEach((name, instance) -> {
                var route = instance.getTopicRouteTable().get(topic);
                if (route != null && previous.put(name, route) != route) {
                    Set<String> writable = new TreeSet<>();
                    route.getQueueDatas().stream()
                            .filter(queues -> (queues.getPerm() & 2) != 0)
                            .forEach(queues -> writable.add(queues.getBrokerName() + queues.getWriteQueueNums()));
                    print("route", name, String.join(",", writable));
                }
            });
            Thread.sleep(2);
        }
    }

    private static void print(String kind, String client, Object value) {
        System.out.println(kind + " " + client + " " + System.currentTimeMillis() + " " + value);
    }
}
