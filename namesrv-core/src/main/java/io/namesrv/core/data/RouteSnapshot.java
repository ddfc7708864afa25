package io.namesrv.core.data;

import io.namesrv.core.data.Registration.Broker;
import java.util.List;

/**
 * The contents of the route tables at one version. The server persists them and loads them again when it starts.
 * Immutable.
 *
 * @param members the registered brokers
 * @param mappings the queue mappings of static topics
 */
public record RouteSnapshot(
        long version, List<Member> members, List<Topic> topics, List<TopicQueueMappingInfo> mappings) {

    /** The contents of empty tables. */
    public static final RouteSnapshot EMPTY = new RouteSnapshot(0, List.of(), List.of(), List.of());

    /**
     * A registered broker.
     *
     * @param remainingMillis an upper limit on the time that the broker gets to register after it is restored. Normally
     *     {@link #UNLIMITED}. For a broker that was already provisional, it is the rest of its lease.
     */
    public record Member(Broker broker, DataVersion dataVersion, List<String> filterServers, long remainingMillis) {
        /** The value of {@code remainingMillis} that gives a restored broker the full timeout to register. */
        public static final long UNLIMITED = Long.MAX_VALUE;

        public Member(Broker broker, DataVersion dataVersion, List<String> filterServers) {
            this(broker, dataVersion, filterServers, UNLIMITED);
        }

        public Member withRemainingMillis(long millis) {
            return new Member(broker, dataVersion, filterServers, millis);
        }

        public static Member of(BrokerLiveInfo live, List<String> filterServers) {
            return new Member(live.broker(), live.dataVersion(), filterServers);
        }
    }

    /** A topic with one entry per broker group. */
    public record Topic(String topic, List<TopicQueueEntry> queues) {}
}
