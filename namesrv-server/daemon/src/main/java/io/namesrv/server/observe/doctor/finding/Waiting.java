package io.namesrv.server.observe.doctor.finding;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.TruncatedNames;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.route.incident.RememberedGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The brokers that a server has known before its start and has not heard since, and the masters that have returned and can
 * still register earlier topics. This is no finding, but a report without findings does not show that all is well.
 *
 * @param brokers names such as {@code broker-a/0}
 * @param remainingMs the time after which the brokers that the server has not heard count as failed
 */
public record Waiting(TruncatedNames brokers, long remainingMs, Phrase text) {
    /** Returns an empty result if the server waits for no broker. */
    public static Optional<Waiting> of(GroupStates states, List<RememberedGroup> remembered) {
        List<String> unheard = states.outages().stream()
                .filter(Outage::mayStillRegister)
                .map(Outage::name)
                .distinct()
                .sorted()
                .toList();
        List<String> returned = remembered.stream()
                .filter(RememberedGroup::isAwaited)
                .map(group -> group.name() + "/" + MasterAddress.ID)
                .sorted()
                .toList();
        long millis = states.waitingTime().toMillis();
        List<Phrase> sentences = new ArrayList<>();
        if (!unheard.isEmpty()) {
            sentences.add(Phrase.of(
                    "This name server has just started, and waits up to {} s for {} to register.",
                    (millis + 999) / 1000,
                    Phrase.join(unheard)));
        }
        if (!returned.isEmpty()) {
            sentences.add(Phrase.of(
                    "This name server waits for {} to register earlier topics again.", Phrase.join(returned)));
        }
        TruncatedNames names = TruncatedNames.of(
                Stream.concat(unheard.stream(), returned.stream()).distinct(), Findings.LIMIT);
        return sentences.stream()
                .reduce((first, second) -> Phrase.of("{} {}", first, second))
                .map(text -> new Waiting(names, millis, text));
    }
}
