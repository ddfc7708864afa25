package io.namesrv.server.startup;

import io.namesrv.remoting.netty.Capacity;
import io.namesrv.remoting.netty.Capacity.Bound;
import io.namesrv.remoting.netty.ConnectionPolicy;
import io.namesrv.remoting.netty.FileDescriptorLimit;
import io.namesrv.remoting.netty.TlsCost;
import io.namesrv.remoting.tls.TlsMode;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.config.MemoryBudget;
import io.namesrv.server.config.NamesrvConfig;
import java.util.List;
import java.util.Optional;

/**
 * The capacity of a server that has no brokers and clients yet.
 *
 * @param plain the capacity if no client uses TLS
 * @param tls the capacity if all clients use TLS, with BoringSSL unless certificates are optional
 * @param jdkTls the capacity if the server uses the JDK for TLS
 * @param clientCertificates whether the capacities with TLS include a certificate chain for each client
 * @param topics the approximate number of topics, if each is on four broker groups
 * @param topicsBound the heap, or the setting that limits the topics
 */
public record PlannedCapacity(
        long heapMax,
        Capacity plain,
        Capacity tls,
        Capacity jdkTls,
        boolean clientCertificates,
        long topics,
        String topicsBound) {

    /** The estimate of the route tables for a name of 32 characters on four broker groups. */
    private static final int TOPIC_BYTES = 328;

    /** The sizes of a client's certificate and of two authorities with RSA 4096 keys. */
    private static final List<Integer> CHAIN_BYTES = List.of(1296, 1400, 1400);

    /** Returns the capacity with the memory and the limit of open files of this process. The settings must be fitted. */
    public static PlannedCapacity of(NamesrvConfig config, TlsOptions tls) {
        boolean clientCertificates = !tls.testMode() && tls.clientAuth() != TlsOptions.ClientAuth.NONE;
        List<Integer> chain = clientCertificates ? CHAIN_BYTES : List.of();
        TlsCost preferred = clientCertificates && tls.clientAuth() == TlsOptions.ClientAuth.OPTIONAL
                ? TlsCost.JDK
                : TlsCost.BORINGSSL;
        ConnectionPolicy policy = MemoryBudget.of(config).connectionPolicy(() -> 0, () -> 0);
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
                policy.capacity(preferred.bytes(chain), maxByOpenFiles),
                policy.capacity(TlsCost.JDK.bytes(chain), maxByOpenFiles),
                clientCertificates,
                topics,
                topicsBound);
    }

    public String describe() {
        return "capacity with a heap of " + (heapMax >> 20) + " MiB: up to "
                + plain.connections() + " connections (limit: " + plain.bound().key() + "), or "
                + tls.connections() + " with TLS" + (clientCertificates ? " and certificate chains of 4 KiB" : "")
                + " (limit: " + tls.bound().key() + "; without BoringSSL "
                + jdkTls.connections() + "), or about "
                + topics + " topics (limit: " + topicsBound + ")";
    }

    /** Returns a warning if the open files or the memory for TLS do not allow the connections that the operator has configured. */
    public Optional<String> warning(NamesrvConfig config, TlsOptions options) {
        int configured = config.get(LimitKeys.CONNECTIONS_MAX);
        if (!config.isSet(LimitKeys.CONNECTIONS_MAX) || configured == Integer.MAX_VALUE) {
            return Optional.empty();
        }

        // By default, the server accepts TLS with a test certificate, but no client uses it.
        boolean expectsTls =
                options.mode() == TlsMode.ENFORCING || (options.mode() == TlsMode.PERMISSIVE && !options.testMode());
        if (expectsTls && tls.bound() == Bound.HEAP && tls.connections() < configured) {
            return Optional.of("connectionsMax: " + configured + ", but the heap allows only " + tls.connections()
                    + " connections with TLS; raise JAVA_HEAP_SIZE");
        }
        if (plain.bound() == Bound.OPEN_FILES) {
            return Optional.of("connectionsMax: " + configured + ", but the limit of open files allows only "
                    + plain.connections() + " connections; raise LimitNOFILE or ulimit -n");
        }
        return Optional.empty();
    }
}
