package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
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
    private static final int TOPICS_PER_BROKER = 200;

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
    void tables_can_be_filled_and_emptied_repeatedly() throws Exception {
        try (DaemonProcess daemon = start();
                DaemonConnection connection = new DaemonConnection(daemon.awaitStarted())) {
            int next = 0;
            for (int round = 0; round < 6; round++) {
                int first = next;
                boolean full = false;
                while (!full) {
                    int number = next++;
                    Topic[] topics = IntStream.range(0, TOPICS_PER_BROKER)
                            .mapToObj(i -> new Topic(longText("t" + number + "-" + i, "")))
                            .toArray(Topic[]::new);
                    assertThat(connection.requestCode(
                                    broker(number).topics(topics).register()))
                            .isZero();
                    full = routeCode(connection, topics[TOPICS_PER_BROKER - 1].name()) != 0;
                }
                assertThat(next - first).as("brokers that fit").isGreaterThan(20);
                for (int number = first; number < next; number++) {
                    assertThat(connection.requestCode(broker(number).unregister()))
                            .isZero();
                }
            }
        }
    }

    /** Each registration has its own copy of the names, which neither the tables nor the events may retain. */
    @Test
    void broker_can_register_many_different_topics_singly() throws Exception {
        try (DaemonProcess daemon = start();
                DaemonConnection connection = new DaemonConnection(daemon.awaitStarted())) {
            assertThat(connection.requestCode(broker(1).register())).isZero();
            for (int i = 1; i <= 60_000; i++) {
                TestBroker changed = broker(1).counter(i + 1).topics(new Topic("topic-" + i).queues(i));
                assertThat(connection.requestCode(changed.register())).isZero();
            }

            assertThat(routeCode(connection, "topic-60000")).isZero();
        }
    }
}
