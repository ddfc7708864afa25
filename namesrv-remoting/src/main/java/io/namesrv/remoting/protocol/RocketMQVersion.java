package io.namesrv.remoting.protocol;

import java.util.Optional;

/**
 * Converts RocketMQ version numbers, which peers state in their requests, to names such as {@code V5_3_3}.
 *
 * <p>Since 4.0.0, each release has two consecutive numbers: one for its snapshot and one for the release itself. Each
 * minor version has enough numbers for ten releases. The numbers of versions before 4.0.0 follow no rule, and versions
 * after 5.9.9 have no numbers yet.
 */
public final class RocketMQVersion {
    /** The number of 4.0.0-SNAPSHOT. */
    private static final int FIRST = 212;

    private static final int FIRST_MAJOR = 4;

    /** The number of 5.9.9. */
    private static final int LAST = 611;

    private RocketMQVersion() {}

    /** Returns the lower number of a release from 4.0.0 to 5.9.9, which is that of its snapshot. */
    public static int numberOf(int major, int minor, int patch) {
        return FIRST + 2 * ((major - FIRST_MAJOR) * 100 + minor * 10 + patch);
    }

    /** Returns the name of a version; the number itself if it has no name. */
    public static String of(int version) {
        if (version < FIRST || version > LAST) {
            return Integer.toString(version);
        }
        int release = (version - FIRST) / 2;
        String name = "V" + (FIRST_MAJOR + release / 100) + "_" + release / 10 % 10 + "_" + release % 10;
        return (version - FIRST) % 2 == 0 ? name + "_SNAPSHOT" : name;
    }

    /** Returns the release of a version, such as {@code 5.3.3} or {@code 5.3.4-SNAPSHOT}; empty if it has no name. */
    public static Optional<String> release(int version) {
        return version < FIRST || version > LAST
                ? Optional.empty()
                : Optional.of(of(version)
                        .substring(1)
                        .replace("_SNAPSHOT", "-SNAPSHOT")
                        .replace('_', '.'));
    }
}
