package io.namesrv.server.event;

import io.namesrv.server.process.JobScheduler;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes every event to {@code namesrv_events.log}, one JSON object per line. The writer uses its own thread, so a slow
 * disk does not delay other components. If the disk is too slow, some events are overwritten in memory before the
 * writer reads them. They are then missing in the file, and a warning is logged.
 */
public final class EventLogWriter implements AutoCloseable {
    private static final Logger file = LoggerFactory.getLogger(EventFile.LOGGER);
    private static final Logger log = LoggerFactory.getLogger(EventLogWriter.class);

    private static final Duration STOP_LIMIT = Duration.ofSeconds(1);

    private final EventLog eventLog;
    private final EventFile format;
    private final JobScheduler scheduler = new JobScheduler("namesrv-events");
    private final AtomicBoolean queued = new AtomicBoolean();
    private long written;

    /** Starts writing, beginning with the first event since the start. */
    public EventLogWriter(EventLog eventLog, EventFile format) {
        this.eventLog = eventLog;
        this.format = format;
        this.written = eventLog.first() - 1;
        Stream.of(EventType.values()).forEach(type -> eventLog.addListener(type, event -> requestWrite()));
        requestWrite();
    }

    private void requestWrite() {
        if (queued.compareAndSet(false, true)) {
            scheduler.submit("event file", this::write);
        }
    }

    private void write() {
        queued.set(false);
        for (Event event : eventLog.after(written, Integer.MAX_VALUE)) {
            if (event.seq() > written + 1) {
                log.warn("events missing in the event file, disk too slow count={}", event.seq() - written - 1);
            }
            file.info("{}", format.format(event));
            written = event.seq();
        }
    }

    /** Stops the writer. Waits at most one second until it has written the remaining events. */
    @Override
    public void close() {
        scheduler.closeAndWait("event file", STOP_LIMIT);
    }
}
