package io.namesrv.server.route.change;

import io.namesrv.core.data.RouteChange;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Stores the times at which the versions of the route tables were created. Adds at most one entry per second and keeps
 * the latest 10,000 entries.
 */
public final class VersionTimestamps implements RouteChangePublisher.Listener {
    private static final int ENTRIES_MAX = 10_000;
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    private final Clock clock;
    private final ConcurrentSkipListMap<Long, Instant> times = new ConcurrentSkipListMap<>();
    private volatile Instant lastRecordedAt = Instant.MIN;

    public VersionTimestamps(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void changed(RouteChange change, ChangeOrigin origin) {
        Instant now = clock.instant();
        if (lastRecordedAt.isAfter(now.minus(MIN_INTERVAL))) {
            return;
        }
        lastRecordedAt = now;
        times.put(change.version(), now);
        if (times.size() > ENTRIES_MAX) {
            times.pollFirstEntry();
        }
    }

    /**
     * Returns the time of the change that created this version, accurate to a second. Returns an empty value if the
     * change is too old or happened before the server started.
     */
    public Optional<Instant> of(long version) {
        return Optional.ofNullable(times.floorEntry(version)).map(Map.Entry::getValue);
    }
}
