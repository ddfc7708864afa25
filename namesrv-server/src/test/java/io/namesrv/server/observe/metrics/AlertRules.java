package io.namesrv.server.observe.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the alert rules of the distribution. Supports only the YAML that this file uses, and throws {@link
 * IllegalArgumentException} for everything else.
 */
public final class AlertRules {
    /** The file, relative to the directory of the module. */
    static final Path FILE = Path.of("distribution/prometheus/alerts.yml");

    private static final List<String> HEAD = List.of("groups:", "  - name: namesrv", "    rules:");
    private static final Pattern LINE = Pattern.compile("( +)(- )?(\\w+):(?: (.+))?");

    /**
     * An alert rule.
     *
     * @param when the expression
     * @param minutes how long the expression must hold before the alert fires
     * @param others the labels and annotations
     */
    record Rule(String alert, Promql.Node when, int minutes, Map<String, String> others) {
        /** Returns the number of alerts that fire at a minute, if the rule is evaluated once a minute. */
        long firing(List<TestSeries> series, int minute) {
            Map<Map<String, String>, Integer> since = new LinkedHashMap<>();
            for (int m = 0; m <= minute; m++) {
                Set<Map<String, String>> active =
                        when.at(new Promql.Moment(series, m)).keySet();
                since.keySet().retainAll(active);
                for (Map<String, String> labels : active) {
                    since.putIfAbsent(labels, m);
                }
            }
            return since.values().stream()
                    .filter(start -> minute - start >= minutes)
                    .count();
        }
    }

    private AlertRules() {}

    /** Returns the names of all metrics in the rules, except {@code up}, which Prometheus creates. */
    public static Set<String> seriesNames() throws IOException {
        return read().values().stream()
                .flatMap(rule -> Promql.names(rule.when()).stream())
                .filter(name -> !name.equals("up"))
                .collect(Collectors.toSet());
    }

    /** Returns the names of the alerts. */
    public static Set<String> names() throws IOException {
        return read().keySet();
    }

    /** Reads the rules, by alert name. */
    static Map<String, Rule> read() throws IOException {
        return read(Files.readAllLines(FILE));
    }

    static Map<String, Rule> read(List<String> file) {
        List<String> lines = file.stream().filter(line -> !line.startsWith("#")).toList();
        require(lines.subList(0, HEAD.size()).equals(HEAD), "expected the group namesrv");
        List<Map<String, String>> entries = new ArrayList<>();
        String outer = "";
        for (String line : lines.subList(HEAD.size(), lines.size())) {
            Matcher parts = LINE.matcher(line);
            require(parts.matches(), line);
            int depth = parts.group(1).length();
            if (parts.group(2) != null) {
                require(depth == 6 && parts.group(3).equals("alert"), line);
                entries.add(new LinkedHashMap<>());
            } else {
                require(depth == 8 || (depth == 10 && !outer.isEmpty()), line);
            }
            boolean startsMap = parts.group(4) == null;
            require(!startsMap || (depth == 8 && Set.of("labels", "annotations").contains(parts.group(3))), line);
            if (startsMap) {
                outer = parts.group(3) + ".";
            } else {
                outer = depth == 10 ? outer : "";
                String previous = entries.get(entries.size() - 1).put(outer + parts.group(3), text(parts.group(4)));
                require(previous == null, "duplicate: " + line);
            }
        }
        Map<String, Rule> rules = new TreeMap<>();
        entries.forEach(fields ->
                require(rules.put(fields.getOrDefault("alert", ""), rule(fields)) == null, "duplicate: " + fields));
        return rules;
    }

    private static Rule rule(Map<String, String> fields) {
        Map<String, String> others = new TreeMap<>(fields);
        String alert = others.remove("alert");
        String expr = others.remove("expr");
        String minutes = others.remove("for");
        require(alert != null && expr != null, "expected alert and expr: " + fields);
        require(minutes == null || minutes.matches("[0-9]+m"), "expected whole minutes: " + fields);
        return new Rule(
                String.valueOf(alert),
                PromqlParser.parse(String.valueOf(expr)),
                minutes == null ? 0 : Integer.parseInt(minutes.replace("m", "")),
                others);
    }

    /** Parses a scalar: in single quotes, or plain text that YAML reads as a string. */
    private static String text(String scalar) {
        if (scalar.startsWith("'")) {
            require(scalar.matches("'[^']+'"), scalar);
            return scalar.substring(1, scalar.length() - 1);
        }
        require(scalar.matches("\\w.*") && !scalar.contains(": ") && !scalar.contains(" #"), scalar);
        return scalar;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
