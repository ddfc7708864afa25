package io.namesrv.server.protocol;

import io.namesrv.core.kv.KVConfigManager;
import java.util.List;

/** The namespaces of key/value settings that RocketMQ's own programs use. */
public final class KnownNamespaces {
    /** Lists proxies as exporter address → cluster. Proxies do not register. */
    public static final String PROXY_EXPORTERS = "PROXY_EXPORTERS";

    /** The namespaces to query at Apache's servers, which cannot list theirs. {@code LMQ} belongs to rocketmq-mqtt. */
    public static final List<String> OF_APACHE =
            List.of(KVConfigManager.NAMESPACE_ORDER_TOPIC_CONFIG, "LMQ", PROXY_EXPORTERS);

    private KnownNamespaces() {}
}
