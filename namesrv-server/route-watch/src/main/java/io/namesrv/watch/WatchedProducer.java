package io.namesrv.watch;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.ServiceState;

/** Adapts a producer to a watch. */
@SuppressWarnings("deprecation") // only the deprecated accessors exist in all supported releases
final class WatchedProducer implements WatchedClient {
    private final WatchProtocol protocol = new WatchProtocol();
    private final DefaultMQProducerImpl producer;

    WatchedProducer(DefaultMQProducer producer) {
        this.producer = producer.getDefaultMQProducerImpl();
    }

    @Override
    public ServiceState state() {
        return producer.getServiceState();
    }

    @Override
    public Collection<String> topics() {
        return producer.getPublishTopicList();
    }

    @Override
    public CompletableFuture<Map<String, String>> awaitChanges(Map<String, String> versions, Duration maxWait) {
        return protocol.send(producer.getmQClientFactory(), versions, maxWait);
    }

    @Override
    public boolean refresh(String topic) {
        return ClientRoutes.refresh(producer.getmQClientFactory(), topic);
    }
}
