package io.namesrv.server.peer.compare;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.verifyNoMoreInteractions;

import io.namesrv.server.json.Phrase;
import java.net.ConnectException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class DifferenceLogTest {
    private static final long INTERVAL_MILLIS = 62_000;

    private final Logger logger = mock(Logger.class);
    private final DifferenceLog log = new DifferenceLog(logger);
    private long nowMillis;

    private void compare(Difference... differences) {
        nowMillis += INTERVAL_MILLIS;
        log.record(List.of(differences), nowMillis);
    }

    private static Difference down(String server) {
        ProbeFailure failure = ProbeFailure.of(new ConnectException("Connection refused"));
        return Difference.failed(DifferenceKind.UNANSWERED, Phrase.literal("any data"), server, failure);
    }

    private static Difference lacksBroker(String server) {
        return Difference.missing(DifferenceKind.BROKER, "b1/0", List.of("ns1", "ns2", "ns3"), Set.of(server));
    }

    @Test
    void rolling_restart_is_not_logged() {
        compare(down("ns2"));
        compare(down("ns2"));
        compare(lacksBroker("ns2"));
        compare(lacksBroker("ns3"));
        compare();

        verifyNoInteractions(logger);
    }

    @Test
    void lasting_difference_and_its_end_are_logged_once() {
        compare(lacksBroker("ns2"));
        compare(lacksBroker("ns2"));
        compare(lacksBroker("ns2"));
        compare(down("ns2"));
        verify(logger).warn("name server differs from peers differences={} first={}", 1, "b1/0 is missing at ns2");
        verifyNoMoreInteractions(logger);

        compare();
        compare();
        verify(logger).info("name server agrees with peers again");
    }
}
