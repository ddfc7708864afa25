package io.namesrv.server.observe.metrics;

import java.util.Map;
import java.util.TreeMap;

/**
 * A sample line of a metrics page in the form {@code name{label="value",...} number}, without timestamp and exemplar.
 *
 * @param labels the labels with unescaped values
 */
public record SampleLine(String name, Map<String, String> labels, double value) {
    static final String NAME = "[a-zA-Z_:][a-zA-Z0-9_:]*";
    private static final String LABEL = "[a-zA-Z_][a-zA-Z0-9_]*";
    private static final String NUMBER = "[+-]?Inf|NaN|-?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?";

    /** Parses a line strictly. */
    static SampleLine of(String line) {
        return new Reader(line).sample();
    }

    /** Returns a copy without one of the labels. */
    SampleLine without(String label) {
        Map<String, String> others = new TreeMap<>(labels);
        others.remove(label);
        return new SampleLine(name, others, value);
    }

    /** Returns the series with its labels in alphabetical order. */
    public String series() {
        return name + labels;
    }

    static double number(String text) {
        if (!text.matches(NUMBER)) {
            throw new IllegalArgumentException("expected a number: " + text);
        }
        return Double.parseDouble(text.replace("Inf", "Infinity"));
    }

    private static final class Reader {
        private final String line;
        private int position;

        Reader(String line) {
            this.line = line;
        }

        SampleLine sample() {
            String name = readUntil("{ ");
            require(name.matches(NAME), "a metric name");
            Map<String, String> labels = new TreeMap<>();
            if (next() == '{') {
                do {
                    label(labels);
                } while (next() == ',');
                require(line.charAt(position - 1) == '}', "} after the labels");
                require(next() == ' ', "a space before the number");
            }
            return new SampleLine(name, labels, number(line.substring(position)));
        }

        private void label(Map<String, String> labels) {
            String name = readUntil("=");
            require(name.matches(LABEL) && !name.startsWith("__"), "a label name");
            position++;
            require(next() == '"', "a quote");
            StringBuilder value = new StringBuilder();
            for (char c = next(); c != '"'; c = next()) {
                value.append(c == '\\' ? unescaped(next()) : c);
            }
            require(labels.put(name, value.toString()) == null, "unique labels");
        }

        private char unescaped(char c) {
            require(c == '\\' || c == '"' || c == 'n', "an escape of a backslash, a quote or a line end");
            return c == 'n' ? '\n' : c;
        }

        private String readUntil(String delimiters) {
            int start = position;
            while (position < line.length() && delimiters.indexOf(line.charAt(position)) < 0) {
                position++;
            }
            return line.substring(start, position);
        }

        private char next() {
            require(position < line.length(), "more characters");
            return line.charAt(position++);
        }

        private void require(boolean condition, String expected) {
            if (!condition) {
                throw new IllegalArgumentException("expected " + expected + " at " + position + " of: " + line);
            }
        }
    }
}
