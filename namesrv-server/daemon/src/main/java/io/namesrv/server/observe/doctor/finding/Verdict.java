package io.namesrv.server.observe.doctor.finding;

import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.RecordJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether clients can use a topic: the cause, the further findings about the topic, and one action.
 *
 * @param ok whether clients can use the topic as its brokers declare it
 * @param severity the label of the highest {@link Severity} in the sentences; empty if there is no problem
 * @param similar the topics with a similar name, if the topic does not exist
 * @param createdBySend whether the first send creates the topic; empty unless the topic is unknown and its name is legal
 */
public record Verdict(
        boolean ok,
        Optional<String> severity,
        List<Phrase> sentences,
        List<String> similar,
        List<String> commands,
        @RecordJson.Omit Optional<Boolean> createdBySend) {

    /** Returns a copy with the details of a topic that does not exist. */
    public Verdict forUnknownTopic(List<String> names, Optional<Boolean> created) {
        return new Verdict(ok, severity, sentences, names, commands, created);
    }

    /** Returns a copy with a second sentence that limits the first one. It changes no exit code. */
    public Verdict withCaveat(Phrase caveat) {
        List<Phrase> all = new ArrayList<>(sentences);
        all.add(1, caveat);
        return new Verdict(
                ok, severity.or(() -> Optional.of(Severity.INFO.label())), all, similar, commands, createdBySend);
    }

    /** Returns the verdict while {@code needWaitForService} rejects all route queries. */
    public static Verdict whileWaiting(String topic, Duration remaining) {
        return failure(
                Severity.ERROR,
                Phrase.of(
                        "Clients get no route for {}: this name server rejects route queries for another {} s (needWaitForService).",
                        topic,
                        remaining.toSeconds() + 1));
    }

    public static Verdict failure(Severity severity, Phrase sentence) {
        return new Verdict(
                false, Optional.of(severity.label()), List.of(sentence), List.of(), List.of(), Optional.empty());
    }

    /**
     * Returns whether the verdict is neither a success nor harmless. This is the exit code of {@code explain --strict}.
     *
     * <p>Harmless are a missing topic that clients do not need, provided that any broker is registered, and limits that
     * brokers declare: a topic for one direction, or an internal topic that forbids sends. A failed reload of the views
     * is no failure either. A topic for neither direction is one, and so is a topic whose writable groups are all
     * unresponsive or have unusable addresses. A loopback or wildcard address from a view is unusable only for a client
     * on another machine.
     */
    public boolean isFailure() {
        return !ok && !severity.equals(Optional.of(Severity.INFO.label()));
    }
}
