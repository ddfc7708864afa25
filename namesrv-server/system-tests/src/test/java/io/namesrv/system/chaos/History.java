package io.namesrv.system.chaos;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Records changes of brokers and the responses that clients received, each with its start and end time, and checks
 * whether the responses are consistent with the changes.
 *
 * <p>For each broker, the states are a sequence: absent, or registered with a number that grows with each registration.
 * A change takes effect at some moment between its request and its response. So a state is visible at the earliest when
 * its change starts, and at the latest when the next change ends. A response shows the states of several brokers at one
 * moment between its own request and response. It is a violation if
 *
 * <ul>
 *   <li>there is no moment at which all brokers can have had these states, for example because a registration was lost,
 *       undone or applied in part, or
 *   <li>it shows an older state than a response that ended before this one started.
 * </ul>
 *
 * <p>All times are readings of {@link System#nanoTime}. Any thread can record, but only one thread at a time may record
 * changes of the same broker. Call {@link #violations} after all threads have finished.
 */
final class History {
    /** The state of a broker that is not registered. */
    static final int ABSENT = 0;

    /** The state in a response that shows only that the broker is registered, not with which registration. */
    static final int PRESENT = -1;

    /** The end time of a change that possibly never took effect. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_VIOLATIONS = 10;

    private record Change(int state, long start, long end) {}

    private record Response(String subject, long start, long end, Map<String, Integer> states) {}

    private record Window(long start, long end) {}

    private final Map<String, Queue<Change>> changes = new ConcurrentHashMap<>();
    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();

    /**
     * Records a change of a broker.
     *
     * @param state {@link #ABSENT}, or the number of the registration
     * @param start a time before the change was requested
     * @param end a time after the response; the latest possible time if the change has no response; or {@link #NEVER}
     */
    void recordChange(String broker, int state, long start, long end) {
        changes.computeIfAbsent(broker, name -> new ConcurrentLinkedQueue<>()).add(new Change(state, start, end));
    }

    /**
     * Records the states that a response shows.
     *
     * @param subject a description of the response for the list of violations
     * @param states the state of each broker, including absent ones: {@link #ABSENT}, {@link #PRESENT} or the number of
     *     its registration
     */
    void recordResponse(String subject, long start, long end, Map<String, Integer> states) {
        responses.add(new Response(subject, start, end, Map.copyOf(states)));
    }

    /** Returns the number of recorded responses. */
    int responses() {
        return responses.size();
    }

    /** Returns the number of recorded changes. */
    int changes() {
        return changes.values().stream().mapToInt(Queue::size).sum();
    }

    /** Returns a description of each of the first 10 violations; empty if the history is consistent. */
    List<String> violations() {
        Map<String, Timeline> timelines = new TreeMap<>();
        List<Response> byStart = responses.stream()
                .sorted(Comparator.comparingLong(Response::start))
                .toList();
        List<String> violations = new ArrayList<>();
        for (Response response : byStart) {
            List<Window> windows = List.of(new Window(response.start(), response.end()));
            for (Map.Entry<String, Integer> shown : new TreeMap<>(response.states()).entrySet()) {
                Timeline timeline = timelines.computeIfAbsent(shown.getKey(), this::timeline);
                String problem = timeline.findProblem(shown.getValue(), response);
                windows = problem.isEmpty() ? timeline.possibleWindows(shown.getValue(), windows) : List.of();
                if (windows.isEmpty()) {
                    violations.add(describe(
                            response,
                            shown,
                            problem.isEmpty() ? "impossible together with the other brokers" : problem));
                    break;
                }
            }
            if (violations.size() == MAX_VIOLATIONS) {
                return violations;
            }
        }
        return violations;
    }

    private static String describe(Response response, Map.Entry<String, Integer> shown, String problem) {
        return "%s of %d..%d shows %s as %s: %s"
                .formatted(
                        response.subject(),
                        response.start(),
                        response.end(),
                        shown.getKey(),
                        shown.getValue(),
                        problem);
    }

    private Timeline timeline(String broker) {
        return new Timeline(List.copyOf(changes.getOrDefault(broker, new ArrayDeque<>())));
    }

    /** The sequence of states of one broker, and the latest state that a finished response has shown. */
    private static final class Timeline {
        /** The states in order. The first one is the state before all changes. */
        private final int[] states;

        /** The earliest time at which each state can be visible, in ascending order. */
        private final long[] earliest;

        /** The latest time at which each state can be visible, in ascending order. */
        private final long[] latest;

        /**
         * The responses that may still overlap the next one, as pairs of end time and state index, sorted by end time.
         */
        private final Queue<long[]> unfinished =
                new PriorityQueue<>(Comparator.comparingLong((long[] endAndIndex) -> endAndIndex[0]));

        /** The highest state index that a finished response has shown. */
        private int lastSeen;

        Timeline(List<Change> changes) {
            int size = changes.size() + 1;
            states = new int[size];
            earliest = new long[size];
            latest = new long[size];
            earliest[0] = Long.MIN_VALUE;
            for (int i = 1; i < size; i++) {
                states[i] = changes.get(i - 1).state();
                earliest[i] = changes.get(i - 1).start();
            }
            latest[size - 1] = NEVER;
            for (int i = size - 2; i >= 0; i--) {
                latest[i] = Math.min(latest[i + 1], changes.get(i).end());
            }
        }

        private static boolean matches(int shown, int state) {
            return shown == PRESENT ? state != ABSENT : shown == state;
        }

        /**
         * Returns why this response cannot show this state, or an empty text if it can. Must be called in the order of
         * the responses' start times.
         */
        String findProblem(int shown, Response response) {
            while (!unfinished.isEmpty() && unfinished.element()[0] < response.start()) {
                lastSeen = Math.max(lastSeen, (int) unfinished.remove()[1]);
            }
            boolean outdated = false;
            for (int i = firstVisibleAt(response.start()); i < states.length && earliest[i] <= response.end(); i++) {
                if (matches(shown, states[i]) && i >= lastSeen) {
                    unfinished.add(new long[] {response.end(), i});
                    return "";
                }
                outdated |= matches(shown, states[i]);
            }
            return outdated
                    ? "an earlier response showed the later state " + states[lastSeen]
                    : "impossible at that time";
        }

        /** Returns the parts of these time windows in which the broker can have had this state. */
        List<Window> possibleWindows(int shown, List<Window> windows) {
            List<Window> possible = new ArrayList<>();
            for (Window window : windows) {
                for (int i = firstVisibleAt(window.start()); i < states.length && earliest[i] <= window.end(); i++) {
                    if (matches(shown, states[i])) {
                        add(possible, Math.max(window.start(), earliest[i]), Math.min(window.end(), latest[i]));
                    }
                }
            }
            return possible;
        }

        /** Appends a window, or extends the last one if they overlap. */
        private static void add(List<Window> windows, long start, long end) {
            int last = windows.size() - 1;
            if (last >= 0 && windows.get(last).end() >= start) {
                windows.set(
                        last,
                        new Window(
                                windows.get(last).start(),
                                Math.max(windows.get(last).end(), end)));
            } else {
                windows.add(new Window(start, end));
            }
        }

        /** Returns the index of the first state that can still be visible at this time, by binary search. */
        private int firstVisibleAt(long time) {
            int low = 0;
            int high = states.length - 1;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (latest[middle] < time) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }
}
