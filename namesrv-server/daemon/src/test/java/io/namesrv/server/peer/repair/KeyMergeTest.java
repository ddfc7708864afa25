package io.namesrv.server.peer.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.peer.directory.PeerView;
import io.namesrv.server.route.kv.KeyTimes;
import io.namesrv.server.route.kv.KeyTimes.QualifiedKey;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyMergeTest {
    private static final QualifiedKey KEY = new QualifiedKey("namespace", "key");

    /** Parses how a server got its value, such as {@code put@TIME}. A copied value has no time. */
    private static KeyValues settings(String text) {
        String[] parts = text.split("@", -1);
        Map<QualifiedKey, String> values = switch (parts[0]) {
            case "no keys", "deleted" -> Map.of();
            case "other key" -> Map.of(new QualifiedKey("namespace", "other"), text);
            default -> Map.of(KEY, text);
        };
        KeyTimes times = switch (parts[0]) {
            case "put", "deleted" -> new KeyTimes(0, Map.of(KEY, Long.valueOf(parts[1])));
            case "edited" -> new KeyTimes(Long.parseLong(parts[1]), Map.of());
            default -> new KeyTimes(0, Map.of());
        };
        return new KeyValues(new TreeMap<>(values), times);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # here     | peer    | at the peer | wins at the start | wins later
            put@10     | namesrv | put@20      | true              | true
            put@20     | namesrv | put@20      | false             | false
            put@10     | namesrv | deleted@20  | true              | true
            deleted@20 | namesrv | put@10      | false             | false
            edited@10  | namesrv | put@20      | true              | true
            edited@30  | namesrv | put@20      | false             | false
            put@10     | namesrv | edited@20   | false             | false
            copied     | namesrv | edited@20   | false             | false
            other key  | namesrv | edited@20   | true              | true
            deleted@10 | Apache  | edited@20   | false             | false
            copied     | Apache  | edited@20   | true              | false
            other key  | Apache  | edited@20   | true              | true
            other key  | empty   | edited@20   | false             | false
            no keys    | empty   | edited@20   | true              | true
            """)
    void peer_wins_only_if_its_value_can_be_trusted(
            String own, String kind, String atPeer, boolean atStart, boolean later) {
        PeerView peer = SamplePeers.of(kind, "peer", SamplePeers.master("a", 0, "listed"));

        assertThat(Stream.of(true, false)
                        .map(starting -> new KeyMerge(settings(own), peer, settings(atPeer), starting).peerWins(KEY)))
                .containsExactly(atStart, later);
    }
}
