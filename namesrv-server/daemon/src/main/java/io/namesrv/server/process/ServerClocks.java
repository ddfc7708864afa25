package io.namesrv.server.process;

import io.namesrv.core.MonotonicClock;
import io.namesrv.core.PauseAwareClock;
import java.time.Clock;

/**
 * The clocks of a server. All of them derive from the two clocks that the server is created with.
 *
 * @param wall the date and time for people and files. It jumps when the system clock is set.
 * @param brokers the clock for broker timeouts. It does not advance while the process is paused.
 * @param steady the clock that dates the changes of operators, in milliseconds since 1970. It starts at the wall time
 *     and never jumps, so the age of a change stays correct when the system clock is set.
 */
public record ServerClocks(Clock wall, PauseAwareClock brokers, MonotonicClock steady) {
    public static ServerClocks of(Clock wall, MonotonicClock monotonic) {
        long offsetMillis = wall.millis() - monotonic.millis();
        return new ServerClocks(wall, new PauseAwareClock(monotonic), () -> monotonic.millis() + offsetMillis);
    }

    /** Returns clocks whose wall time is that of the operating system. */
    public static ServerClocks withSystemTime(MonotonicClock monotonic) {
        return of(Clock.systemUTC(), monotonic);
    }
}
