package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.ApacheScripts;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.Controllers;
import io.namesrv.system.peers.KeyFiles;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.NamesrvHome;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.peers.Traffic;
import io.namesrv.system.support.Distribution;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the commands of {@code docs/migrate.md} and {@code docs/upgrade.md}, section by section, on a machine with Apache's name server 5.5.1. The
 * list contains a second Apache name server. The test only replaces the values of the variables in the document.
 */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class MigrateDocFieldTest {
    private static final Duration SECTION_LIMIT = Duration.ofMinutes(5);
    private static final Pattern VARIABLE = Pattern.compile("^(\\w+)=.*$", Pattern.MULTILINE);

    /**
     * Replaces the programs that affect the whole machine. {@code pgrep} finds only the processes of this test, and
     * {@code systemctl enable} runs the command of the unit.
     */
    private static final String STAND_INS = """
            sudo() { [ "$1" != -u ] || shift 2; "$@"; }
            pgrep() { command pgrep -a "$@" | grep -F "$FILE" | grep -o '^[0-9]*'; }
            systemctl() { [ "$1" != enable ] || eval "$(sed -n 's/^ExecStart=//p' "$3.service") &"; }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Processes processes = new Processes();
    private final Map<String, String> values = new HashMap<>();
    private final int controllerPort = FreePorts.forServer();
    private final BrokerSetup broker = Clusters.master("field-a").with("registerNameServerPeriod", "10000");
    private NamesrvHome home;
    private int sections;

    /** The exports of earlier sections, because each section runs in a new shell. */
    private String exports = "";

    @BeforeEach
    void create_the_home() throws Exception {
        Map<String, String> settings =
                new HashMap<>(Controllers.settings(List.of(controllerPort), 0, directory.resolve("controller")));
        settings.put("enableControllerInNamesrv", "false");
        settings.put("adminPort", Integer.toString(FreePorts.forServer()));
        home = NamesrvHome.create(directory, settings);
    }

    /** Starts a broker and two of Apache's servers, with the TLS options in the start script. Returns their clients. */
    private ApachePeers startCluster(String... tlsOptions) throws Exception {
        boolean tls = tlsOptions.length > 0;
        NamesrvProcess other = processes.add(NamesrvProcess.startApache(
                Clusters.NEWEST, directory.resolve("other"), FreePorts.forServer(), Map.of(), tlsOptions));
        String list = home.address() + ";" + other.address();
        Path theirs = directory.resolve("theirs");
        ApacheScripts.write(
                theirs, ApachePeers.allPrograms(Clusters.NEWEST, directory, "").withJvmOptions(tlsOptions), "namesrv");
        values.putAll(Map.of(
                "THEIRS",
                theirs.toString(),
                "OURS",
                Distribution.root().toString(),
                "ACCOUNT",
                System.getProperty("user.name"),
                "DIR",
                BuildPaths.home().toString(),
                "FILE",
                home.settings().toString(),
                "LIST",
                list,
                "TLS",
                tls ? "--tls" : "",
                "CONTROLLER",
                "127.0.0.1:" + controllerPort));

        ApachePeers clients = ApachePeers.of(Clusters.NEWEST, directory, list)
                .withJvmOptions(tlsOptions)
                .withJvmOptions("-Dtls.enable=" + tls);
        run("nohup sh \"$THEIRS/bin/mqnamesrv\" -c \"$FILE\" >/dev/null 2>&1 &");
        processes.add(clients.startBroker(broker));
        for (int port : List.of(home.port(), other.endpoint().port())) {
            await().atMost(SECTION_LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptions()
                    .until(() -> RawQuery.clusters()
                            .send(new NamesrvAddress(port, tls))
                            .body()
                            .contains(broker.address()));
        }
        return clients;
    }

    @AfterEach
    void stop_all_processes() throws Exception {
        try (processes) {
            run("""
                    sh "$THEIRS/bin/mqshutdown" namesrv || :
                    sh "$THEIRS/bin/mqshutdown" controller || :
                    "$OURS/bin/mqshutdown" namesrv || :
                    """);
        }
    }

    @Test
    void name_server_is_replaced_upgraded_and_restored() throws Exception {
        startCluster();
        run(section("migrate.md", "Copy the JVM options"));

        assertThat(run(section("migrate.md", "Before the migration")))
                .contains("warning: listenPort: cannot listen on", "equal: ");
        String port = home.address().substring(home.address().indexOf(':'));
        assertThat(run(section("migrate.md", "Check the capacity").replace(":9876", port)))
                .containsPattern("(?m)^[1-9]\\d*$(?s:.*)^[1-9]\\d*$");
        assertThat(run(section("migrate.md", "Replace a name server"))).contains("equal: ", "brokers      1 (ALIVE 1)");
        assertThat(run(section("upgrade.md", "Without systemd"))).contains("equal: ");
        assertThat(run(section("migrate.md", "Go back"))).contains("equal: ");
    }

    @Test
    void production_file_keeps_the_settings_of_apaches_file_but_not_its_paths() throws Exception {
        startCluster();
        run(section("migrate.md", "Before the migration"));
        run(section("migrate.md", "Replace a name server"));
        home.changeSetting("orderMessageEnable", "true");
        home.changeSetting("kvConfigPath", "/home/rocketmq/kvConfig.json");
        String install = Files.readString(BuildPaths.home().resolve("docs/install.md"));
        Path production = Files.createDirectory(home.path().resolve("production"));
        Files.writeString(production.resolve("namesrv.properties"), install.split("```(properties)?", -1)[1]);

        run("cd production\n" + section("migrate.md", "Move to the production setup"));

        assertThat(run("\"$OURS/bin/mqnamesrv\" -p -c production/namesrv.properties")
                        .lines())
                .contains(
                        "orderMessageEnable=true",
                        "repairFromPeers=true",
                        "comparePeers=ns1:9876;ns2:9876;ns3:9876",
                        "configStorePath=/var/lib/namesrv/changed.properties",
                        "kvConfigPath=" + home.path().resolve("namesrv/kvConfig.json"));
    }

    @Test
    void apaches_server_gets_the_order_configurations_of_the_production_setup() throws Exception {
        startCluster();
        NamesrvProcess service = processes.add(NamesrvProcess.start(
                Files.createDirectory(directory.resolve("service")),
                FreePorts.forServer(),
                Map.of(
                        "kvConfigPath",
                        directory.resolve("service/kvConfig.json").toString())));
        ApachePeers.of(Clusters.NEWEST, directory, service.address())
                .mqadmin("updateOrderConf", "-t", "orders", "-m", "put", "-v", "field-a:8");
        values.put("KV", directory.resolve("kvConfig.json").toString());

        run(section("migrate.md", "From the production setup")
                .replace(
                        "/var/lib/namesrv/namesrv", directory.resolve("service").toString()));

        NamesrvProcess apache = processes.add(NamesrvProcess.startApache(
                Clusters.NEWEST,
                directory.resolve("back"),
                FreePorts.forServer(),
                Map.of("kvConfigPath", values.get("KV"))));
        assertThat(ApachePeers.of(Clusters.NEWEST, directory, apache.address())
                        .mqadmin("updateOrderConf", "-t", "orders", "-m", "get"))
                .contains("field-a:8");
    }

    @Test
    void name_server_with_a_controller_is_replaced() throws Exception {
        home.changeSetting("enableControllerInNamesrv", "true");
        startCluster();

        assertThat(run(section("migrate.md", "With a controller"))).contains("equal: ", "#ControllerLeaderId\tn0");

        Path pidFile = directory.resolve("theirs/bin/controller.pid");
        String previousPid = Files.readString(pidFile);
        assertThat(run(section("migrate.md", "Start the controller at boot").replace("/etc/systemd/system/", "")))
                .contains("\nUser=" + values.get("ACCOUNT") + "\n", "#ControllerLeaderId\tn0");
        assertThat(pidFile).content().isNotEqualTo(previousPid);
    }

    @Test
    void tls_in_apaches_start_script_stays_enforced_at_every_step() throws Exception {
        KeyFiles keys = KeyFiles.create(directory, "server");
        keys.writeKey(directory.resolve("server.key"));
        keys.writeCertificate(directory.resolve("server.pem"));
        Path file = Files.writeString(directory.resolve("tls.properties"), """
                tls.test.mode.enable=false
                tls.server.keyPath=%1$s/server.key
                tls.server.certPath=%1$s/server.pem
                tls.client.authServer=true
                tls.client.trustCertPath=%1$s/server.pem
                """.formatted(directory));
        ApachePeers clients = startCluster("-Dtls.config.file=" + file, "-Dtls.server.mode=enforcing");
        Clusters.createTopic(clients, broker);

        try (Traffic traffic = Traffic.start(clients, "traffic")) {
            assertThat(runWithTls("Copy the JVM options", traffic)).contains("\n-Dtls.server.mode=enforcing\n");
            assertThat(runWithTls("Before the migration", traffic)).contains("equal: ");
            assertThat(runWithTls("Check the capacity", traffic)).doesNotContain("Exception");
            assertThat(runWithTls("Replace a name server", traffic))
                    .contains("equal: ", "brokers      1 (ALIVE 1)")
                    .doesNotContain("cannot be queried");
            try (Traffic fresh = Traffic.start(clients, "fresh", home.address())) {
                assertThat(fresh.finish().lost()).isZero();
            }
            assertThat(runWithTls("Go back", traffic)).contains("equal: ");
            assertThat(traffic.finish().lost()).isZero();
        }
    }

    /** Runs a section, and asserts that messages still flow and that the server rejects a client without TLS. */
    private String runWithTls(String heading, Traffic traffic) throws Exception {
        String output = run(section("migrate.md", heading));
        traffic.awaitFlow();
        assertThat(RawQuery.clusters()
                        .send(new NamesrvAddress(home.port(), true))
                        .code())
                .isZero();
        assertThatIOException()
                .as(heading)
                .isThrownBy(() -> RawQuery.clusters().send(new NamesrvAddress(home.port(), false)));
        return output;
    }

    /** Returns the commands of a section, which are its indented lines. */
    private static String section(String page, String heading) throws IOException {
        String document = Files.readString(BuildPaths.home().resolve("docs/" + page), StandardCharsets.UTF_8);
        Matcher section =
                Pattern.compile("(?ms)^##+ " + heading + "$(.*?)(?=^##+ |\\z)").matcher(document);
        assertThat(section.find()).as(heading).isTrue();
        List<String> commands = section.group(1)
                .lines()
                .filter(line -> line.startsWith("    "))
                .map(String::strip)
                .toList();
        assertThat(commands).as(heading).isNotEmpty();
        return String.join("\n", commands);
    }

    /** Runs the commands in a shell that exits at the first error. Returns their output. */
    private String run(String commands) throws Exception {
        StringBuilder script = new StringBuilder(STAND_INS);
        values.forEach(
                (name, value) -> script.append(name).append("='").append(value).append("'\n"));
        script.append(exports);
        commands.lines().filter(line -> line.startsWith("export ")).forEach(line -> exports += line + "\n");
        script.append(VARIABLE.matcher(commands).replaceAll(variable -> {
            assertThat(values).containsKey(variable.group(1));
            return "";
        }));
        Path user = home.path();
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT_EXT", "-Xms64m -Xmx256m -Duser.home=" + user);
        List<String> command = List.of("sh", "-eux", "-c", script.toString());
        try (ChildProcess shell = ChildProcess.start("section-" + ++sections, user, environment, command)) {
            int exitCode = shell.awaitExit(SECTION_LIMIT);
            assertThat(exitCode).as(shell.output()).isZero();
            return shell.output();
        }
    }
}
