package io.namesrv.server.observe.doctor;

import io.namesrv.server.observe.doctor.CommonCause.Location;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Assigns the numbers that identify the alerts of incidents. Not thread-safe.
 *
 * <p>An incident gets the lowest free number, and keeps it while its brokers fail and recover. Servers that have seen the
 * same incidents therefore agree without a message. If they disagree, for example after a restart, the incident notifies
 * twice.
 */
final class IncidentNumbers {
    /** Alertmanager notices the end of an alert up to 7 minutes late. Until then, the same number would notify nobody. */
    private static final Duration REUSE_DELAY = Duration.ofMinutes(10);

    private record Reservation(long number, Instant end) {}

    private final Map<Location, Reservation> reservations = new HashMap<>();

    /**
     * Returns the number of each incident.
     *
     * @param notifies selects the incidents that reserve their number
     */
    List<Long> assign(List<List<BrokerFailure>> incidents, Predicate<List<BrokerFailure>> notifies, Instant now) {
        reservations.values().removeIf(reservation -> now.isAfter(reservation.end()));
        List<Long> numbers = new ArrayList<>();
        Set<Long> assigned = new HashSet<>();
        for (List<BrokerFailure> incident : incidents) {
            long number = incident.stream()
                    .map(failure -> reservations.get(failure.location()))
                    .filter(Objects::nonNull)
                    .map(Reservation::number)
                    .filter(previous -> !assigned.contains(previous))
                    .findFirst()
                    .orElseGet(this::lowestFree);
            numbers.add(number);
            if (notifies.test(incident)) {
                assigned.add(number);
                var reservation = new Reservation(number, now.plus(REUSE_DELAY));
                incident.forEach(failure -> reservations.put(failure.location(), reservation));
            }
        }
        return numbers;
    }

    private long lowestFree() {
        Set<Long> reserved =
                reservations.values().stream().map(Reservation::number).collect(Collectors.toSet());
        long number = 1;
        while (reserved.contains(number)) {
            number++;
        }
        return number;
    }
}
