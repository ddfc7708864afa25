package io.namesrv.server.startup;

import io.namesrv.remoting.netty.internal.Capacity;
import io.namesrv.remoting.netty.internal.Capacity.Bound;
import io.namesrv.remoting.netty.internal.ConnectionPolicy;
import io.namesrv.remoting.netty.internal.FileDescriptorLimit;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.config.MemoryBudget;
import io.namesrv.server.config.NamesrvConfig;
import java.util.Optional;

/**
 * The capacity of a server that has no brokers and clients yet.
 *
 * @param plain the capacity if no client uses TLS
 * @param tls the capacity if all clients use TLS with BoringSSL
 * @param jdkTls the capacity if the server uses the JDK for TLS
 * @param topics the approximate number of topics, if each is on four broker groups
 * @param topicsBound the heap, or the setting that limits the topics
 */
public record PlannedCapacity(
        long heapMax, Capacity plain, Capacity tls, Capacity jdkTls, long topics, String topicsBound) {

    /** The estimate of the route tables for a name of 32 characters on four broker groups. */
    private static final int TOPIC_BYTES = 328;

    /** Returns the capacity with the memory and the limit of open files of this process. The settings must be fitted. */
    public static PlannedCapacity of(NamesrvConfig config) {
        ConnectionPolicy policy = MemoryBudget.of(config).connectionPolicy(() -> 0);
        int maxByOpenFiles = FileDescriptorLimit.maxConnections();
        long topics = config.get(LimitKeys.ROUTE_TABLES_MAX) / TOPIC_BYTES;
        String topicsBound = MemoryBudget.tablesBound(config);
        if (config.get(LimitKeys.TOPICS_MAX) < topics) {
            topics = config.get(LimitKeys.TOPICS_MAX);
            topicsBound = LimitKeys.TOPICS_MAX.name();
        }
        return new PlannedCapacity(
                Runtime.getRuntime().maxMemory(),
                policy.capacity(ConnectionPolicy.PLAIN_BYTES, maxByOpenFiles),
                policy.capacity(ConnectionPolicy.BORINGSSL_BYTES, maxByOpenFiles),
                policy.capacity(ConnectionPolicy.JDK_TLS_BYTES, maxByOpenFiles),
                topics,
                topicsBound);
    }

    public String describe() {
        return "capacity with a heap of " + (heapMax >> 20) + " MiB: up to "
                + plain.connections() + " connections (limit: " + plain.bound().key() + "), or "
                + tls.connections() + " with TLS (limit: " + tls.bound().key() + "; without BoringSSL "
                + jdkTls.connections() + "), or about "
                + topics + " topics (limit: " + topicsBound + ")";
    }

    /** Returns a warning if the open files do not allow the connections that the operator has configured. */
    public Optional<String> warning(NamesrvConfig config) {
        int configured = config.get(LimitKeys.CONNECTIONS_MAX);
        if (plain.bound() != Bound.OPEN_FILES
                || !config.isSet(LimitKeys.CONNECTIONS_MAX)
                || configured == Integer.MAX_VALUE) {
            return Optional.empty();
        }
        return Optional.of("connectionsMax: " + configured + ", but the limit of open files allows only "
                + plain.connections() + " connections; raise LimitNOFILE or ulimit -n");
    }
}
