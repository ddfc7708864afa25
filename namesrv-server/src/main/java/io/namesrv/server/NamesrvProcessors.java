package io.namesrv.server;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.ProcessorTable;
import io.namesrv.remoting.RequestExecutor;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.server.access.NamesrvAccessControl;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.LimitKeys;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.operation.AdminOperations;
import io.namesrv.server.operation.KVConfigProcessor;
import io.namesrv.server.operation.NamesrvConfigProcessor;
import io.namesrv.server.operation.OrderTopicConfPolicy;
import io.namesrv.server.operation.RejectedChangeAuditor;
import io.namesrv.server.operation.TopicProcessor;
import io.namesrv.server.operation.WritePermProcessor;
import io.namesrv.server.protocol.NameValidator;
import io.namesrv.server.query.ClusterProcessor;
import io.namesrv.server.query.RouteProcessor;
import io.namesrv.server.query.RouteQueryService;
import io.namesrv.server.query.RouteResponseCache;
import io.namesrv.server.query.RouteWatchers;
import io.namesrv.server.query.StartupGate;
import io.namesrv.server.registration.BrokerProcessor;
import io.namesrv.server.registration.CompressedRegistrationDecoder;
import io.namesrv.server.registration.QueuedRegistrationProcessor;
import io.namesrv.server.registration.RegistrationBodyParser;
import io.namesrv.server.registration.RegistrationDecoder;
import io.namesrv.server.registration.RegistrationProcessor;
import io.namesrv.server.registration.RegistrationRejection;
import io.namesrv.server.route.RouteChangePublisher;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Creates the request processors and assigns them to the request codes. */
public final class NamesrvProcessors {
    /**
     * The maximum time that a registration waits for memory when the limit {@code registrationInFlightMax} is reached.
     */
    private static final Duration REGISTRATION_MAX_WAIT = Duration.ofSeconds(3);

    private NamesrvProcessors() {}

    /**
     * The components that the processors use.
     *
     * @param orderTopics validates the order configurations of topics
     * @param access provides the descriptions of callers for logs and events
     * @param rejectionListener notified of each rejected registration
     * @param boundPort the port that the server listens on
     * @param inboundQuota the memory quota for decoding registrations
     * @param fileWriter runs tasks that write files, one at a time
     * @param readOnlyReason the reason why settings and key/value settings are read-only; empty if they can be changed
     */
    public record Parts(
            RouteInfoManager routes,
            KVConfigManager kvConfig,
            OrderTopicConfPolicy orderTopics,
            DynamicConfig config,
            RouteChangePublisher changePublisher,
            NamesrvAccessControl access,
            EventLog eventLog,
            Consumer<RegistrationRejection> rejectionListener,
            RouteQueryService queryService,
            RouteResponseCache responseCache,
            RouteWatchers watchers,
            StartupGate startupGate,
            IntSupplier boundPort,
            GlobalInboundQuota inboundQuota,
            Executor fileWriter,
            Optional<String> readOnlyReason) {}

    /**
     * The executors for the groups of requests. The groups have separate threads and queues, so that they cannot block
     * each other.
     *
     * @param liveness the executor for registrations, heartbeats and closed connections
     * @param registrations the executor that decodes large registrations
     * @param routes the executor for route queries
     * @param bulk the executor for all other requests
     */
    public record RequestExecutors(
            RequestExecutor liveness, RequestExecutor registrations, RequestExecutor routes, RequestExecutor bulk) {}

    /** Creates the processors and the table that assigns them to the request codes. */
    public static ProcessorTable table(Parts parts, RequestExecutors executors) {
        NamesrvConfig config = parts.config().current();
        NameValidator rules = new NameValidator(config.names());
        RegistrationBodyParser bodies = new RegistrationBodyParser(
                rules,
                config.get(LimitKeys.JSON_MAX_DEPTH),
                config.get(LimitKeys.JSON_MAX_NUMBER_LENGTH),
                config.get(LimitKeys.TOPICS_PER_BROKER_MAX));
        RegistrationDecoder reader = new RegistrationDecoder(
                rules,
                bodies,
                new CompressedRegistrationDecoder(bodies, config.get(LimitKeys.BODY_MAX_DECOMPRESSED)),
                config.get(ConfigKeys.BROKER_EXPIRED_TIME_MILLIS).toMillis(),
                parts.rejectionListener());

        var broker = new BrokerProcessor(parts.routes(), bodies, parts.changePublisher());
        var registrations = new RegistrationProcessor(
                parts.routes(),
                parts.kvConfig(),
                parts.config(),
                reader,
                parts.changePublisher(),
                parts.eventLog(),
                parts.rejectionListener());
        var registration = new QueuedRegistrationProcessor(
                registrations, parts.inboundQuota(), executors.registrations()::execute, REGISTRATION_MAX_WAIT);
        var route =
                new RouteProcessor(parts.queryService(), parts.watchers(), parts.responseCache(), parts.startupGate());
        var topic = new TopicProcessor(
                parts.routes(), parts.config(), rules, bodies, parts.changePublisher(), parts.access());
        var cluster = new ClusterProcessor(parts.routes());
        var writePerm = writePerm(parts);
        var kv = new KVConfigProcessor(
                parts.kvConfig(),
                parts.orderTopics(),
                config.get(LimitKeys.KV_VALUE_MAX),
                parts.access(),
                parts.eventLog(),
                parts.readOnlyReason());
        var settings = settings(parts);
        var changes = new RejectedChangeAuditor(parts.access(), parts.eventLog());

        return ProcessorTable.builder()
                .orderedAsync(RequestCode.REGISTER_BROKER, registration, executors.liveness())
                .ordered(RequestCode.UNREGISTER_BROKER, broker::unregisterBroker, executors.liveness())
                .ordered(RequestCode.REGISTER_TOPIC_IN_NAMESRV, topic::registerTopic, executors.liveness())
                .ordered(RequestCode.QUERY_DATA_VERSION, broker::queryDataVersion, executors.liveness())
                // Not ordered: a heartbeat must not wait for a large registration on the same connection.
                .register(RequestCode.BROKER_HEARTBEAT, broker::brokerHeartbeat, executors.liveness())
                .maxQueued(
                        RequestCode.UNREGISTER_BROKER,
                        config.get(ConfigKeys.UN_REGISTER_BROKER_QUEUE_CAPACITY),
                        "too many waiting unregistrations (unRegisterBrokerQueueCapacity)")
                .async(RequestCode.GET_ROUTEINFO_BY_TOPIC, route::getRouteInfoByTopic, executors.routes())
                .fastPath(RequestCode.GET_ROUTEINFO_BY_TOPIC, route::respondFromCache)
                .register(RequestCode.GET_BROKER_MEMBER_GROUP, broker::getBrokerMemberGroup, executors.routes())
                .register(RequestCode.GET_KV_CONFIG, kv::getKVConfig, executors.routes())
                .register(RequestCode.GET_KVLIST_BY_NAMESPACE, kv::getKVListByNamespace, executors.routes())
                .async(RequestCode.PUT_KV_CONFIG, changes.auditedAsync(kv::putKVConfig), executors.bulk())
                .async(RequestCode.DELETE_KV_CONFIG, changes.auditedAsync(kv::deleteKVConfig), executors.bulk())
                .register(RequestCode.GET_BROKER_CLUSTER_INFO, cluster::getBrokerClusterInfo, executors.bulk())
                .async(
                        RequestCode.WIPE_WRITE_PERM_OF_BROKER,
                        changes.auditedAsync(writePerm::wipeWritePermOfBroker),
                        executors.bulk())
                .async(
                        RequestCode.ADD_WRITE_PERM_OF_BROKER,
                        changes.auditedAsync(writePerm::addWritePermOfBroker),
                        executors.bulk())
                .register(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER, topic::getAllTopicList, executors.bulk())
                .register(RequestCode.DELETE_TOPIC_IN_NAMESRV, changes.audited(topic::deleteTopic), executors.bulk())
                .register(RequestCode.GET_TOPICS_BY_CLUSTER, topic::getTopicsByCluster, executors.bulk())
                .register(RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS, topic::getSystemTopicList, executors.bulk())
                .register(RequestCode.GET_UNIT_TOPIC_LIST, topic::getUnitTopicList, executors.bulk())
                .register(RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST, topic::getHasUnitSubTopicList, executors.bulk())
                .register(
                        RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST,
                        topic::getHasUnitSubUnUnitTopicList,
                        executors.bulk())
                .async(
                        RequestCode.UPDATE_NAMESRV_CONFIG,
                        changes.auditedAsync(settings::updateNamesrvConfig),
                        executors.bulk())
                .register(RequestCode.GET_NAMESRV_CONFIG, settings::getNamesrvConfig, executors.bulk())
                .build();
    }

    /** Creates the operations that are also available on the admin server. */
    public static AdminOperations operations(Parts parts) {
        return new AdminOperations(
                writePerm(parts), settings(parts), new RejectedChangeAuditor(parts.access(), parts.eventLog()));
    }

    private static WritePermProcessor writePerm(Parts parts) {
        return new WritePermProcessor(
                parts.routes(),
                parts.kvConfig(),
                parts.config(),
                new NameValidator(parts.config().current().names()),
                parts.changePublisher(),
                parts.access(),
                parts.eventLog(),
                Clock.systemUTC(),
                parts.readOnlyReason());
    }

    private static NamesrvConfigProcessor settings(Parts parts) {
        return new NamesrvConfigProcessor(
                parts.config(),
                parts.access(),
                parts.eventLog(),
                parts.boundPort(),
                parts.fileWriter(),
                parts.readOnlyReason());
    }
}
