package io.namesrv.core.data;

import java.util.Comparator;

/**
 * The version of a broker's topic table, assigned by the broker. The topic table has changed if its version differs
 * from the previous one. The order of versions matters only for {@link BrokerIdentityPolicy#STICKY}.
 *
 * @param stateVersion the epoch of the broker's controller; 0 without a controller and for 4.x brokers
 * @param timestamp the system time of the broker, in milliseconds since 1970
 * @param counter the number of changes since the broker's store was created
 */
public record DataVersion(long stateVersion, long timestamp, long counter) {
    /**
     * Returns whether this version is newer than another one. Compares state version, timestamp and counter, in this
     * order.
     */
    public boolean isNewerThan(DataVersion other) {
        return Comparator.comparingLong(DataVersion::stateVersion)
                        .thenComparingLong(DataVersion::timestamp)
                        .thenComparingLong(DataVersion::counter)
                        .compare(this, other)
                > 0;
    }

    /**
     * Returns whether the counter is below one that the same master had earlier. A broker keeps its counter across a restart,
     * so it then has another store.
     */
    public boolean hasFallenBelow(long earlierCounter) {
        return counter < earlierCounter;
    }

    /** The version of a registration without a body. */
    public static final DataVersion NONE = new DataVersion(0, 0, 0);
}
