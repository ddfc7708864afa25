package io.namesrv.server;

import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.netty.ConnectionLimits;
import io.namesrv.remoting.netty.OnewayOptions;
import io.namesrv.remoting.netty.ServerSocketOptions;
import io.namesrv.remoting.protocol.HeaderLimits;
import io.namesrv.remoting.protocol.JsonLimits;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.config.NamesrvConfig;
import java.time.Duration;

/** Converts the settings to the options of {@code io.namesrv.remoting}. */
final class RemotingOptionsFactory {
    /**
     * The number of threads for topic list queries and the requests of operators. The remaining threads of the default
     * pool handle the requests of brokers.
     */
    private static final int BULK_THREADS = 2;

    /**
     * The maximum time that a request waits in a queue. This is the default timeout of brokers and clients, so the
     * callers of older requests have given up. A shorter limit would harm callers that still wait: a producer that gets
     * an error sends its message to the brokers of the default topic.
     */
    private static final Duration MAX_QUEUE_TIME = Duration.ofSeconds(3);

    private RemotingOptionsFactory() {}

    static NamesrvProcessors.RequestExecutors executors(NamesrvConfig config) {
        int livenessThreads = Math.max(1, config.get(ConfigKeys.DEFAULT_THREAD_POOL_NUMS) - BULK_THREADS);
        // Half of the processors remain available for other requests.
        int registrationThreads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        return new NamesrvProcessors.RequestExecutors(
                RequestExecutor.pooled(
                        "liveness",
                        livenessThreads,
                        config.get(ConfigKeys.DEFAULT_THREAD_POOL_QUEUE_CAPACITY),
                        Duration.ZERO),
                RequestExecutor.pooled(
                        "registrations",
                        registrationThreads,
                        config.get(ConfigKeys.DEFAULT_THREAD_POOL_QUEUE_CAPACITY),
                        Duration.ZERO),
                RequestExecutor.pooled(
                        "routes",
                        config.get(ConfigKeys.CLIENT_REQUEST_THREAD_POOL_NUMS),
                        config.get(ConfigKeys.CLIENT_REQUEST_THREAD_POOL_QUEUE_CAPACITY),
                        MAX_QUEUE_TIME),
                RequestExecutor.pooled(
                        "bulk",
                        BULK_THREADS,
                        config.get(ConfigKeys.DEFAULT_THREAD_POOL_QUEUE_CAPACITY),
                        MAX_QUEUE_TIME));
    }

    static ServerSocketOptions socketOptions(NamesrvConfig config) {
        int selectorThreads = config.get(ConfigKeys.SERVER_SELECTOR_THREADS) > 0
                ? config.get(ConfigKeys.SERVER_SELECTOR_THREADS)
                : 2 * Runtime.getRuntime().availableProcessors();
        return new ServerSocketOptions(
                config.get(ConfigKeys.BIND_ADDRESS),
                config.get(ConfigKeys.LISTEN_PORT),
                config.get(ConfigKeys.SERVER_SOCKET_BACKLOG),
                selectorThreads,
                true,
                config.get(ConfigKeys.SERVER_SOCKET_SND_BUF_SIZE),
                config.get(ConfigKeys.SERVER_SOCKET_RCV_BUF_SIZE),
                config.writeBufferWaterMark().high(),
                config.writeBufferWaterMark().low(),
                config.get(ConfigKeys.SERVER_POOLED_BYTE_BUF_ALLOCATOR_ENABLE));
    }

    static ConnectionLimits connectionLimits(NamesrvConfig config) {
        HeaderLimits header = new HeaderLimits(
                config.get(LimitKeys.HEADER_MAX_LENGTH),
                config.get(LimitKeys.EXT_FIELDS_MAX),
                config.get(LimitKeys.EXT_FIELD_NAME_MAX),
                config.get(LimitKeys.EXT_FIELD_VALUE_MAX),
                config.get(LimitKeys.KV_VALUE_MAX),
                new JsonLimits(
                        config.get(LimitKeys.JSON_MAX_DEPTH),
                        config.get(LimitKeys.JSON_MAX_NUMBER_LENGTH),
                        JsonReader.MAX_EXPONENT_LENGTH));
        return new ConnectionLimits(
                config.get(LimitKeys.FRAME_MAX_LENGTH),
                config.get(LimitKeys.FRAME_DEADLINE_MILLIS),
                config.get(ConfigKeys.SERVER_CHANNEL_MAX_IDLE_TIME_SECONDS),
                config.get(LimitKeys.CHANNEL_PENDING_MAX),
                ConnectionLimits.DEFAULT.drainDeadline(),
                config.get(LimitKeys.CHANNEL_OUTBOUND_MAX),
                header,
                new ConnectionLimits.GlobalLimits(
                        config.get(LimitKeys.CONNECTIONS_MAX),
                        config.get(LimitKeys.CONNECTIONS_PER_IP_MAX),
                        config.get(LimitKeys.OUTBOUND_TOTAL_MAX)));
    }

    static OnewayOptions onewayOptions(NamesrvConfig config, SerializeType serializeType) {
        OnewayOptions defaults = OnewayOptions.DEFAULT;
        return new OnewayOptions(
                config.get(ConfigKeys.SERVER_ONEWAY_SEMAPHORE_VALUE),
                defaults.connectionsMax(),
                defaults.connectTimeout(),
                defaults.sendTimeout(),
                defaults.idle(),
                serializeType,
                config.get(ConfigKeys.PROTOCOL_VERSION),
                defaults.nativeTransport());
    }
}
