package io.namesrv.server.simulation;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** The settings that all servers of a cluster have. */
record ClusterSettings(Set<Feature> features, Peers peers, Limit limit) {
    enum Feature {
        REPAIR("repairFromPeers"),
        WRITE_STOP("silentBrokerWriteStop"),
        STICKY_DRAINS("permWipeSticky"),
        BRAKE("evictionBrake");

        final String setting;

        Feature(String setting) {
            this.setting = setting;
        }
    }

    enum Peers {
        /** The servers do not know each other. */
        NONE,
        NAMESRV,
        /** The last server is Apache NameServer. */
        WITH_APACHE
    }

    /** The only limit that the brokers can reach. */
    enum Limit {
        NONE("", 0),
        TOPICS("topicsMax", 8),
        TOPICS_PER_BROKER("topicsPerBrokerMax", 4),
        TABLE_BYTES("routeTablesMax", 14_000);

        final String setting;
        final int maximum;

        Limit(String setting, int maximum) {
            this.setting = setting;
            this.maximum = maximum;
        }
    }

    static ClusterSettings of(Peers peers, Feature... features) {
        return new ClusterSettings(Set.of(features), peers, Limit.NONE);
    }

    /** Returns the settings of a seed. Any 16 consecutive seeds have all combinations of the features. */
    static ClusterSettings of(long seed, Random random) {
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        long bits = seed;
        for (Feature feature : Feature.values()) {
            if ((bits & 1) != 0) {
                features.add(feature);
            }
            bits >>= 1;
        }
        Peers peers = random.nextInt(4) == 0 ? Peers.WITH_APACHE : Peers.NAMESRV;
        return new ClusterSettings(
                features,
                !features.contains(Feature.REPAIR) && random.nextInt(3) == 0 ? Peers.NONE : peers,
                random.nextInt(3) == 0
                        ? List.of(Limit.TOPICS, Limit.TOPICS_PER_BROKER, Limit.TABLE_BYTES)
                                .get(random.nextInt(3))
                        : Limit.NONE);
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    Map<String, Object> ofServer() {
        Map<String, Object> settings = new HashMap<>(Map.of("routeSnapshotEnable", true, "supportActingMaster", true));
        for (Feature feature : Feature.values()) {
            settings.put(feature.setting, has(feature));
        }
        if (limit != Limit.NONE) {
            settings.put(limit.setting, limit.maximum);
        }
        return settings;
    }
}
