package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.system.peers.FakeBroker;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.RawQuery;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Offers a server more clients and topics than its heap allows, and prints its resident memory. */
@Tag("chaos")
final class CapacityChaosIT {

    private static final int BATCH = 500;
    private static final int TOPICS_PER_GROUP = 5_000;
    private static final List<String> QUERIED =
            IntStream.range(0, 20).mapToObj(number -> topic(0, number)).toList();

    /** Unlike real clients, these do not poll. On a slow machine, their connections would be closed as idle. */
    private static final Map<String, String> SETTINGS = Map.of("serverChannelMaxIdleTimeSeconds", "3600");

    private final List<Socket> brokers = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void closeBrokers() throws IOException {
        for (Socket broker : brokers) {
            broker.close();
        }
    }

    /** The third case has more topics, so that its clients need fewer than 20,000 open files. */
    @ParameterizedTest
    @CsvSource({"64, false, 1", "64, true, 1", "256, false, 40", "256, true, 1", "384, true, 1"})
    void full_server_rejects_clients_serves_brokers_and_operators_and_recovers(int heapMib, boolean tls, int groups)
            throws Exception {
        String options = "-Xmx" + heapMib + "m " + String.join(" ", ClientCrowd.writeServerCertificate(directory));
        int port = FreePorts.forServer();
        try (NamesrvProcess namesrv = NamesrvProcess.start(directory, port, SETTINGS, options, tls)) {
            while (brokers.size() < groups) {
                assertThat(addGroup(namesrv)).isTrue();
            }
            try (ClientCrowd crowd = new ClientCrowd(namesrv.endpoint(), QUERIED)) {
                int clients = fill(crowd);
                System.out.printf(
                        "heap %d MiB, TLS %s: %d clients, %d topics, %d MiB resident%n",
                        heapMib, tls, clients, groups * TOPICS_PER_GROUP, namesrv.residentBytes() >> 20);
                assertThat(addGroup(namesrv)).isTrue();
                assertThat(namesrv.output()).doesNotContain("closing idle clients");

                while (addGroup(namesrv)) {
                    crowd.connect(BATCH / 10).get();
                }
                await().until(() -> namesrv.output().contains("closing idle clients"));
                System.out.printf(
                        "then %d topics, %d MiB resident%n",
                        (brokers.size() - 1) * TOPICS_PER_GROUP, namesrv.residentBytes() >> 20);
                assertThat(namesrv.send(RawQuery.of(RequestCode.GET_BROKER_CLUSTER_INFO, Map.of()))
                                .body())
                        .contains(IntStream.range(0, brokers.size())
                                .mapToObj(group -> "\"group-" + group + "\"")
                                .toList());
            }
            try (ClientCrowd crowd = new ClientCrowd(namesrv.endpoint(), QUERIED)) {
                await().until(() -> crowd.connect(100).get() == 100);
            }
            assertThat(namesrv.output()).doesNotContain("OutOfMemoryError");
            assertThat(namesrv.stop()).isZero();
        }
        try (NamesrvProcess restarted = NamesrvProcess.start(directory, port, SETTINGS, options, tls)) {
            assertThat(restarted
                            .send(RawQuery.route(topic(brokers.size() - 2, 0)))
                            .code())
                    .isZero();
        }
    }

    private static String topic(int group, int number) {
        return "group-" + group + "-events-" + number;
    }

    /** Returns the number of clients that the server admits. */
    private static int fill(ClientCrowd crowd) throws Exception {
        int total = 0;
        int served;
        do {
            served = crowd.connect(BATCH).get();
            total += served;
        } while (served > 0);
        return total;
    }

    /** Registers a group over a new connection, and returns whether a sample of its topics has routes. */
    private boolean addGroup(NamesrvProcess namesrv) throws IOException {
        int group = brokers.size();
        Map<String, Integer> topics = IntStream.range(0, TOPICS_PER_GROUP)
                .boxed()
                .collect(Collectors.toMap(number -> topic(group, number), number -> 4));
        Socket broker =
                new FakeBroker("group-" + group, "127.0.0.1:" + (group + 1), topics).register(namesrv.endpoint(), 1);
        brokers.add(broker);
        for (int number = 0; number < TOPICS_PER_GROUP; number += 250) {
            if (RawQuery.route(topic(group, number)).send(broker).code() != 0) {
                return false;
            }
        }
        return true;
    }
}
