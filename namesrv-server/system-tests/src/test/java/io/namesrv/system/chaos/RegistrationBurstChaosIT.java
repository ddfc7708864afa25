package io.namesrv.system.chaos;

import static io.namesrv.server.support.RegistrationBurst.BROKER_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.RegistrationBurst;
import io.namesrv.system.support.Scripts;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests registrations that together are several times as large as the inbound quota of a daemon with 512 MiB. */
@Tag("chaos")
final class RegistrationBurstChaosIT {
    private static final int BROKERS = 64;
    private static final int TOPICS = 20_000;

    /** The shortest timeout of any request of a broker. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(3);

    @TempDir
    private Path home;

    @Test
    void no_group_leaves_the_route_while_64_brokers_change_20000_topics_at_once() throws Exception {
        Scripts scripts = new Scripts(home).with("JAVA_OPT_EXT", "-Xmx512m");
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
                RegistrationBurst burst = new RegistrationBurst(daemon.awaitStarted(), BROKERS, TOPICS)) {
            int impatientFailures = burst.register(5, SHORT_TIMEOUT);

            int rounds = 0;
            do {
                assertThat(++rounds).isLessThan(20);
            } while (burst.register(6, BROKER_TIMEOUT) > 0);

            System.out.printf("%d brokers gave up after 3 s, %d rounds with 6 s%n", impatientFailures, rounds);
            assertThat(burst.groupsWithQueues(6)).isEqualTo(BROKERS);
        }
    }
}
