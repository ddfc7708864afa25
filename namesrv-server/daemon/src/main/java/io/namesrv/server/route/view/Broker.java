package io.namesrv.server.route.view;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ClusterInfo;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.remoting.protocol.UntrustedText;
import java.util.ArrayList;
import java.util.List;

/** A member of a broker group, with the ID and the address that it registered. */
record Broker(String cluster, String name, long id, String address) {
    static Broker of(BrokerLiveInfo member) {
        return new Broker(member.clusterName(), member.brokerName(), member.brokerId(), member.brokerAddr());
    }

    static List<Broker> allOf(ClusterInfo clusters) {
        List<Broker> brokers = new ArrayList<>();
        for (BrokerData group : clusters.brokerAddrTable().values()) {
            group.brokerAddrs()
                    .forEach(
                            (id, address) -> brokers.add(new Broker(group.cluster(), group.brokerName(), id, address)));
        }
        return brokers;
    }

    String canonicalAddress() {
        return HostPort.canonical(address);
    }

    @Override
    public String toString() {
        return UntrustedText.sanitizeForLog(name + " (id " + id + ", " + address + ")");
    }
}
