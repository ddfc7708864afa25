package io.namesrv.server.cli.output;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats durations, counts and sizes. */
public final class HumanReadable {

    private static final Pattern VERSION_PREFIX = Pattern.compile("^V(\\d+)_(\\d+)_");
    private static final List<String> SIZES = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    private HumanReadable() {}

    /** Formats a duration in at most two units: {@code 812 ms}, {@code 12 s}, {@code 3m 5s}, {@code 2d 4h}. */
    public static String millis(long millis) {
        if (millis < 1_000) {
            return millis + " ms";
        }
        long seconds = millis / 1_000;
        if (seconds < 60) {
            return seconds + " s";
        }
        if (seconds < 3_600) {
            return seconds / 60 + "m " + seconds % 60 + "s";
        }
        if (seconds < 86_400) {
            return seconds / 3_600 + "h " + seconds / 60 % 60 + "m";
        }
        return seconds / 86_400 + "d " + seconds / 3_600 % 24 + "h";
    }

    /** Formats a size: {@code 812 B}, {@code 1.5 MiB}. */
    public static String bytes(long bytes) {
        double size = bytes;
        int unit = 0;
        while (size >= 1024 && unit < SIZES.size() - 1) {
            size /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", size, SIZES.get(unit));
    }

    /** Formats RocketMQ's name of a version, such as {@code V5_3_3}, as a release: {@code 5.3.3}. */
    public static String release(String version) {
        return VERSION_PREFIX.matcher(version).replaceFirst("$1.$2.").replace('_', '-');
    }
}
