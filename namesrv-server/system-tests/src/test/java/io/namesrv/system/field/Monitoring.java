package io.namesrv.system.field;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import com.sun.net.httpserver.HttpServer;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.NetworkNamespace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/** A rule engine and Alertmanager with the configuration of {@code docs/operate.md}, on the loopback address of the first server. */
final class Monitoring {
    static final String ALERTMANAGER = "prometheus-alertmanager";

    enum Engine {
        PROMETHEUS,
        VMALERT
    }

    private final NetworkNamespace host;
    private final ChildProcess receiver;
    private final String silenceCommand;

    Monitoring(ProductionServers servers, Path root) throws IOException {
        this(servers, root, Engine.PROMETHEUS);
    }

    Monitoring(ProductionServers servers, Path root, Engine engine) throws IOException {
        host = servers.operatorHost();
        Queue<String> manual = servers.blocksOf("operate.md", "Monitor with Prometheus");
        Files.copy(
                BuildPaths.home().resolve("namesrv-server/distribution/prometheus/alerts.yml"),
                root.resolve("alerts.yml"));
        Files.writeString(root.resolve("prometheus.yml"), withAddresses(manual.remove()));
        Files.writeString(root.resolve("alertmanager.yml"), withAddresses(manual.remove()));
        silenceCommand = withAddresses(manual.remove());
        receiver = host.start(Monitoring.class);
        host.start(
                "alertmanager",
                ALERTMANAGER,
                "--config.file=alertmanager.yml",
                "--storage.path=alertmanager-data",
                "--web.listen-address=127.0.0.1:9093",
                "--cluster.listen-address=");
        switch (engine) {
            case PROMETHEUS -> startPrometheus();
            case VMALERT -> startVmalert();
        }
    }

    /** Starts vmalert without remote write. */
    private void startVmalert() {
        host.start(
                "victoria-metrics",
                "victoria-metrics",
                "-promscrape.config=prometheus.yml",
                "-promscrape.config.strictParse=false",
                "-storageDataPath=victoria-data",
                "-httpListenAddr=127.0.0.1:9090");
        host.start(
                "vmalert",
                "vmalert",
                "-rule=alerts.yml",
                "-datasource.url=http://127.0.0.1:9090",
                "-notifier.url=http://127.0.0.1:9093",
                "-httpListenAddr=127.0.0.1:8880");
    }

    private void startPrometheus() {
        host.start(
                "prometheus",
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=prometheus-data",
                "--web.listen-address=127.0.0.1:9090");
    }

    private static String withAddresses(String text) {
        return text.replaceAll("ns(\\d):", "10.0.0.$1:").replaceAll("(alertmanager|pager|chat):(?=\\d)", "127.0.0.1:");
    }

    /** Runs the manual's command for maintenance. */
    void silenceForMaintenance() throws InterruptedException {
        host.run(silenceCommand);
    }

    /** Returns the names of the alerts that a silence mutes. */
    String silencedAlerts() throws InterruptedException {
        return host.run("amtool alert query --silenced --alertmanager.url=http://127.0.0.1:9093");
    }

    /** Returns one line for each notification about firing alerts: severity, name and title of its first alert. */
    List<String> titles() {
        return messages("firing")
                .map(message -> message.getJSONArray("alerts").getJSONObject(0))
                .map(alert -> alert.getByPath("labels.severity") + " " + alert.getByPath("labels.alertname") + ": "
                        + alert.getByPath("annotations.summary"))
                .toList();
    }

    /** Returns the common title of each notification that has reached the pager. */
    List<String> pages() {
        return messages("firing")
                .filter(message -> message.getString("receiver").equals("on-call"))
                .map(message -> String.valueOf(message.getByPath("commonAnnotations.summary")))
                .toList();
    }

    /** Returns the alerts in all notifications that have reached the pager, also the resolved ones. */
    List<JSONObject> pagedAlerts() {
        return Stream.concat(messages("firing"), messages("resolved"))
                .filter(message -> message.getString("receiver").equals("on-call"))
                .flatMap(message -> message.getList("alerts", JSONObject.class).stream())
                .toList();
    }

    private Stream<JSONObject> messages(String status) {
        return receiver.output()
                .lines()
                .filter(JSON::isValidObject)
                .map(JSON::parseObject)
                .filter(message -> message.getString("status").equals(status));
    }

    /** Runs the receiver, which prints each notification as one line. */
    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9095), 0);
        server.createContext("/", exchange -> {
            System.out.println(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).strip());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    /** Returns the annotations of the notifications about the alerts whose names match a pattern. */
    List<JSONObject> notifications(String names, String status) {
        return messages(status)
                .filter(message -> message.getJSONObject("commonLabels")
                        .getString("alertname")
                        .matches(names))
                .map(message -> message.getJSONObject("commonAnnotations"))
                .toList();
    }

    /** Returns the labels of the series that an expression selects. */
    List<JSONObject> query(String expression) throws InterruptedException {
        return JSON
                .parseObject(host.run(
                        "curl -sSf http://127.0.0.1:9090/api/v1/query --data-urlencode 'query=" + expression + "'"))
                .getJSONObject("data")
                .getList("result", JSONObject.class)
                .stream()
                .map(series -> series.getJSONObject("metric"))
                .toList();
    }
}
