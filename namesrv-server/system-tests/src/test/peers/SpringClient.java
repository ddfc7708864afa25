import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.apache.rocketmq.spring.core.RocketMQPushConsumerLifecycleListener;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * A Spring Boot application that sends with a {@code RocketMQTemplate} and receives with a listener: {@code
 * SpringClient NAMESRV TOPIC COUNT}.
 */
@EnableAutoConfiguration
public class SpringClient {
    @RocketMQMessageListener(topic = "${topic}", consumerGroup = "spring_consumer")
    public static class Listener implements RocketMQListener<String>, RocketMQPushConsumerLifecycleListener {
        private final Set<String> received = ConcurrentHashMap.newKeySet();

        /** The default, the last offset, skips messages that are sent before the consumer has its queues. */
        @Override
        public void prepareStart(DefaultMQPushConsumer consumer) {
            consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        }

        @Override
        public void onMessage(String message) {
            received.add(message);
        }
    }

    @Bean
    public Listener listener() {
        return new Listener();
    }

    public static void main(String[] args) throws Exception {
        String topic = args[1];
        int count = Integer.parseInt(args[2]);
        SpringApplication application = new SpringApplication(SpringClient.class);
        application.setDefaultProperties(Map.of(
                "rocketmq.name-server", args[0], "rocketmq.producer.group", "spring_producer", "topic", topic));
        ConfigurableApplicationContext context = application.run();
        RocketMQTemplate template = context.getBean(RocketMQTemplate.class);
        Set<String> received = context.getBean(Listener.class).received;
        Set<String> sent = new TreeSet<>();
        for (int i = 0; i < count; i++) {
            String body = "message " + i + " of " + ProcessHandle.current().pid();
            if (template.syncSend(topic, body).getSendStatus() == SendStatus.SEND_OK) {
                sent.add(body);
            }
        }
        System.out.println("sent " + sent.size() + " of " + count);

        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!received.containsAll(sent) && System.nanoTime() < deadline) {
            Thread.sleep(20);
        }
        received.retainAll(sent);
        System.out.println("received " + received.size() + " of " + count);
        context.close();
        System.exit(sent.size() == count && received.equals(sent) ? 0 : 1);
    }
}
