package io.namesrv.watch;

import java.io.Closeable;
import java.time.Duration;
import java.util.function.Supplier;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

/**
 * Delivers route changes to a RocketMQ producer or consumer immediately, instead of at its next poll.
 *
 * <pre>{@code
 * producer.start();
 * RouteWatch.start(producer);
 * }</pre>
 *
 * <p>A watch can be started before or after its client, and ends when the client shuts down. It uses one daemon thread
 * and the client's own connection to the name server. The client keeps polling, so a failed watch, or a name server
 * without this feature, only means the usual delay. Thread-safe.
 */
public final class RouteWatch implements Closeable {
    private final WatchLoop loop;

    private RouteWatch(String group, Supplier<WatchedClient> client) {
        loop = new WatchLoop(client, Duration.ofMillis(500));
        Thread thread = new Thread(loop, "route-watch-" + group);
        thread.setDaemon(true);
        thread.start();
    }

    /** Watches the topics to which a producer sends, now or later. */
    public static RouteWatch start(DefaultMQProducer producer) {
        return new RouteWatch(producer.getProducerGroup(), () -> new WatchedProducer(producer));
    }

    /** Watches the topics to which a push consumer subscribes, now or later. */
    public static RouteWatch start(DefaultMQPushConsumer consumer) {
        return new RouteWatch(consumer.getConsumerGroup(), () -> WatchedConsumer.of(consumer));
    }

    /** Watches the topics that a lite pull consumer reads, now or later. */
    public static RouteWatch start(DefaultLitePullConsumer consumer) {
        return new RouteWatch(consumer.getConsumerGroup(), () -> WatchedConsumer.of(consumer));
    }

    /** Watches the topics that a pull consumer reads, now or later. */
    @SuppressWarnings("deprecation") // applications still use this consumer
    public static RouteWatch start(org.apache.rocketmq.client.consumer.DefaultMQPullConsumer consumer) {
        return new RouteWatch(consumer.getConsumerGroup(), () -> WatchedConsumer.of(consumer));
    }

    /** Returns whether the name server accepted the last request of this watch. If not, the client only polls. */
    public boolean isActive() {
        return loop.isActive();
    }

    /**
     * Ends the watch without blocking. The application must also call this method if the client fails to start.
     * Idempotent.
     */
    @Override
    public void close() {
        loop.stop();
    }
}
