package io.namesrv.server.route.change;

import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteChange.Edit;
import io.namesrv.core.data.RouteChange.MemberEdit;
import java.util.HashMap;
import java.util.Map;

/**
 * The origin of a route change, for log lines and events.
 *
 * @param peer the origin of the whole change: a remote address, a server component, or a number of connections
 * @param closedConnections the remote addresses of the closed connections that caused the change
 */
public record ChangeOrigin(String peer, Map<ConnectionId, String> closedConnections) {
    public ChangeOrigin(String peer) {
        this(peer, Map.of());
    }

    /** Returns the origin of a change that closed connections have caused. Ignores connections without brokers. */
    static ChangeOrigin ofClosed(RouteChange change, Map<ConnectionId, String> remoteAddresses) {
        Map<ConnectionId, String> causes = new HashMap<>();
        for (Edit edit : change.edits()) {
            if (edit instanceof MemberEdit member) {
                ConnectionId connection = member.before().orElseThrow().connection();
                causes.put(connection, remoteAddresses.get(connection));
            }
        }
        String peer = causes.size() == 1 ? causes.values().iterator().next() : causes.size() + " connections";
        return new ChangeOrigin(peer, causes);
    }

    /** Returns the origin of the change of one broker. */
    String peerOf(MemberEdit edit) {
        BrokerLiveInfo before = edit.before().orElse(null);
        return before == null ? peer : closedConnections.getOrDefault(before.connection(), peer);
    }
}
