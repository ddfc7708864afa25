package io.namesrv.system.field;

import static io.namesrv.system.field.ManualCommands.blocks;
import static io.namesrv.system.field.ManualCommands.inlineCommand;
import static io.namesrv.system.field.ManualCommands.section;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands of {@code docs/migrate*.md} and {@code docs/upgrade.md}, section by section, for Apache's name server
 * 5.5.1 that was started by hand. The list contains a second Apache name server. The test only replaces the values of the
 * variables in the document. The deployment tests cover systemd, supervisord and containers.
 */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class MigrateDocFieldTest {
    private static final Duration SECTION_LIMIT = Duration.ofMinutes(5);
    private static final String START_SCRIPT = "2. Create a start script";
    private static final String SETTINGS = "3. Check the settings";

    /** A variable whose value the reader must adapt. Only these variables have a comment. */
    private static final Pattern VARIABLE = Pattern.compile("^(\\w+)=.* # .*$", Pattern.MULTILINE);

    /**
     * Replaces the programs that affect the whole machine. {@code pgrep} finds only the processes of this test, and
     * {@code systemctl enable} runs the command of the unit.
     */
    private static final String STAND_INS = """
            sudo() { [ "$1" != -u ] || shift 2; "$@"; }
            pgrep() { [ "$1" != -n ] || shift; command pgrep -a "$@" | grep -F "$FILE" | grep -o '^[0-9]*'; }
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

    @BeforeEach
    void create_the_home() throws Exception {
        Map<String, String> settings =
                new HashMap<>(Controllers.settings(List.of(controllerPort), 0, directory.resolve("controller")));
        settings.put("enableControllerInNamesrv", "false");
        settings.put("adminPort", Integer.toString(FreePorts.forServer()));
        home = NamesrvHome.create(directory, settings);
        // The shell of this test exits at the first error, which includes the listing of a missing file.
        Files.writeString(
                Files.createDirectory(home.path().resolve("namesrv")).resolve("kvConfig.json"), "{\"configTable\":{}}");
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
                Files.createSymbolicLink(directory.resolve("ours"), Distribution.root())
                        .toString(),
                "JDK",
                BuildPaths.jdk().toString(),
                "SERVER",
                home.address(),
                "UNIT",
                "session-1.scope",
                "DIR",
                BuildPaths.home().toString(),
                "FILE",
                home.settings().toString(),
                "LIST",
                list,
                "JVM_OPTIONS",
                "-Downer=operator",
                "CONTROLLER",
                "127.0.0.1:" + controllerPort));

        String variables = VARIABLE.matcher(blocks("migrate.md", START_SCRIPT).get(0))
                .replaceAll(variable -> Matcher.quoteReplacement(assignment(variable.group(1))));
        Files.writeString(
                home.path().resolve("namesrv.env"),
                variables + (tls ? inlineCommand("migrate.md", "With TLS", "TLS=") + "\n" : ""));

        ApachePeers clients = ApachePeers.of(Clusters.NEWEST, directory, list)
                .withJvmOptions(tlsOptions)
                .withJvmOptions("-Dtls.enable=" + tls);
        run("cd \"$THEIRS/bin\"; nohup sh mqnamesrv -c \"$FILE\" >/dev/null 2>&1 &");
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

        assertThat(run(preparation())).containsPattern("(?m)^namesrv \\d+\\.\\d+");
        assertThat(run(checks()))
                .contains("warning: listenPort: cannot listen on", "ok: no errors", "equal: ")
                .containsPattern("(?m)^[1-9]\\d*$(?s:.*)^[1-9]\\d*$");
        assertThat(run(replacement()))
                .contains("\nready\n", "equal: ", "brokers      1 (ALIVE 1)")
                .doesNotContain("cannot reach");

        run(section("upgrade.md", "With your own unit or script"));
        run(inlineCommand("upgrade.md", "With your own unit or script", "mqshutdown"));
        assertThat(run(section("migrate.md", "5. Verify"))).contains("equal: ", "brokers      1 (ALIVE 1)");
        assertThat(serverCommandLines())
                .singleElement()
                .asString()
                .contains("script=" + BuildPaths.home().toRealPath() + "/bin/mqnamesrv", " -Downer=operator ");

        assertThat(run(wayBack())).contains("equal: ");
        assertThat(serverCommandLines()).singleElement().asString().doesNotContain("io.namesrv.server");
    }

    @Test
    void order_configuration_at_a_relative_path_survives_a_start_in_another_directory() throws Exception {
        home.changeSetting("kvConfigPath", "../conf/kvConfig.json");
        saveOrderConfigurationWithoutPeers();

        run(preparation());
        run(switchByHand());

        assertOrderConfiguration(home.port());
    }

    @Test
    void variable_in_the_path_of_the_order_configuration_fails_the_check_until_the_file_is_copied() throws Exception {
        home.changeSetting("kvConfigPath", "${user.home}/namesrv/kvConfig.json");
        saveOrderConfigurationWithoutPeers();

        assertThat(run(preparation().stripTrailing() + " || cp \"$KV\" copy.json"))
                .contains("/bin/${user.home}/namesrv/kvConfig.json\n");
        assertThat(home.path().resolve("copy.json")).exists();
        home.changeSetting("kvConfigPath", home.path().resolve("copy.json").toString());
        assertThat(run(section("migrate.md", "If the key/value file is not listed")))
                .contains("/copy.json\n");
        run(switchByHand());

        assertOrderConfiguration(home.port());
    }

    /** Removes the second server from the list, because namesrv could otherwise get data from there. */
    private void saveOrderConfigurationWithoutPeers() throws Exception {
        startCluster();
        Files.writeString(home.path().resolve("namesrv.env"), "LIST=$SERVER\n", StandardOpenOption.APPEND);
        saveOrderConfiguration(home.address());
    }

    private void saveOrderConfiguration(String address) throws Exception {
        ApachePeers.of(Clusters.NEWEST, directory, address)
                .mqadmin("updateOrderConf", "-t", "orders", "-m", "put", "-v", "field-a:8");
    }

    private void assertOrderConfiguration(int port) throws Exception {
        assertThat(ApachePeers.of(Clusters.NEWEST, directory, "127.0.0.1:" + port)
                        .mqadmin("updateOrderConf", "-t", "orders", "-m", "get"))
                .contains("field-a:8");
    }

    @Test
    void broker_is_drained_at_apaches_servers_before_the_replacement() throws Exception {
        Clusters.createTopic(startCluster(), broker);
        run(startScript());
        values.put("GROUP", "field-a");
        String drain =
                blocks("migrate.md", "With one unit for name server and broker").get(1);
        NamesrvAddress server = new NamesrvAddress(home.port(), false);

        run(drain);
        assertThat(RawQuery.route(Clusters.TOPIC).send(server).body()).contains("\"perm\":4");

        run(drain.replace("--wait", "--undo"));
        assertThat(RawQuery.route(Clusters.TOPIC).send(server).body()).contains("\"perm\":6");
    }

    @Test
    void production_file_keeps_the_settings_of_apaches_file_but_not_its_paths() throws Exception {
        startCluster();
        run(preparation());
        run(switchByHand());
        home.changeSetting("orderMessageEnable", "true");
        home.changeSetting("kvConfigPath", "/home/rocketmq/kvConfig.json");
        String install = Files.readString(BuildPaths.home().resolve("docs/install.md"));
        Path production = Files.createDirectory(home.path().resolve("production"));
        Files.writeString(production.resolve("namesrv.properties"), install.split("```(properties)?", -1)[1]);

        run("cd production\n"
                + blocks("migrate-production.md", "1. Install the service").get(0));
        run(inlineCommand("migrate-production.md", "2. Stop the previous server", "mqshutdown"));

        assertThat(serverCommandLines()).isEmpty();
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
        run(startScript());
        String file = directory.resolve("never-saved/kvConfig.json").toString();
        home.changeSetting("kvConfigPath", file);
        NamesrvProcess service = processes.add(NamesrvProcess.start(
                Files.createDirectory(directory.resolve("service")),
                FreePorts.forServer(),
                Map.of(
                        "kvConfigPath",
                        directory.resolve("service/kvConfig.json").toString())));
        saveOrderConfiguration(service.address());
        Files.createFile(home.path().resolve("namesrv.service"));

        run(blocks("migrate-production.md", "Go back")
                .get(0)
                .replace(
                        "/var/lib/namesrv/namesrv", directory.resolve("service").toString()));

        NamesrvProcess apache = processes.add(NamesrvProcess.startApache(
                Clusters.NEWEST, directory.resolve("back"), FreePorts.forServer(), Map.of("kvConfigPath", file)));
        assertOrderConfiguration(apache.endpoint().port());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void name_server_with_a_controller_is_replaced(boolean systemd) throws Exception {
        home.changeSetting("enableControllerInNamesrv", "true");
        startCluster();

        String page = "migrate-controller.md";
        run(startScript() + section(page, "1. Give the controller its own file") + section("migrate.md", SETTINGS));
        String start = section(page, "3. Switch both");
        if (!systemd) {
            String byHand = inlineCommand(page, "3. Switch both", "nohup");
            start = start.replaceFirst("sudo systemctl .*", Matcher.quoteReplacement(byHand));
        }

        assertThat(run(section(page, "2. Install its unit")))
                .contains("\nUser=" + System.getProperty("user.name") + "\n");
        run(section("migrate.md", "By hand or from a script"));
        assertThat(run(start)).contains("#ControllerLeaderId\tn0");
        assertThat(run(section("migrate.md", "5. Verify"))).contains("equal: ");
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
            assertThat(runWithTls(preparation(), traffic)).contains("\n-Dtls.server.mode=enforcing\n");
            assertThat(runWithTls(checks(), traffic))
                    .contains("equal: ")
                    .doesNotContain("Exception")
                    .containsPattern("(?m)^[1-9]\\d*$(?s:.*)^[1-9]\\d*$");
            assertThat(runWithTls(replacement(), traffic))
                    .contains("equal: ", "brokers      1 (ALIVE 1)")
                    .doesNotContain("cannot be queried");
            try (Traffic fresh = Traffic.start(clients, "fresh", home.address())) {
                fresh.finishWithoutLateMessages();
            }
            assertThat(runWithTls(wayBack(), traffic)).contains("equal: ");
            traffic.finishWithoutLateMessages();
        }
    }

    /** Runs commands, and asserts that messages still flow and that the server rejects a client without TLS. */
    private String runWithTls(String commands, Traffic traffic) throws Exception {
        String output = run(commands);
        traffic.awaitFlow();
        assertThat(RawQuery.clusters()
                        .send(new NamesrvAddress(home.port(), true))
                        .code())
                .isZero();
        assertThatIOException()
                .as(commands)
                .isThrownBy(() -> RawQuery.clusters().send(new NamesrvAddress(home.port(), false)));
        return output;
    }

    private List<String> serverCommandLines() throws Exception {
        return run("pgrep -f 'namesrv[.]NamesrvStartup' | xargs -r ps -ww -o args= -p")
                .lines()
                .filter(line -> line.contains("NamesrvStartup -c "))
                .toList();
    }

    private static String startScript() throws IOException {
        List<String> blocks = blocks("migrate.md", START_SCRIPT);
        return blocks.get(1) + blocks.get(2);
    }

    private static String preparation() throws IOException {
        return startScript() + blocks("migrate.md", SETTINGS).get(0);
    }

    private String checks() throws IOException {
        return blocks("migrate.md", SETTINGS).get(1).replace(":9876", ":" + home.port());
    }

    /** Returns the commands up to the readiness of the new server, without the wait for its brokers. */
    private static String switchByHand() throws IOException {
        return section("migrate.md", "By hand or from a script")
                + blocks("migrate.md", "5. Verify").get(0);
    }

    private static String replacement() throws IOException {
        return switchByHand() + blocks("migrate.md", "5. Verify").get(1);
    }

    private static String wayBack() throws IOException {
        List<String> restore = blocks("migrate.md", "Restore the old command");
        List<String> checks = restore.get(2).lines().toList();
        return section("migrate.md", "Review your settings")
                + restore.get(1)
                + "until %s | grep -q field-a; do sleep 1; done\n%s\n".formatted(checks.get(0), checks.get(1));
    }

    private String assignment(String variable) {
        assertThat(values).containsKey(variable);
        return variable + "='" + values.get(variable) + "'";
    }

    /**
     * Runs the commands in a new shell that has loaded the variables and exits at the first error, with units in its
     * directory. Returns their output.
     */
    private String run(String commands) throws Exception {
        String script = STAND_INS + assignment("DIR") + "\nTLS=\n. ./namesrv.env\n"
                + VARIABLE.matcher(commands.replace("/etc/systemd/system/", ""))
                        .replaceAll(variable -> Matcher.quoteReplacement(assignment(variable.group(1))));
        Path user = home.path();
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT_EXT", "-Xms64m -Xmx256m -Duser.home=" + user);
        List<String> command = List.of("sh", "-eux", "-c", script);
        try (ChildProcess shell = ChildProcess.start("section-" + ++sections, user, environment, command)) {
            int exitCode = shell.awaitExit(SECTION_LIMIT);
            assertThat(exitCode).as(shell.output()).isZero();
            return shell.output();
        }
    }
}
