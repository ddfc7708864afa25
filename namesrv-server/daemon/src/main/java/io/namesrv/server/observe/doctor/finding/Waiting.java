package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import java.util.List;
import java.util.Optional;

/**
 * The brokers that a server has known before its start, and has not heard since. This is no finding, but a report without
 * findings does not show that these brokers run.
 *
 * @param brokers names such as {@code broker-a/0}
 * @param remainingMs the time after which these brokers count as failed
 */
public record Waiting(TruncatedNames brokers, long remainingMs, Phrase text) {
    /** Returns an empty result if the server waits for no broker. */
    public static Optional<Waiting> of(GroupStates states) {
        List<String> names = states.outages().stream()
                .filter(Outage::mayStillRegister)
                .map(Outage::name)
                .distinct()
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        long millis = states.waitingTime().toMillis();
        Phrase text = Phrase.of(
                "This name server has just started, and waits up to {} s for {} to register.",
                (millis + 999) / 1000,
                Phrase.join(names));
        return Optional.of(new Waiting(TruncatedNames.of(names.stream(), Findings.LIMIT), millis, text));
    }
}
