package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Three name servers with the production file of {@code docs/install.md}, each on its own host behind a router. A
 * directory stands in for the root of their file systems.
 */
final class ProductionServers {
    static final String ADDRESSES = "10.0.0.1:9876;10.0.0.2:9876;10.0.0.3:9876";
    static final String SETTINGS = "etc/namesrv/namesrv.properties";

    private final Path root;
    private final Processes processes;
    private final NetworkNamespace router;
    private final List<NetworkNamespace> hosts = new ArrayList<>();
    private final Map<Integer, NamesrvProcess> running = new HashMap<>();
    private String serviceOptions = "";
    private String shellProfile = "";

    ProductionServers(Path root, Processes processes) throws IOException, InterruptedException {
        this.root = root;
        this.processes = processes;
        router = NetworkNamespace.create("router", root, processes);
        router.run("echo 1 > /proc/sys/net/ipv4/ip_forward; mkdir -p etc/namesrv etc/rocketmq opt/namesrv/conf");
        for (int number = 1; number <= 3; number++) {
            NetworkNamespace host = addHost("ns" + number, "10.0.0." + number);
            host.run("ip route add 10.0.0.0/28 via 10.0.0.254");
            hosts.add(host);
        }
        String production =
                blocksOf("install.md", "Three servers for production").remove();
        set(SETTINGS, production.replaceAll("ns(\\d):", "10.0.0.$1:").replace("/var/lib/namesrv", "${user.home}"));
    }

    /** Returns the fenced blocks of a section of the manual, with their paths below the root directory. */
    Queue<String> blocksOf(String page, String heading) throws IOException {
        String manual = Files.readString(BuildPaths.home().resolve("docs").resolve(page));
        int start = manual.indexOf("\n## " + heading);
        return Pattern.compile("(?s)```\\w+\n(.*?)```")
                .matcher(manual.substring(start, manual.indexOf("\n## ", start + 1)))
                .results()
                .map(block ->
                        block.group(1).replaceAll("/(etc|opt)/", Matcher.quoteReplacement(root.toString()) + "$0"))
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    NetworkNamespace addHost(String name, String ip) throws InterruptedException {
        String gateway = ip.replaceFirst("\\d+$", "254");
        NetworkNamespace host = router.addNeighbour(name, gateway, ip);
        router.run("ip route add " + ip + "/32 dev " + name);
        host.run("ip route add default via " + gateway);
        return host;
    }

    /** Drops all packets between these hosts and the others. */
    void isolate(String... names) throws InterruptedException {
        router.nft("""
                add table cut; add chain cut c { type filter hook forward priority 0; }
                add rule cut c iifname { %1$s } oifname != { %1$s } drop
                add rule cut c iifname != { %1$s } oifname { %1$s } drop""".formatted(String.join(", ", names)));
    }

    /** Drops all packets between two hosts, until {@link #endIsolation}. */
    void cutLink(String first, String second) throws InterruptedException {
        router.nft("""
                add table cut; add chain cut c { type filter hook forward priority 0; }
                add rule cut c iifname { %1$s } oifname { %1$s } drop""".formatted(first + ", " + second));
    }

    void endIsolation() throws InterruptedException {
        router.nft("delete table cut");
    }

    /** Returns the host of the first server, from which operators may make changes. */
    NetworkNamespace operatorHost() {
        return hosts.get(0);
    }

    /** Adds lines to a properties file, or replaces the lines with the same keys. */
    void set(String file, String lines) throws IOException {
        Path path = root.resolve(file);
        Properties all = new Properties();
        all.load(new StringReader((Files.exists(path) ? Files.readString(path) : "") + lines));
        ApachePeers.writeProperties(path, all);
    }

    /** Takes the options from a drop-in file of systemd, which needs the quotes. */
    void editService(String dropIn) {
        serviceOptions = Pattern.compile("\\[Service]\nEnvironment=\"JAVA_OPT_EXT=(.*)\"\n")
                .matcher(dropIn)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    void setShellProfile(String script) {
        shellProfile = script;
    }

    /** Runs commands of the manual. The namespace has no other user than root. */
    void runAsRoot(String script) throws InterruptedException {
        operatorHost().run(script.replace("sudo ", "").replaceAll("(-[og]) namesrv", "$1 0"));
    }

    /** Starts or restarts one server after the other. {@code brokers} must register at each before the next one stops. */
    void restart(String... brokers) throws IOException, InterruptedException {
        for (int index = 0; index < hosts.size(); index++) {
            stop(index);
            start(index);
            awaitAlive(hosts.get(index), brokers);
        }
    }

    void stop(int index) throws InterruptedException {
        NamesrvProcess previous = running.remove(index);
        if (previous != null) {
            previous.stopCleanly();
        }
    }

    void start(int index) throws IOException, InterruptedException {
        running.put(index, startOn(hosts.get(index), diskOf(index).resolve("var/lib/namesrv")));
    }

    /** Starts a server with the production file on any host. */
    NamesrvProcess startOn(NetworkNamespace host, Path home) throws IOException, InterruptedException {
        String options = "-Drocketmq.home.dir=" + root.resolve("opt/namesrv") + " " + serviceOptions;
        return processes.add(NamesrvProcess.startOn(host, home, root.resolve(SETTINGS), options));
    }

    /** Returns the directory that stands in for the root of the files that only this server has. */
    Path diskOf(int index) {
        return root.resolve("ns" + (index + 1));
    }

    NetworkNamespace host(int index) {
        return hosts.get(index);
    }

    /** Creates {@link Clusters#TOPIC} on all real masters. The loss of a group with only system topics is no outage. */
    void createTopic() throws Exception {
        assertThat(ApachePeers.of(Clusters.NEWEST, root, ADDRESSES)
                        .on(operatorHost())
                        .mqadmin("updateTopic", "-c", Clusters.CLUSTER, "-t", Clusters.TOPIC))
                .contains("success");
    }

    void awaitAlive(String... brokers) {
        hosts.forEach(host -> awaitAlive(host, brokers));
    }

    private static void awaitAlive(NetworkNamespace host, String... brokers) {
        await().pollInterval(Duration.ofSeconds(1))
                .atMost(Clusters.REGISTRATION_LIMIT)
                .until(() -> items(host, "brokers").stream()
                        .filter(broker -> broker.getString("state").equals("ALIVE"))
                        .map(broker -> broker.get("name") + "/" + broker.get("id"))
                        .toList()
                        .containsAll(List.of(brokers)));
    }

    /** Returns the items of a list of the HTTP API, from all servers. */
    List<JSONObject> items(String path) throws InterruptedException {
        List<JSONObject> all = new ArrayList<>();
        for (NetworkNamespace host : hosts) {
            all.addAll(items(host, path));
        }
        return all;
    }

    static List<JSONObject> items(NetworkNamespace host, String path) throws InterruptedException {
        return JSON.parseObject(host.run("curl -sSf 'http://127.0.0.1:19876/api/v1/" + path + "'"))
                .getList("items", JSONObject.class);
    }

    /** Runs {@code mqnamesrv} on the first server. The command must succeed. */
    String command(String arguments) throws InterruptedException {
        return command(operatorHost(), arguments);
    }

    String commandOnAll(String arguments) throws InterruptedException {
        StringBuilder output = new StringBuilder();
        for (NetworkNamespace host : hosts) {
            output.append(command(host, arguments));
        }
        return output.toString();
    }

    String command(NetworkNamespace host, String arguments) throws InterruptedException {
        return host.run(shellProfile
                + "JAVA_HOME='%s' ROCKETMQ_HOME='%s' '%s' %s"
                        .formatted(
                                BuildPaths.jdk(),
                                root.resolve("opt/namesrv"),
                                BuildPaths.home().resolve("bin/mqnamesrv"),
                                arguments));
    }
}
