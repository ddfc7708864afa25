package io.namesrv.server.observe.doctor;

import io.namesrv.core.data.BrokerData;
import io.namesrv.server.config.CheckName;
import java.util.List;

/** Finds broker groups that have only slaves. */
final class GroupWithoutMasterCheck extends StandingCheck {

    GroupWithoutMasterCheck() {
        super(
                CheckName.GROUP_WITHOUT_MASTER,
                "Producers cannot send to the group. Start the master. If a controller manages the group,"
                        + " check the controller, or choose a master with mqadmin electMaster.");
    }

    @Override
    void inspect(Inspection inspection, Findings findings) {
        inspection.skipWithoutBrokers(findings);
        for (BrokerData group : inspection.layout().groups().values()) {
            if (!group.hasMaster()) {
                List<String> slaves = List.copyOf(group.brokerAddrs().values());
                findings.add(new Finding(group.brokerName(), "only slaves are registered", slaves, List.of()));
            }
        }
    }
}
