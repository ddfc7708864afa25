package io.namesrv.server.observe.metrics;

import io.namesrv.server.observe.metrics.Promql.Absent;
import io.namesrv.server.observe.metrics.Promql.And;
import io.namesrv.server.observe.metrics.Promql.Arithmetic;
import io.namesrv.server.observe.metrics.Promql.Comparison;
import io.namesrv.server.observe.metrics.Promql.Increase;
import io.namesrv.server.observe.metrics.Promql.Literal;
import io.namesrv.server.observe.metrics.Promql.Node;
import io.namesrv.server.observe.metrics.Promql.Or;
import io.namesrv.server.observe.metrics.Promql.Selector;
import io.namesrv.server.observe.metrics.Promql.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the expressions that {@link Promql} supports, and rejects all others. */
final class PromqlParser {
    private static final Pattern TOKEN = Pattern.compile(
            "\\s*(\"[^\"\\\\]*\"|[0-9]+[smhd]|[0-9]+(?:\\.[0-9]+)?|[a-zA-Z_:][a-zA-Z0-9_:]*|==|!=|>=|<=|=|[-/<>(){}\\[\\],])");
    private static final Set<String> KEYWORDS = Set.of("and", "or", "offset", "by", "on", "unless", "ignoring", "bool");
    private static final String END = "";

    private final List<String> tokens = new ArrayList<>();
    private int position;

    private PromqlParser(String text) {
        Matcher token = TOKEN.matcher(text.strip());
        int end = 0;
        while (token.find() && token.start() == end) {
            tokens.add(token.group(1));
            end = token.end();
        }
        require(end == text.strip().length(), "syntax error: " + text);
        tokens.add(END);
    }

    static Node parse(String text) {
        PromqlParser parser = new PromqlParser(text);
        Node node = parser.or();
        parser.expect(END);
        return node;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    private String peek() {
        return tokens.get(position);
    }

    private String next() {
        return tokens.get(position++);
    }

    private boolean consumeIf(String token) {
        boolean present = peek().equals(token) && !token.equals(END);
        position += present ? 1 : 0;
        return present;
    }

    private void expect(String token) {
        require(next().equals(token), "expected " + token + " among " + tokens + " at " + (position - 1));
    }

    private Node or() {
        Node node = and();
        while (consumeIf("or")) {
            node = new Or(node, and());
        }
        return node;
    }

    private Node and() {
        Node node = comparison();
        while (consumeIf("and")) {
            node = new And(node, comparison());
        }
        return node;
    }

    private Node comparison() {
        Node left = difference();
        if (!Set.of("==", ">", "<").contains(peek())) {
            require(!(left instanceof Increase), "increase() must be compared with > 0");
            return left;
        }
        String operator = next();
        Node right = difference();
        require(
                !(left instanceof Increase) || (operator.equals(">") && right.equals(new Literal(0))),
                "increase() can only be compared with > 0, because it is not extrapolated here");
        require(!(right instanceof Increase), "increase() must be on the left side");
        return new Comparison(operator, left, right);
    }

    private Node difference() {
        Node node = quotient();
        while (consumeIf("-")) {
            node = new Arithmetic("-", requireNoIncrease(node), requireNoIncrease(quotient()));
        }
        return node;
    }

    private Node quotient() {
        Node node = operand();
        while (consumeIf("/")) {
            node = new Arithmetic("/", requireNoIncrease(node), requireNoIncrease(operand()));
        }
        return node;
    }

    private static Node requireNoIncrease(Node node) {
        require(!(node instanceof Increase), "increase() can only be compared");
        return node;
    }

    private Node operand() {
        String token = next();
        if (token.equals("(")) {
            Node node = or();
            expect(")");
            return node;
        }
        if (token.matches("[0-9.]+")) {
            return new Literal(Double.parseDouble(token));
        }
        require(token.matches(SampleLine.NAME) && !KEYWORDS.contains(token), "unsupported: " + token);
        if (!consumeIf("(")) {
            return selector(token);
        }
        switch (token) {
            case "time" -> {
                expect(")");
                return new Time();
            }
            case "absent" -> {
                Selector selector = selector(next());
                expect(")");
                return new Absent(selector);
            }
            case "increase" -> {
                Selector selector = selector(next());
                expect("[");
                int minutes = minutes(next());
                expect("]");
                expect(")");
                return new Increase(selector, minutes);
            }
            default -> throw new IllegalArgumentException("unsupported: " + token);
        }
    }

    private Selector selector(String name) {
        require(name.matches(SampleLine.NAME) && !KEYWORDS.contains(name), "expected the name of a series: " + name);
        TreeMap<String, String> labels = new TreeMap<>();
        if (consumeIf("{")) {
            do {
                String label = next();
                expect("=");
                String value = next();
                require(value.startsWith("\""), "expected a string: " + value);
                require(labels.put(label, value.substring(1, value.length() - 1)) == null, "duplicate label: " + label);
            } while (consumeIf(","));
            expect("}");
        }
        return new Selector(name, labels, consumeIf("offset") ? minutes(next()) : 0);
    }

    private static int minutes(String duration) {
        require(duration.matches("[0-9]+m"), "expected whole minutes: " + duration);
        return Integer.parseInt(duration.substring(0, duration.length() - 1));
    }
}
