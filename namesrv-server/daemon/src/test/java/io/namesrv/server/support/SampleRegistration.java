package io.namesrv.server.support;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.TopicConfig;
import java.util.List;
import java.util.Set;

/** A registration for tests that fill the route tables without a server. */
public final class SampleRegistration {
    private SampleRegistration() {}

    /** Returns the registration of the master of {@code b1}, with the topics {@code t1} and {@code t2}. */
    public static Registration withTwoTopics() {
        List<TopicConfig> topics = List.of(new TopicConfig("t1", 4, 4, 6, 0), new TopicConfig("t2", 4, 4, 6, 0));
        return new Registration(
                new Registration.Broker(
                        "c1", "b1", 0, "10.0.0.1:10911", "10.0.0.1:10912", ActingMasterSupport.ENABLED, "", 120_000),
                new TopicTable(new DataVersion(0, 7, 1), topics.size(), topics, Set.of(), List.of()),
                new FilterServers(true, List.of()));
    }
}
