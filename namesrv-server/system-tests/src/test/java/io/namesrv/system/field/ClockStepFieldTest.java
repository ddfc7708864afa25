package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.FakeTime;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a machine with a name server and a broker that starts 8 hours ahead, and whose time is then corrected. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class ClockStepFieldTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The timeout, and enough time for the next scan. */
    private static final Duration EVICTION = TIMEOUT.plusSeconds(15);

    @ParameterizedTest
    @ValueSource(strings = {"4.9.7", Clusters.NEWEST})
    void broker_stays_until_it_freezes(String version, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        FakeTime time = new FakeTime(directory, Duration.ofHours(8));
        BrokerSetup master = Clusters.responsiveMaster("field-a");
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(NamesrvProcess.startAt(
                    time, directory, Map.of("brokerExpiredTimeMillis", Long.toString(TIMEOUT.toMillis()))));
            ApachePeers peers = ApachePeers.of(version, directory, namesrv.address());
            ChildProcess broker = processes.add(peers.at(time).startBroker(master));
            Clusters.awaitRegistered(namesrv, master);
            Clusters.updateTopic(master, "BeforeStep", 4, 6);
            assertThat(timeOfBroker(namesrv)).isAfter(Instant.now().plus(Duration.ofHours(7)));

            time.setOffset(Duration.ZERO);
            assertThatBrokerStaysAndServes(namesrv, peers, "BeforeStep");
            Clusters.updateTopic(master, "AfterStep", 4, 6);
            assertThatBrokerStaysAndServes(namesrv, peers, "AfterStep");

            broker.pause();
            namesrv.awaitCondition(
                    "eviction", EVICTION.multipliedBy(2), () -> namesrv.output().contains("broker evicted"));
            namesrv.stopCleanly();
        }
    }

    /** Returns the time in the data version of the broker's first registration. */
    private static Instant timeOfBroker(NamesrvProcess namesrv) {
        Pattern registration = Pattern.compile("register broker .* dataVersion=\\d+/(\\d+)/");
        Matcher line = await().until(() -> registration.matcher(namesrv.output()), Matcher::find);
        return Instant.ofEpochMilli(Long.parseLong(line.group(1)));
    }

    private static void assertThatBrokerStaysAndServes(NamesrvProcess namesrv, ApachePeers peers, String topic)
            throws Exception {
        await().during(EVICTION)
                .atMost(EVICTION.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> namesrv.send(RawQuery.route(topic)).code() == 0);
        assertThat(namesrv.output()).doesNotContain("broker evicted");
        assertThat(peers.sendAndReceive(topic, 8)).contains("sent 8 of 8", "received 8 of 8");
    }
}
