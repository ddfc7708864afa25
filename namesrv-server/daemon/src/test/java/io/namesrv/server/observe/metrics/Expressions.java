package io.namesrv.server.observe.metrics;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the names of metrics in PromQL expressions. */
final class Expressions {
    /** The parts of an expression that contain no metric names: strings, label lists, ranges and offsets. */
    private static final Pattern OTHER_PARTS = Pattern.compile(
            "\"[^\"]*\"|\\{[^}]*}|\\[[^]]*]|\\b(?:by|without|on|ignoring|group_left|group_right) \\([^)]*\\)|\\boffset \\w+");

    /** A name that is no function call. */
    private static final Pattern NAME = Pattern.compile("\\b[a-z_][a-z0-9_]*\\b(?! *\\()");

    private Expressions() {}

    /** Returns the names of all metrics, except {@code up}, which Prometheus creates. */
    static Set<String> seriesNames(List<String> expressions) {
        return NAME.matcher(OTHER_PARTS.matcher(String.join(" + ", expressions)).replaceAll(" "))
                .results()
                .map(MatchResult::group)
                .filter(name -> !Set.of("and", "or", "unless", "up").contains(name))
                .collect(Collectors.toSet());
    }
}
