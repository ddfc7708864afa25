package io.namesrv.server.event;

import io.namesrv.core.data.QueueData;
import io.namesrv.server.event.EventDetails.Member;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.json.RecordJson.Inline;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An entry of the event log: the details of an event, with its sequence number and time.
 *
 * @param seq the sequence number, which increases by one per event. After a restart, the numbers are higher than
 *     before.
 * @param at the time when the event was recorded
 */
public record Event(long seq, Instant at, EventDetails details) {
    /** An event in the HTTP API, the event stream and the event file. A later release can add kinds. */
    public record Json(
            long seq,
            Instant at,
            String kind,
            Optional<String> cluster,
            Optional<String> broker,
            Optional<Long> id,
            Optional<String> addr,
            Optional<String> topic,
            Optional<String> peer,
            String text,
            Optional<String> reason,
            Optional<QueueData> queues,
            Optional<String> zone,
            Optional<Instant> lastSeen,
            Optional<Boolean> outOfService,
            @Inline Optional<Translatable> withPhrase) {

        /** Returns the texts that a search examines: names, addresses and the description. */
        public Stream<String> searchableTexts() {
            return Stream.of(cluster, member(), addr, topic, peer, Optional.of(text))
                    .flatMap(Optional::stream);
        }

        /** Returns the broker as commands print it: {@code NAME/ID}, or the name of a group. */
        public Optional<String> member() {
            return broker.map(name -> name + id.map(number -> "/" + number).orElse(""));
        }

        /** Returns the event with its {@linkplain EventDetails#parts parts}; empty if this release does not know its kind. */
        public Optional<Event> toEvent(List<Object> parts) {
            return EventType.of(kind)
                    .map(type -> new EventDetails(
                            type,
                            cluster.orElse(null),
                            broker.orElse(null),
                            id.map(number -> new Member(
                                            number,
                                            addr.orElse(""),
                                            zone.orElse(null),
                                            lastSeen.orElse(null),
                                            outOfService.orElse(false)))
                                    .orElse(null),
                            topic.orElse(null),
                            peer.orElse(null),
                            text,
                            parts,
                            reason.orElse(null),
                            queues.orElse(null)))
                    .map(details -> new Event(seq, at, details));
        }
    }

    public record Translatable(Phrase phrase) {}

    public Json toJson() {
        return toJson(Optional.empty());
    }

    /** Like {@link #toJson()}, with the phrase for the console. */
    public Json toTranslatableJson() {
        return toJson(Optional.of(new Translatable(details.phrase())));
    }

    private Json toJson(Optional<Translatable> phrase) {
        Optional<Member> member = Optional.ofNullable(details.member());
        return new Json(
                seq,
                at,
                details.kind().label(),
                Optional.ofNullable(details.cluster()),
                Optional.ofNullable(details.broker()),
                member.map(Member::id),
                member.map(Member::addr),
                Optional.ofNullable(details.topic()),
                Optional.ofNullable(details.peer()),
                details.text(),
                Optional.ofNullable(details.reason()),
                Optional.ofNullable(details.queues()),
                member.map(Member::zone),
                member.map(Member::lastSeen),
                member.map(Member::outOfService).filter(Boolean::booleanValue),
                phrase);
    }
}
