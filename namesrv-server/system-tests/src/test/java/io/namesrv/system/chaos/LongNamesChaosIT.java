package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a server that has little memory with names of the maximum length. It exits if its heap is exhausted. */
@Tag("chaos")
final class LongNamesChaosIT {
    private static final int NAME_BYTES = 1024;
    private static final int TOPICS_PER_BROKER = 500;

    @TempDir
    private Path home;

    /** One character outside of Latin-1 makes Java store two bytes for each character. */
    private static String longText(String start, String end) {
        return "名" + start + "x".repeat(NAME_BYTES - 3 - start.length() - end.length()) + end;
    }

    private static TestBroker broker(int number) {
        return TestBroker.master()
                .cluster(longText("c" + number % 100, ""))
                .name(longText("b" + number, ""))
                .addr(longText("a" + number, ":10911"))
                .with("haServerAddr", longText("h" + number, ":10912"))
                .with("__ZONE_NAME", longText("z" + number, ""));
    }

    private DaemonProcess start() throws IOException {
        return new Scripts(home)
                .with("JAVA_OPT_EXT", "-Xmx128m")
                .with("NAMESRV_CONF_LISTEN_PORT", Integer.toString(FreePorts.forServer()))
                .start("sh", "mqnamesrv");
    }

    private static int routeCode(DaemonConnection connection, String topic) throws IOException {
        return connection.requestCode(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", topic));
    }

    @Test
    void tables_can_be_filled_after_many_brokers_and_topics_were_removed() throws Exception {
        try (DaemonProcess daemon = start();
                DaemonConnection connection = new DaemonConnection(daemon.awaitStarted())) {
            for (int number = 0; number < 5_000; number++) {
                assertThat(connection.requestCode(
                                broker(number).topics(new Topic[0]).register()))
                        .isZero();
                assertThat(connection.requestCode(broker(number).unregister())).isZero();
            }

            for (int first = 10_000; first <= 60_000; first += 10_000) {
                int end = fill(connection, first);
                assertThat(end - first).as("brokers that fit").isGreaterThan(10);
                for (int number = first; number < end; number++) {
                    assertThat(connection.requestCode(broker(number).unregister()))
                            .isZero();
                }
            }
        }
    }

    /** Registers brokers until a topic is skipped, and returns the number after that of the last broker. */
    private static int fill(DaemonConnection connection, int first) throws IOException {
        for (int number = first; ; number++) {
            String prefix = "t" + number + "-";
            Topic[] topics = IntStream.range(0, TOPICS_PER_BROKER)
                    .mapToObj(i -> new Topic(longText(prefix + i, "")))
                    .toArray(Topic[]::new);
            assertThat(connection.request(broker(number).topics(topics).register()))
                    .isEqualTo(Reply.SUCCESS);
            if (routeCode(connection, topics[TOPICS_PER_BROKER - 1].name()) != 0) {
                return number + 1;
            }
        }
    }
}
