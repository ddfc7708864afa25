package io.namesrv.server.observe.doctor;

import io.namesrv.server.cluster.impact.ClusterLayout;
import io.namesrv.server.config.NamesrvConfig;
import java.time.Instant;
import java.util.List;

/** The input that all checks of one run share. */
record Inspection(ClusterLayout layout, List<Cluster> clusters, NamesrvConfig config, Mqadmin mqadmin, Instant now) {
    /** Marks a check as skipped if no broker is registered, as in the first seconds after a start. */
    void skipWithoutBrokers(Findings findings) {
        if (layout.groups().isEmpty()) {
            findings.skip("no broker is registered");
        }
    }
}
