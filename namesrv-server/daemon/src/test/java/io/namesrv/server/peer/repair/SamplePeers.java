package io.namesrv.server.peer.repair;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.RouteSnapshot.Member;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.peer.directory.DrainChange;
import io.namesrv.server.peer.directory.GroupActivity;
import io.namesrv.server.peer.directory.PeerBrokers;
import io.namesrv.server.peer.directory.PeerView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Creates the results of a poll at second 200, for one broker group. */
final class SamplePeers {
    static final String GROUP = "b1";
    static final long NOW = 200_000;

    private SamplePeers() {}

    /** Parses the state of a master: {@code heard@SECOND}, {@code removed@SECOND}, {@code listed} or {@code restored}. */
    static BrokerOffer master(String address, long stateVersion, String state) {
        Broker broker = new Broker("c1", GROUP, 0, address, "", ActingMasterSupport.UNSPECIFIED, "", 120_000);
        String[] parts = state.split("@", -1);
        long remainingMillis = switch (parts[0]) {
            case "heard", "listed" -> Member.UNLIMITED;
            case "restored" -> 60_000;
            case "removed" -> 0;
            default -> throw new IllegalArgumentException(state);
        };
        return new BrokerOffer(
                new Member(broker, new DataVersion(stateVersion, 1, 1), List.of(), remainingMillis),
                parts.length == 1 ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(parts[1]) * 1_000));
    }

    static PeerView namesrv(String address, BrokerOffer master, DrainChange drain) {
        long ageMillis = drain.equals(DrainChange.NONE)
                ? Long.MAX_VALUE
                : NOW - drain.time().latestMillis();
        var activity = new GroupActivity(
                0,
                ageMillis,
                drain.kind().name(),
                Map.of(),
                Map.of(),
                Map.of(),
                List.of(),
                Map.of(),
                Map.of(),
                List.of());
        return view(address, new PeerBrokers(NOW, NOW, true, List.of(master), Map.of(GROUP, activity), List.of()));
    }

    /** Returns a peer of a kind: {@code namesrv}, {@code Apache}, or {@code empty} for Apache's server without brokers. */
    static PeerView of(String kind, String address, BrokerOffer master) {
        List<BrokerOffer> offers = kind.equals("empty") ? List.of() : List.of(master);
        return kind.equals("namesrv") ? namesrv(address, master, DrainChange.NONE) : apache(address, offers);
    }

    static PeerView apache(String address, List<BrokerOffer> offers) {
        return view(address, new PeerBrokers(NOW, NOW, false, offers, Map.of(), List.of()));
    }

    private static PeerView view(String address, PeerBrokers brokers) {
        return new PeerView(address, "", Instant.EPOCH, 0, Phrase.literal(""), false, brokers, 0);
    }
}
