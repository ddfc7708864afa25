package io.namesrv.core.data;

import java.util.List;
import java.util.Set;

/** A decoded and validated broker registration (code 103). */
public record Registration(Broker broker, TopicTable table, FilterServers filterServers) {
    /**
     * A broker process as it describes itself in the header of its registration.
     *
     * @param brokerName the name of the broker group
     * @param brokerId the id within the group: 0 = master, negative = no role yet
     * @param brokerAddr the {@code host:port} that clients connect to
     * @param haServerAddr the {@code host:port} of the replication service; empty if the broker has none
     * @param actingMaster whether a slave of the group may act as master
     * @param zoneName the zone of the broker; empty if it has none
     * @param timeoutMillis the time without a heartbeat after which the broker expires
     */
    public record Broker(
            String clusterName,
            String brokerName,
            long brokerId,
            String brokerAddr,
            String haServerAddr,
            ActingMasterSupport actingMaster,
            String zoneName,
            long timeoutMillis) {

        public boolean isMaster() {
            return brokerId == MasterAddress.ID;
        }

        /** Returns whether the broker is a master or a slave. A DLedger node has the id -1 until it has a role. */
        public boolean hasRole() {
            return brokerId >= MasterAddress.ID;
        }

        public BrokerAddrInfo key() {
            return new BrokerAddrInfo(clusterName, brokerAddr);
        }

        public boolean enableActingMaster() {
            return actingMaster == ActingMasterSupport.ENABLED;
        }

        public Broker inCluster(String cluster) {
            return new Broker(
                    cluster, brokerName, brokerId, brokerAddr, haServerAddr, actingMaster, zoneName, timeoutMillis);
        }

        public Broker withTimeout(long millis) {
            return new Broker(
                    clusterName, brokerName, brokerId, brokerAddr, haServerAddr, actingMaster, zoneName, millis);
        }
    }

    /**
     * The topic table of a registration.
     *
     * @param dataVersion the version of the table
     * @param size the number of entries in the request body, including skipped entries
     * @param topics the valid topics
     * @param skipped the names of invalid topics; existing topics with these names are neither changed nor removed
     * @param mappings the queue mappings of static topics
     */
    public record TopicTable(
            DataVersion dataVersion,
            int size,
            TopicConfigList topics,
            Set<String> skipped,
            List<TopicQueueMappingInfo> mappings) {
        /** The table of a registration without a body. */
        public static final TopicTable NONE = new TopicTable(DataVersion.NONE, 0, List.of(), Set.of(), List.of());

        public TopicTable {
            skipped = Set.copyOf(skipped);
            mappings = List.copyOf(mappings);
        }

        /** Creates a table with a copy of the topics. */
        public TopicTable(
                DataVersion dataVersion,
                int size,
                List<TopicConfig> topics,
                Set<String> skipped,
                List<TopicQueueMappingInfo> mappings) {
            this(dataVersion, size, TopicConfigList.copyOf(topics), skipped, mappings);
        }

        /** Returns the summary of this table for logs. */
        public TopicSummary summary() {
            return new TopicSummary(
                    topics.size(),
                    size - topics.size(),
                    skipped.stream().findFirst().orElse(""));
        }
    }

    /**
     * A summary of a topic table for logs.
     *
     * @param topics the number of valid topics
     * @param skipped the number of invalid entries
     * @param skippedExample the name of one invalid entry; empty if no invalid entry has a name
     */
    public record TopicSummary(int topics, int skipped, String skippedExample) {}

    /**
     * The filter servers of a registration.
     *
     * @param specified whether the request contains a list of filter servers; false for requests of brokers before
     *     3.0.11. If false, the registered filter servers are kept.
     * @param addresses the addresses of the filter servers, which replace the registered addresses
     */
    public record FilterServers(boolean specified, List<String> addresses) {
        /** An empty list of filter servers, which removes the registered filter servers. */
        public static final FilterServers NONE = new FilterServers(true, List.of());
        /** The request contains no list of filter servers. The registered filter servers are kept. */
        public static final FilterServers UNSPECIFIED = new FilterServers(false, List.of());

        public FilterServers {
            addresses = List.copyOf(addresses);
        }
    }
}
