package io.namesrv.server.admin.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemovedBrokersTest {
    private final EventLog eventLog = new EventLog(1, Clock.systemUTC());

    private void record(EventType type) {
        eventLog.record(EventDetails.of(type, "").broker("c1", "b1", 0, "127.0.0.1:1"));
    }

    @Test
    void registration_that_is_reported_late_does_not_hide_the_following_removal() {
        eventLog.addListener(EventType.BROKER_REGISTERED, event -> record(EventType.BROKER_EVICTED));
        RemovedBrokers departed = new RemovedBrokers(eventLog, Clock.systemUTC());

        record(EventType.BROKER_REGISTERED);

        assertThat(departed.findMissing(List.of()))
                .extracting(event -> event.details().kind())
                .containsExactly(EventType.BROKER_EVICTED);
    }
}
