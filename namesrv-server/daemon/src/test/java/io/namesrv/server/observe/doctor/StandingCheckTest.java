package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.config.CheckName;
import io.namesrv.server.observe.doctor.finding.CheckResult;
import io.namesrv.server.observe.doctor.finding.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StandingCheckTest {
    @Test
    void check_that_throws_has_a_finding() {
        StandingCheck check = new StandingCheck(CheckName.UNEVEN_QUEUES, (inspection, findings) -> {
            throw new IllegalStateException("broken");
        });

        CheckResult result = check.run(TestSources.inspection(Map.of(), List.of(), Instant.EPOCH));

        assertThat(result.total()).isOne();
        assertThat(result.findings())
                .extracting(Finding::cause)
                .containsExactly("The check uneven_queues failed, see namesrv.log.");
    }
}
