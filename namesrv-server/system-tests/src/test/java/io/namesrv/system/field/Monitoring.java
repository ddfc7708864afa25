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

/** Prometheus and Alertmanager with the configuration of {@code docs/operate.md}, on the loopback address of the first server. */
final class Monitoring {
    static final String ALERTMANAGER = "prometheus-alertmanager";

    private final NetworkNamespace host;
    private final ChildProcess receiver;

    Monitoring(ProductionServers servers, Path root) throws IOException {
        host = servers.operatorHost();
        Queue<String> manual = servers.blocksOf("operate.md", "Monitor with Prometheus");
        Files.copy(
                BuildPaths.home().resolve("namesrv-server/distribution/prometheus/alerts.yml"),
                root.resolve("alerts.yml"));
        Files.writeString(root.resolve("prometheus.yml"), manual.remove().replaceAll("ns(\\d):", "10.0.0.$1:") + """
                alerting: {alertmanagers: [{static_configs: [{targets: ["127.0.0.1:9093"]}]}]}
                """);
        Files.writeString(root.resolve("alertmanager.yml"), manual.remove() + """
                route: {receiver: test, group_by: ["..."], group_interval: 30s}
                receivers: [{name: test, webhook_configs: [{url: "http://127.0.0.1:9095/"}]}]
                """);
        receiver = host.start(Monitoring.class);
        host.start(
                "alertmanager",
                ALERTMANAGER,
                "--config.file=alertmanager.yml",
                "--storage.path=alertmanager-data",
                "--web.listen-address=127.0.0.1:9093",
                "--cluster.listen-address=");
        host.start(
                "prometheus",
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=prometheus-data",
                "--web.listen-address=127.0.0.1:9090");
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
        return receiver.output()
                .lines()
                .filter(JSON::isValidObject)
                .map(JSON::parseObject)
                .filter(message -> message.getString("status").equals(status)
                        && message.getJSONObject("commonLabels")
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
