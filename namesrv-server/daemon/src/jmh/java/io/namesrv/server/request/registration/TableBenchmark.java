package io.namesrv.server.request.registration;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerIdentityPolicy;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.RegisterBrokerResult;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicRouteData;
import io.namesrv.core.route.RequestOrigin;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.server.config.TestConfig;
import io.namesrv.server.protocol.NameValidator;
import io.namesrv.server.protocol.ResponseBodyEncoder;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import io.namesrv.server.request.registration.RegistrationBodyParser.Body;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures route queries and registrations with 10,000 topics on 4 brokers. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class TableBenchmark {
    private static final int TOPICS = 10_000;
    private static final ConnectionId PEER = new ConnectionId(1);

    private final RouteInfoManager routes =
            new RouteInfoManager(new PauseAwareClock(() -> 0), RouteTableLimits.NONE, BrokerIdentityPolicy.LATEST);
    private final GlobalInboundQuota inboundQuota = new GlobalInboundQuota(0, "registrationInFlightMax");
    private final RegistrationBodyParser parser = new RegistrationBodyParser(
            new NameValidator(TestConfig.of("topicNameMax=127", "brokerNameMax=127", "clusterNameMax=127")), 32, 64);
    private byte[] json = {};
    private long counter;

    @Setup
    public void register() {
        for (int broker = 0; broker < 4; broker++) {
            RegisterBrokerResult ignored =
                    routes.registerBroker(registration(broker, 0), new RequestOrigin(PEER, "", 0), false, null);
        }
        StringBuilder text = new StringBuilder(
                "{\"topicConfigSerializeWrapper\":{\"dataVersion\":{\"counter\":1},\"topicConfigTable\":{");
        for (int i = 0; i < TOPICS; i++) {
            text.append(i == 0 ? "" : ",")
                    .append("\"topic-" + i + "\":{\"attributes\":{},\"order\":false,\"perm\":6,\"readQueueNums\":8,")
                    .append("\"topicFilterType\":\"SINGLE_TAG\",\"topicName\":\"topic-" + i)
                    .append("\",\"topicSysFlag\":0,\"writeQueueNums\":8}");
        }
        json = text.append("}}}").toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static Registration registration(int broker, long version) {
        List<TopicConfig> topics = new ArrayList<>(TOPICS);
        for (int i = 0; i < TOPICS; i++) {
            topics.add(new TopicConfig("topic-" + i, 8, i % 100 == 0 ? 4 + (int) (version % 4) : 8, 6, 0));
        }
        return new Registration(
                new Registration.Broker(
                        "c1",
                        "broker-" + broker,
                        0,
                        "10.0.0." + broker + ":10911",
                        "",
                        ActingMasterSupport.UNSPECIFIED,
                        "",
                        120_000),
                new TopicTable(new DataVersion(0, 0, version), TOPICS, topics, Set.of(), List.of()),
                FilterServers.NONE);
    }

    @Benchmark
    public Optional<TopicRouteData> queryRoute() {
        return routes.pickupTopicRouteData("topic-77", false);
    }

    @Benchmark
    public byte[] queryAndEncodeRoute() {
        return ResponseBodyEncoder.topicRoute(
                routes.pickupTopicRouteData("topic-77", false).orElseThrow(), "", Dialect.STANDARD);
    }

    @Benchmark
    public long hashBody() {
        return UndecodedRegistration.checksum(ByteBuffer.wrap(json));
    }

    @Benchmark
    public Body parseBody() {
        try (GlobalInboundQuota.DecodeReservation reservation = inboundQuota.newReservation()) {
            return parser.parseWrapped(ByteBuffer.wrap(json), reservation);
        }
    }

    /** Registers a broker with 1 % changed topics. Includes the creation of the registration object. */
    @Benchmark
    public RegisterBrokerResult registerChangedBroker() {
        return routes.registerBroker(registration(1, ++counter), new RequestOrigin(PEER, "", 0), false, null);
    }
}
