package io.namesrv.server.route.liveness;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which groups get a write stop because their master is silent. {@link WriteStops} decides which topics are
 * exempt. Not thread-safe.
 */
final class WriteStopPolicy {
    /** The time that masters get to recover after most of them were silent at once. */
    private static final long RECOVERY_MILLIS = 5_000;

    /**
     * When a master falls silent, responses from the other masters show that this server's network still works. Such a
     * response counts only if it arrives at least this long after the start of the silent master's first failed probe.
     * All masters are probed together, so an earlier response may belong to the same round of probes, and may have
     * arrived just before the network failed.
     */
    static final long LATER_ROUND_MILLIS = 1_000;

    /** A master that keeps falling silent must respond for this long before it gets writes again. */
    private static final long STABLE_MILLIS = 30_000;

    private static final int FLAPPING_STOPS = 3;

    /**
     * A master that has responded to a probe before.
     *
     * @param waitingSince the start of the first probe without a response, if the master is silent
     */
    record Master(String group, boolean silent, long waitingSince, long lastResponse) {}

    /**
     * The recent write stops of a group.
     *
     * @param stops the number of write stops since the master last responded for {@link #STABLE_MILLIS} without a gap
     */
    private record History(int stops, long lastSilent) {}

    private final Map<String, History> histories = new HashMap<>();
    private Set<String> stopped = Set.of();
    private long holdUntil = Long.MIN_VALUE;

    /**
     * Returns the groups that get no writes now.
     *
     * @param mayStop whether new write stops may begin; false shortly after a pause of this server. Existing write
     *     stops continue in both cases.
     */
    Set<String> decide(List<Master> masters, boolean mayStop, long now) {
        if (2 * masters.stream().filter(Master::silent).count() > masters.size()) {
            holdUntil = now + RECOVERY_MILLIS;
        }
        histories.values().removeIf(history -> now - history.lastSilent() >= STABLE_MILLIS);
        int limit = masters.size() / 2;
        Set<String> next = new HashSet<>();
        for (Master master : masters) {
            History history = histories.get(master.group());
            int stops = history == null ? 0 : history.stops();
            if (stopped.contains(master.group())
                    && (master.silent() || stops >= FLAPPING_STOPS)
                    && next.size() < limit) {
                next.add(master.group());
                if (master.silent()) {
                    histories.put(master.group(), new History(stops, now));
                }
            }
        }
        for (Master master : masters) {
            if (master.silent()
                    && mayStop
                    && now >= holdUntil
                    && next.size() < limit
                    && !next.contains(master.group())
                    && othersRespond(master, masters)) {
                next.add(master.group());
                histories.merge(
                        master.group(),
                        new History(1, now),
                        (previous, first) -> new History(previous.stops() + 1, now));
            }
        }
        stopped = next;
        return next;
    }

    /**
     * Returns whether at least half of the masters have responded since {@code silent} stopped responding. If not, this
     * server's own network may have failed, and the other masters may soon be silent too.
     */
    private static boolean othersRespond(Master silent, List<Master> masters) {
        return 2
                        * masters.stream()
                                .filter(master -> !master.silent()
                                        && master.lastResponse() >= silent.waitingSince() + LATER_ROUND_MILLIS)
                                .count()
                >= masters.size();
    }
}
