package io.namesrv.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CountingAsyncAppenderTest {
    /** An appender that blocks until the test releases it, like a full disk. */
    private static final class BlockedAppender extends AppenderBase<ILoggingEvent> {
        private final CountDownLatch free = new CountDownLatch(1);
        private final CountDownLatch busy = new CountDownLatch(1);
        private final List<Level> written = new CopyOnWriteArrayList<>();

        @Override
        protected void append(ILoggingEvent event) {
            busy.countDown();
            try {
                free.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            written.add(event.getLevel());
        }
    }

    @Test
    void only_dropped_events_below_warn_are_counted() throws Exception {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        BlockedAppender disk = new BlockedAppender();
        disk.setContext(context);
        disk.start();
        CountingAsyncAppender appender = new CountingAsyncAppender();
        appender.setContext(context);
        appender.setQueueSize(10);
        appender.setNeverBlock(true);
        appender.addAppender(disk);
        appender.start();
        Logger log = context.getLogger("test");
        log.addAppender(appender);
        long before = DroppedLogEvents.count();

        log.info("is being written");
        assertThat(disk.busy.await(10, TimeUnit.SECONDS)).isTrue();
        for (int i = 0; i < 12; i++) {
            log.info("event");
        }
        log.warn("has room");
        disk.free.countDown();
        appender.stop();

        // The queue has ten places. With nine events in it, less than a fifth is free, so events below
        // WARN are dropped.
        assertThat(DroppedLogEvents.count() - before).isEqualTo(3);
        assertThat(disk.written).hasSize(11).endsWith(Level.WARN);
    }
}
