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

    /** A registered broker. */
    public record Member(Broker broker, DataVersion dataVersion, List<String> filterServers) {
        public static Member of(BrokerLiveInfo row, List<String> filterServers) {
            return new Member(row.broker(), row.dataVersion(), filterServers);
        }
    }

    /** A topic with one entry per broker group. */
    public record Topic(String topic, List<TopicQueueEntry> queues) {}
}
