package io.namesrv.server.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.namesrv.remoting.protocol.RequestCode;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The registrations (103) and heartbeats (322) of the simulated brokers. Connection {@code n} is broker {@code n}. */
final class BrokerRequests {
    /** The content of repeated registrations. Changed registrations alternate between two revisions. */
    enum Content {
        UNCHANGED,
        CHANGED,
        CHANGED_COMPRESSED
    }

    private final Names names;
    private final Layout layout;

    /** The revision that each broker has registered last. */
    private final int[] revisions;

    BrokerRequests(Names names, Layout layout) {
        this.names = names;
        this.layout = layout;
        revisions = new int[layout.brokers()];
    }

    /**
     * Returns registrations. If all brokers have the same topics, they share prepared bodies. Otherwise each body is
     * encoded when it is sent, because all bodies together can have hundreds of megabytes.
     */
    Requests registrations(Content content) {
        boolean compressed = content == Content.CHANGED_COMPRESSED;
        List<RegistrationBody> shared = layout.brokersPerTopic() == layout.brokers()
                ? List.of(body(0, 0, compressed), body(0, 1, compressed))
                : List.of();
        return (connection, opaque) -> {
            int broker = connection.index();
            int revision = content == Content.UNCHANGED ? revisions[broker] : 1 - revisions[broker];
            revisions[broker] = revision;
            RegistrationBody body = shared.isEmpty() ? body(broker, revision, compressed) : shared.get(revision);
            connection.write(broker(broker).registrationHeader(body, compressed).withOpaque(opaque), body.content());
            return broker;
        };
    }

    /**
     * Returns the registrations that a broker of RocketMQ 5 repeats while its topics do not change. No two bodies are
     * equal, because the broker writes a new timestamp into each of them.
     */
    Requests periodicRegistrations() {
        List<RegistrationBody> bodies = IntStream.range(0, layout.brokers())
                .mapToObj(broker ->
                        new RegistrationBody(names::topic, topicsInHashOrder(broker), revisions[broker], false))
                .toList();
        return (connection, opaque) -> {
            int broker = connection.index();
            RegistrationBody body = bodies.get(broker).withMappingTime(connection.sent());
            connection.write(broker(broker).registrationHeader(body, false).withOpaque(opaque), body.content());
            return broker;
        };
    }

    /** Returns the topics in the order in which a broker sends them, that of a {@code ConcurrentHashMap}. */
    private int[] topicsInHashOrder(int broker) {
        Map<String, Integer> table =
                layout.topicsOf(broker).boxed().collect(Collectors.toConcurrentMap(names::topic, topic -> topic));
        return table.values().stream().mapToInt(Integer::intValue).toArray();
    }

    int revision(int broker) {
        return revisions[broker];
    }

    Requests heartbeats() {
        return (connection, opaque) -> {
            int broker = connection.index();
            connection.write(
                    broker(broker).request(RequestCode.QUERY_DATA_VERSION).withOpaque(opaque),
                    Unpooled.copiedBuffer(RegistrationBody.dataVersion(revisions[broker]), US_ASCII));
            return broker;
        };
    }

    private RegistrationBody body(int broker, int revision, boolean compressed) {
        return new RegistrationBody(names::topic, layout.topicsOf(broker).toArray(), revision, compressed);
    }

    private FakeBroker broker(int number) {
        return new FakeBroker(names.cluster(), names.broker(number), number);
    }
}
