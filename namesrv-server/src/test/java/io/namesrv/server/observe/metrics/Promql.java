package io.namesrv.server.observe.metrics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Evaluates the subset of PromQL that the alert rules use: selectors with equality matchers and an offset, numbers,
 * {@code time()}, {@code absent()}, {@code increase() > 0}, the operators {@code - / == > < and or}, and parentheses.
 */
final class Promql {
    /** The series and the minute at which an expression is evaluated. */
    record Moment(List<TestSeries> series, int minute) {}

    /** A part of an expression. */
    sealed interface Node {
        /** Returns the resulting values by their labels. A number has no labels. */
        Map<Map<String, String>, Double> at(Moment moment);

        /** Returns whether the result is a number and not a series. */
        default boolean isNumber() {
            return false;
        }
    }

    record Literal(double value) implements Node {
        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            return Map.of(Map.of(), value);
        }

        @Override
        public boolean isNumber() {
            return true;
        }
    }

    record Time() implements Node {
        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            return Map.of(Map.of(), moment.minute() * 60.0);
        }

        @Override
        public boolean isNumber() {
            return true;
        }
    }

    record Selector(String name, Map<String, String> equal, int offset) implements Node {
        List<TestSeries> of(Moment moment) {
            return moment.series().stream()
                    .filter(series -> series.name().equals(name)
                            && series.labels().entrySet().containsAll(equal.entrySet()))
                    .toList();
        }

        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            Map<Map<String, String>, Double> results = new LinkedHashMap<>();
            of(moment)
                    .forEach(series -> series.value(moment.minute() - offset)
                            .ifPresent(value -> results.put(series.labels(), value)));
            return results;
        }
    }

    record Absent(Selector selector) implements Node {
        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            return selector.at(moment).isEmpty() ? Map.of(selector.equal(), 1.0) : Map.of();
        }
    }

    record Increase(Selector selector, int minutes) implements Node {
        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            Map<Map<String, String>, Double> results = new LinkedHashMap<>();
            for (TestSeries series : selector.of(moment)) {
                List<Double> values = series.values(moment.minute() - selector.offset(), minutes);
                if (values.size() > 1) {
                    results.put(series.labels(), sumIncreases(values));
                }
            }
            return results;
        }

        private static double sumIncreases(List<Double> values) {
            return IntStream.range(1, values.size())
                    .mapToDouble(
                            i -> values.get(i) < values.get(i - 1) ? values.get(i) : values.get(i) - values.get(i - 1))
                    .sum();
        }
    }

    record Arithmetic(String operator, Node left, Node right) implements Node {
        @Override
        public boolean isNumber() {
            return left.isNumber() && right.isNumber();
        }

        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            Map<Map<String, String>, Double> results = new LinkedHashMap<>();
            matchOperands(moment, left, right)
                    .forEach((labels, pair) -> results.put(
                            labels, operator.equals("-") ? pair.left() - pair.right() : pair.left() / pair.right()));
            return results;
        }
    }

    record Comparison(String operator, Node left, Node right) implements Node {
        Comparison {
            if (left.isNumber()) {
                throw new IllegalArgumentException("the left side of a comparison must be a series");
            }
        }

        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            Map<Map<String, String>, Double> results = new LinkedHashMap<>();
            matchOperands(moment, left, right).forEach((labels, pair) -> {
                if (matches(pair)) {
                    results.put(labels, pair.left());
                }
            });
            return results;
        }

        private boolean matches(Pair pair) {
            return switch (operator) {
                case ">" -> pair.left() > pair.right();
                case "<" -> pair.left() < pair.right();
                default -> pair.left() == pair.right();
            };
        }
    }

    record And(Node left, Node right) implements Node {
        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            Map<Map<String, String>, Double> results = new LinkedHashMap<>(left.at(moment));
            results.keySet().retainAll(right.at(moment).keySet());
            return results;
        }
    }

    record Or(Node left, Node right) implements Node {
        @Override
        public Map<Map<String, String>, Double> at(Moment moment) {
            Map<Map<String, String>, Double> results = new LinkedHashMap<>(right.at(moment));
            results.putAll(left.at(moment));
            return results;
        }
    }

    private record Pair(double left, double right) {}

    private Promql() {}

    /** Pairs the values of both sides that have equal labels. A number is paired with every series. */
    private static Map<Map<String, String>, Pair> matchOperands(Moment moment, Node left, Node right) {
        Map<Map<String, String>, Double> lefts = left.at(moment);
        Map<Map<String, String>, Double> rights = right.at(moment);
        Map<Map<String, String>, Pair> pairs = new LinkedHashMap<>();
        for (Map<String, String> labels : (left.isNumber() ? rights : lefts).keySet()) {
            Double leftValue = lefts.get(left.isNumber() ? Map.of() : labels);
            Double rightValue = rights.get(right.isNumber() ? Map.of() : labels);
            if (leftValue != null && rightValue != null) {
                pairs.put(labels, new Pair(leftValue, rightValue));
            }
        }
        return pairs;
    }

    /** Returns the names of all series in an expression. */
    static SortedSet<String> names(Node node) {
        SortedSet<String> names = new TreeSet<>();
        if (node instanceof Selector selector) {
            names.add(selector.name());
        } else if (node instanceof Absent absent) {
            names.add(absent.selector().name());
        } else if (node instanceof Increase increase) {
            names.add(increase.selector().name());
        } else {
            children(node).forEach(child -> names.addAll(names(child)));
        }
        return names;
    }

    private static List<Node> children(Node node) {
        if (node instanceof Arithmetic pair) {
            return List.of(pair.left(), pair.right());
        }
        if (node instanceof Comparison pair) {
            return List.of(pair.left(), pair.right());
        }
        if (node instanceof And pair) {
            return List.of(pair.left(), pair.right());
        }
        return node instanceof Or pair ? List.of(pair.left(), pair.right()) : List.of();
    }
}
