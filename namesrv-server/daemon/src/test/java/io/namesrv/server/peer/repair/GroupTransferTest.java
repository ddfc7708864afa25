package io.namesrv.server.peer.repair;

import static io.namesrv.server.peer.repair.SamplePeers.GROUP;
import static io.namesrv.server.peer.repair.SamplePeers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerOffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupTransferTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # peer  | changes | complete | age | borrowed | current
            namesrv | 0       | true     | 90  | true     | true
            namesrv | 1       | true     | 1   | true     | false
            namesrv | 0       | true     | 1   | false    | false
            namesrv | 0       | false    | 59  | false    | true
            namesrv | 0       | false    | 60  | true     | false
            Apache  | 0       | true     | 59  | true     | true
            Apache  | 0       | true     | 60  | true     | false
            """)
    void group_is_read_again_if_it_may_have_changed(
            String kind, long queueChanges, boolean complete, long ageSeconds, boolean borrowed, boolean current) {
        BrokerOffer master = SamplePeers.master("a", 0, "listed");
        var version = new GroupTransfer.Version(Set.of(master.member()), queueChanges);
        var transfer = new GroupTransfer(version, complete, NOW - ageSeconds * 1_000, Set.of());

        assertThat(transfer.isCurrent(SamplePeers.of(kind, "peer", master), GROUP, List.of(master), borrowed))
                .isEqualTo(current);
    }
}
