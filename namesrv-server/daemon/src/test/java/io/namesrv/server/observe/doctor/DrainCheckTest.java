package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.server.config.CheckName;
import io.namesrv.server.observe.doctor.finding.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the age of drains that are not stored with their time. */
class DrainCheckTest {
    private final DrainCheck drains = new DrainCheck(CheckName.WRITE_PERM_WITHHELD);
    private final StandingCheck check = new StandingCheck(CheckName.WRITE_PERM_WITHHELD, drains::inspect);

    private List<String> causesAt(int hour, PermOverride override) {
        BrokerData group = new BrokerData("c1", "b1", new TreeMap<>(Map.of(0L, "10.0.0.1:10911")), false, "");
        TopicQueueEntry queues = new TopicQueueEntry(new QueueData("b1", 4, 4, 6, 0), override);
        Inspection inspection = TestSources.inspection(
                Map.of("b1", group),
                List.of(new RouteSnapshot.Topic("t1", List.of(queues))),
                Instant.EPOCH.plus(Duration.ofHours(hour)));
        return check.run(inspection).findings().stream().map(Finding::cause).toList();
    }

    @Test
    void drain_is_reported_after_a_day_and_a_new_drain_starts_a_new_day() {
        assertThat(causesAt(0, PermOverride.WIPED)).isEmpty();
        assertThat(causesAt(24, PermOverride.WIPED)).isEmpty();
        assertThat(causesAt(25, PermOverride.WIPED)).containsExactly("b1 has been drained for more than a day.");
        assertThat(causesAt(26, PermOverride.NONE)).isEmpty();
        assertThat(causesAt(27, PermOverride.WIPED)).isEmpty();
    }
}
