package io.namesrv.watch;

import static io.namesrv.watch.Reflection.call;
import static io.namesrv.watch.Reflection.read;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPushConsumerImpl;
import org.apache.rocketmq.client.impl.consumer.MQConsumerInner;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.ServiceState;

/** Adapts a consumer to a watch. Uses reflection where the releases of RocketMQ are not binary compatible. */
@SuppressWarnings("deprecation") // only the deprecated accessors exist in all supported releases
final class WatchedConsumer implements WatchedClient {
    private static final Logger log = Logger.getLogger(RouteWatch.class.getName());

    private final WatchProtocol protocol = new WatchProtocol();
    private final AtomicBoolean rebalanceQueued = new AtomicBoolean();
    private final Map<String, Object> routes = new HashMap<>();
    private final MQConsumerInner consumer;
    private final Supplier<ServiceState> state;
    private final Supplier<MQClientInstance> instance;

    private WatchedConsumer(
            MQConsumerInner consumer, Supplier<ServiceState> state, Supplier<MQClientInstance> instance) {
        this.consumer = consumer;
        this.state = state;
        this.instance = instance;
    }

    static WatchedConsumer of(DefaultMQPushConsumer consumer) {
        DefaultMQPushConsumerImpl impl = consumer.getDefaultMQPushConsumerImpl();
        return new WatchedConsumer(impl, impl::getServiceState, impl::getmQClientFactory);
    }

    static WatchedConsumer of(org.apache.rocketmq.client.consumer.DefaultMQPullConsumer consumer) {
        return new WatchedConsumer(
                consumer.getDefaultMQPullConsumerImpl(),
                consumer.getDefaultMQPullConsumerImpl()::getServiceState,
                consumer.getDefaultMQPullConsumerImpl().getRebalanceImpl()::getmQClientFactory);
    }

    /**
     * Adapts a lite pull consumer. Reads its internal state, because the consumer has no accessors and its method
     * {@code isRunning} blocks while the application polls.
     */
    static WatchedConsumer of(DefaultLitePullConsumer consumer) {
        Object impl = read(DefaultLitePullConsumer.class, consumer, "defaultLitePullConsumerImpl");
        return new WatchedConsumer(
                (MQConsumerInner) impl, () -> (ServiceState) read(impl.getClass(), impl, "serviceState"), () ->
                        (MQClientInstance) read(impl.getClass(), impl, "mQClientFactory"));
    }

    @Override
    public ServiceState state() {
        return state.get();
    }

    @Override
    public Collection<String> topics() {
        List<String> topics = new ArrayList<>();
        Set<?> subscriptions =
                consumer.subscriptions(); // the class of the elements has moved to another package in 5.x
        subscriptions.forEach(subscription -> topics.add((String) call(subscription, "getTopic")));
        // A pull consumer that selects its queues itself has no subscriptions.
        return topics.isEmpty() ? instance.get().getTopicRouteTable().keySet() : topics;
    }

    @Override
    public CompletableFuture<Map<String, String>> awaitChanges(Map<String, String> versions, Duration maxWait) {
        routes.keySet().retainAll(versions.keySet());
        return protocol.send(instance.get(), versions, maxWait);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the client replaces the object when a route changes
    public boolean refresh(String topic) {
        MQClientInstance client = instance.get();
        Map<String, ?> table = client.getTopicRouteTable(); // the class of the routes depends on the release
        // A poll, or the watch of a client with the same instance, may have stored the new route already.
        Object previous = routes.getOrDefault(topic, table.get(topic));
        boolean updated = ClientRoutes.refresh(client, topic);
        Object route = table.get(topic);
        if (route == null) {
            return updated;
        }
        routes.put(topic, route);
        if (previous == null || !addresses(previous).containsAll(addresses(route))) {
            if (rebalanceQueued.compareAndSet(false, true)) {
                // A heartbeat to a dead broker takes seconds, which must not delay the next route change.
                client.getScheduledExecutorService().execute(this::rebalance);
            }
        } else if (route != previous) {
            client.rebalanceImmediately();
        }
        return updated;
    }

    private static Set<Object> addresses(Object route) {
        Set<Object> addresses = new HashSet<>();
        for (Object group : (List<?>) call(route, "getBrokerDatas")) {
            addresses.addAll(((Map<?, ?>) call(group, "getBrokerAddrs")).values());
        }
        return addresses;
    }

    /** Sends a heartbeat first, because a new broker does not serve a consumer that it does not know. */
    private void rebalance() {
        rebalanceQueued.set(false);
        try {
            call(instance.get(), "sendHeartbeatToAllBrokerWithLock"); // the return type depends on the release
        } catch (RuntimeException e) {
            log.log(Level.FINE, "heartbeat after a route change failed", e);
        }
        instance.get().rebalanceImmediately();
    }
}
