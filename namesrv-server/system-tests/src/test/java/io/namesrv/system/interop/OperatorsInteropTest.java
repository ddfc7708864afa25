package io.namesrv.system.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.RawQuery;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTP API and the everyday commands with a real broker. */
@Tag("interop")
final class OperatorsInteropTest {
    private static final String CLUSTER = "OperatedCluster";
    private static final String BROKER = "operated-broker";
    private static final Duration REGISTRATION_LIMIT = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newHttpClient();
    private int adminPort;

    private record CommandResult(int code, String out) {}

    private JSONObject get(String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort + path))
                .timeout(Duration.ofSeconds(10))
                .build();
        return JSON.parseObject(http.send(request, BodyHandlers.ofString()).body());
    }

    private List<JSONObject> items(String path) throws Exception {
        return get(path).getJSONArray("items").toJavaList(JSONObject.class);
    }

    private CommandResult command(String... arguments) throws Exception {
        List<String> line = new ArrayList<>(
                List.of("sh", BuildPaths.home().resolve("bin/mqnamesrv").toString()));
        line.addAll(List.of(arguments));
        Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new CommandResult(process.exitValue(), out);
    }

    private String outputOf(String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--admin", "127.0.0.1:" + adminPort));
        CommandResult result = command(all.toArray(String[]::new));
        assertThat(result.code()).as(result.out()).isZero();
        return result.out();
    }

    @Test
    void real_broker_appears_in_the_http_api_and_in_listings_and_can_be_drained(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        adminPort = FreePorts.forServer();
        Map<String, String> settings = Map.of("adminPort", Integer.toString(adminPort));
        try (NamesrvProcess namesrv = NamesrvProcess.start(directory, 0, settings)) {
            ApachePeers peers = ApachePeers.of("5.5.1", directory, namesrv.address());
            int port = FreePorts.forBroker();
            String address = "127.0.0.1:" + port;
            try (ChildProcess broker = peers.startBroker(BrokerSetup.master(CLUSTER, BROKER, port))) {
                broker.awaitCondition(
                        "the registration",
                        REGISTRATION_LIMIT,
                        () -> namesrv.send(RawQuery.clusters()).body().contains(address));
                peers.mqadmin("updateTopic", "-c", CLUSTER, "-t", "Operated", "-r", "4", "-w", "4");

                assertThat(get("/api/v1/topics/Operated/wait?timeout=30").getString("topic"))
                        .isEqualTo("Operated");
                assertThat(items("/api/v1/brokers")).singleElement().satisfies(row -> {
                    assertThat(row.getString("addr")).isEqualTo(address);
                    assertThat(row.getString("state")).isEqualTo("ALIVE");
                    assertThat(row.getIntValue("registrations")).isPositive();
                    assertThat(row.getBooleanValue("writable")).isTrue();
                });
                assertThat(items("/api/v1/clients?kind=broker")).isNotEmpty().allSatisfy(row -> {
                    assertThat(row.getString("language")).isEqualTo("JAVA");
                    assertThat(row.getString("version")).isEqualTo("V5_5_1");
                });
                assertThat(items("/api/v1/events?kind=broker_registered"))
                        .singleElement()
                        .satisfies(event -> assertThat(event.getString("addr")).isEqualTo(address));
                assertThat(items("/api/v1/events?kind=topic_created&q=Operated"))
                        .anySatisfy(
                                event -> assertThat(event.getString("topic")).isEqualTo("Operated"));
                assertThat(get("/api/v1/explain?topic=Operated").getIntValue("code"))
                        .isZero();

                assertThat(outputOf("status")).contains("brokers      1 (ALIVE 1)");
                assertThat(outputOf("clusters")).contains(CLUSTER);
                assertThat(outputOf("brokers")).contains(address);
                assertThat(outputOf("topics", "Operated")).contains("Operated");
                assertThat(outputOf("route", "Operated")).contains(address);
                assertThat(outputOf("clients")).contains("5.5.1", BROKER + "/0");
                assertThat(outputOf("events")).contains("broker_registered  " + BROKER + "/0 " + address);
                assertThat(outputOf("config", "adminPort")).contains(Integer.toString(adminPort));
                assertThat(outputOf("explain", "Operated")).contains("code 0");
                assertThat(outputOf("health", "--ready")).isEmpty();
                assertThat(command("compare", namesrv.address(), "127.0.0.1:1").code())
                        .isEqualTo(1);
                CommandResult drained = command("drain", BROKER, "--on", namesrv.address());
                assertThat(drained.code()).as(drained.out()).isZero();
                assertThat(get("/api/v1/brokers/" + BROKER)
                                .getJSONArray("members")
                                .getJSONObject(0))
                        .containsEntry("writable", false);
                CommandResult undone = command("drain", BROKER, "--on", namesrv.address(), "--undo");
                assertThat(undone.code()).as(undone.out()).isZero();
            }
            namesrv.stopCleanly();
        }
    }
}
