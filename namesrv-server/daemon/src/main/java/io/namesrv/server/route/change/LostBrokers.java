package io.namesrv.server.route.change;

import io.namesrv.core.data.MasterAddress;
import io.namesrv.core.internal.Lease;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventDetails;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.event.EventType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the brokers that were removed from the route tables, with the reason and the time. Thread-safe and bounded.
 *
 * <p>A removed broker is lost until it has returned: until its address registers in the group with any ID, or a new
 * address replaces it. A member that only takes over its ID does not replace it.
 */
public final class LostBrokers {
    private static final Set<EventType> EVENT_TYPES = Set.of(
            EventType.DAEMON_STARTED,
            EventType.BROKER_REGISTERED,
            EventType.BROKER_CHANGED,
            EventType.BROKER_RECOVERED,
            EventType.BROKER_BORROWED,
            EventType.BROKER_UNREGISTERED,
            EventType.BROKER_CONNECTION_CLOSED,
            EventType.BROKER_EVICTED,
            EventType.BROKER_DISMISSED);

    static final Duration RETENTION = Duration.ofDays(1);

    private static final long DELAY_MARGIN_MILLIS = 5_000;

    /** The time within which a live broker registers again. */
    private static final Duration REGISTRATION_WAIT =
            Duration.ofMillis(Lease.REGISTRATION_INTERVAL_MAX_MILLIS + DELAY_MARGIN_MILLIS);

    private static final int LOSSES_MAX = 2000;

    /**
     * A broker that was removed and has not returned.
     *
     * @param zone empty if it had none
     * @param at the time of the removal
     * @param lastSeen the last heartbeat if the broker was evicted, and otherwise the time of the removal
     */
    public record LostBroker(
            String cluster,
            String name,
            long id,
            String address,
            String zone,
            RemovalReason reason,
            Instant at,
            Instant lastSeen) {}

    private record MemberKey(String group, String address) {}

    /** A removed broker. The lock of the enclosing object guards the mutable fields. */
    private static final class Loss {
        final LostBroker broker;
        final Event event;
        boolean restored;
        boolean idTaken;
        boolean dismissed;

        Loss(LostBroker broker, Event event) {
            this.broker = broker;
            this.event = event;
        }
    }

    private final RouteInfoManager routes;
    private final EventLog eventLog;
    private final Clock clock;

    /** The oldest first. A dismissed broker stays, so that its return does not count as the replacement of another. */
    private final Map<MemberKey, Loss> losses = new LinkedHashMap<>();

    /** The members according to the events. Unlike the tables, this set knows the members before a restart. */
    private final Set<MemberKey> members = new HashSet<>();

    /** The names, as {@code GROUP/ID}, that a registration is taking over from a member that was not lost. */
    private final Set<String> takenOver = new HashSet<>();

    private Instant restoredLossesFrom = Instant.MAX;
    private List<Loss> versioned = List.of();
    private long version;

    /**
     * Follows brokers through the events of their route changes, so that restored events have the same effect as new
     * ones.
     */
    LostBrokers(RouteInfoManager routes, EventLog eventLog, Clock clock) {
        this.routes = routes;
        this.eventLog = eventLog;
        this.clock = clock;

        EVENT_TYPES.forEach(type -> eventLog.addListener(type, this::update));
    }

    synchronized void restore(List<Event> events) {
        events.forEach(event -> apply(event, true));
        losses.values().forEach(loss -> loss.restored = true);
    }

    private synchronized void update(Event event) {
        if (event.details().kind() == EventType.DAEMON_STARTED) {
            restoredLossesFrom = event.at().plus(REGISTRATION_WAIT);
        }
        apply(event, false);
    }

    /** Threads can publish changes in another order than they made them, so the tables must confirm a new event. */
    private void apply(Event event, boolean restored) {
        EventDetails details = event.details();
        if (details.broker() == null || details.id() == null || details.addr() == null) {
            return;
        }
        MemberKey member = new MemberKey(details.broker(), details.addr());
        switch (details.kind()) {
            case BROKER_REGISTERED, BROKER_CHANGED, BROKER_RECOVERED, BROKER_BORROWED -> {
                if (restored || isRegistered(member)) {
                    removeExpired(event.at());
                    registered(member, details.id());
                }
            }
            case BROKER_UNREGISTERED, BROKER_CONNECTION_CLOSED, BROKER_EVICTED -> {
                if (restored || !isRegistered(member)) {
                    removed(member, details.id(), event);
                }
            }
            case BROKER_DISMISSED -> {
                Loss loss = losses.get(member);
                if (loss != null) {
                    loss.dismissed = true;
                }
            }
            default -> {}
        }
    }

    private boolean isRegistered(MemberKey member) {
        return routes.membersOfGroup(member.group()).stream()
                .anyMatch(live -> live.brokerAddr().equals(member.address()));
    }

    /** A new address must replace a current loss, and not one that is no longer reported. */
    private void removeExpired(Instant now) {
        Instant oldest = now.minus(RETENTION);
        losses.values().removeIf(loss -> !loss.broker.at().isAfter(oldest));
    }

    private void registered(MemberKey member, long id) {
        boolean hasReturned = losses.remove(member) != null;
        boolean isSuccessor = takenOver.remove(member.group() + "/" + id);
        boolean isNew = members.add(member) && !hasReturned && !isSuccessor;
        List<Loss> ofGroup = losses.values().stream()
                .filter(loss -> loss.broker.name().equals(member.group()))
                .toList();
        List<Loss> withId =
                ofGroup.stream().filter(loss -> loss.broker.id() == id).toList();
        withId.forEach(loss -> loss.idTaken = true);
        if (isNew) {
            // After an election, a replaced member can have any ID. A new slave does not replace a missing master.
            Stream<Loss> others = ofGroup.stream().filter(loss -> loss.idTaken || loss.broker.id() != MasterAddress.ID);
            (withId.isEmpty() ? others : withId.stream())
                    .min(Comparator.comparing(loss -> loss.dismissed))
                    .ifPresent(losses.values()::remove);
        }
    }

    private void removed(MemberKey member, long id, Event event) {
        members.remove(member);
        String cluster = Objects.requireNonNullElse(event.details().cluster(), "");
        String zone = Objects.requireNonNullElse(event.details().zone(), "");
        if (RemovalReason.of(event.details()).isEmpty()) {
            takenOver.add(member.group() + "/" + id);
        }
        RemovalReason.of(event.details()).ifPresent(reason -> {
            LostBroker broker = new LostBroker(
                    cluster,
                    member.group(),
                    id,
                    member.address(),
                    zone,
                    reason,
                    event.at(),
                    Objects.requireNonNullElse(event.details().lastSeen(), event.at()));
            losses.remove(member);
            losses.put(member, new Loss(broker, event));
        });
        if (losses.size() > LOSSES_MAX) {
            losses.remove(losses.keySet().iterator().next());
        }
    }

    /** Returns the lost brokers, the latest first. */
    private synchronized List<Loss> current() {
        return recent().filter(this::isCertain)
                .sorted(Comparator.comparingLong(loss -> -loss.event.seq()))
                .toList();
    }

    /** Returns the brokers that are lost, or that will be unless they register soon. The caller must hold the lock. */
    private Stream<Loss> recent() {
        Instant oldest = clock.instant().minus(RETENTION);
        return losses.values().stream()
                .filter(loss -> !loss.dismissed && loss.broker.at().isAfter(oldest));
    }

    /**
     * A broker can have returned while this server was down, and a broker that lost its ID in a role switch can be
     * about to register with another. Both get the time to register.
     */
    private boolean isCertain(Loss loss) {
        Instant now = clock.instant();
        if (loss.restored) {
            return !now.isBefore(restoredLossesFrom);
        }
        return loss.broker.reason() != RemovalReason.NO_LONGER_REGISTERED
                || !now.isBefore(loss.broker.at().plus(REGISTRATION_WAIT));
    }

    /** Returns a number that increases whenever the list changes, also by the passing of time. */
    synchronized long version() {
        List<Loss> current = current();
        if (!current.equals(versioned)) {
            versioned = current;
            version++;
        }
        return version;
    }

    /** Returns the brokers that were lost within the last day and are not dismissed, the latest first. */
    public List<LostBroker> list() {
        return current().stream().map(loss -> loss.broker).toList();
    }

    /** Returns the removal events of {@link #list}. */
    public List<Event> events() {
        return current().stream().map(loss -> loss.event).toList();
    }

    /** Returns the groups that have lost brokers and no topics. A slave that returns alone registers no topics. */
    public Set<String> groups() {
        return list().stream()
                .map(LostBroker::name)
                .filter(group -> routes.topicCount(group) == 0)
                .collect(Collectors.toSet());
    }

    /**
     * Dismisses lost brokers, records an event for each, and returns their number.
     *
     * @param group the name of a group, or {@code NAME/ID} or the address of one member
     * @param by the author
     */
    public synchronized int dismiss(String group, String by) {
        List<LostBroker> dismissed = recent().map(loss -> loss.broker)
                .filter(lost -> List.of(lost.name(), lost.name() + "/" + lost.id(), lost.address())
                        .contains(group))
                .toList();
        for (LostBroker lost : dismissed) {
            eventLog.record(EventDetails.of(EventType.BROKER_DISMISSED, "no longer reported as lost")
                    .broker(lost.cluster(), lost.name(), lost.id(), lost.address())
                    .by(by));
        }
        return dismissed.size();
    }
}
