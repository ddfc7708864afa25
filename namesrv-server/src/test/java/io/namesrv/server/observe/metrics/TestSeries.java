package io.namesrv.server.observe.metrics;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * The samples of a series, scraped once a minute.
 *
 * @param notation the name and labels as on a metrics page
 * @param values the values from minute 0: numbers, {@code _} for no sample, {@code stale} for the end of the series
 */
record TestSeries(String notation, List<String> values) {
    /** How many minutes Prometheus looks back for a value. */
    private static final int LOOK_BACK = 5;

    /** Parses values that are separated by spaces. {@code 1*5} stands for five samples of 1. */
    static TestSeries of(String notation, String values) {
        return new TestSeries(
                notation,
                Arrays.stream(values.split(" ", -1))
                        .flatMap(part -> Collections.nCopies(times(part), part.split("\\*", 2)[0]).stream())
                        .toList());
    }

    private static int times(String part) {
        return part.contains("*") ? Integer.parseInt(part.split("\\*", 2)[1]) : 1;
    }

    private SampleLine sample() {
        return SampleLine.of(notation + " 0");
    }

    String name() {
        return sample().name();
    }

    Map<String, String> labels() {
        return sample().labels();
    }

    private String at(int minute) {
        return minute < 0 || minute >= values.size() ? "_" : values.get(minute);
    }

    /** Returns the value at a minute: the latest one that is not too old, unless the series has ended. */
    OptionalDouble value(int minute) {
        for (int m = minute; m > minute - LOOK_BACK; m--) {
            if (at(m).equals("stale")) {
                return OptionalDouble.empty();
            }
            if (!at(m).equals("_")) {
                return OptionalDouble.of(SampleLine.number(at(m)));
            }
        }
        return OptionalDouble.empty();
    }

    /** Returns all values of the last {@code minutes} minutes up to {@code minute}. */
    List<Double> values(int minute, int minutes) {
        return IntStream.rangeClosed(minute - minutes + 1, minute)
                .mapToObj(this::at)
                .filter(value -> !value.equals("_") && !value.equals("stale"))
                .map(SampleLine::number)
                .toList();
    }
}
