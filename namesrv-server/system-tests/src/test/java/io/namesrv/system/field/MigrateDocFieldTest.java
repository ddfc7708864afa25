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
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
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
    private static final String UPGRADE = "With your own unit or script";
    private static final String SAME_FILE = "\nok: both servers use ";
    private static final String NO_FILE = "\nok: the server has no key/value file\n";
    private static final String PROBLEM = "\nPROBLEM: the old server reports ";
    private static final String START_APACHE = "cd \"$THEIRS/bin\"; nohup sh mqnamesrv -c \"$FILE\" >/dev/null 2>&1 &";

    /** The commands with which the manual of 1.5.3 has created the start script. */
    private static final String START_SCRIPT_OF_1_5_3 = """
            cat > "$NS" <<END
            #!/bin/sh
            unset ROCKETMQ_HOME
            export JAVA_HOME="$JDK"
            export JAVA_OPT="$JAVA_OPT"
            export JAVA_OPT_EXT=""
            exec "$OURS/bin/mqnamesrv" "\\$@" -c "$FILE"
            END
            chmod +x "$NS"
            """;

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
    private final List<String> launcher = new ArrayList<>();
    private NamesrvHome home;
    private int sections;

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
        installBothServers(list, tlsOptions);

        ApachePeers clients = ApachePeers.of(Clusters.NEWEST, directory, list)
                .withJvmOptions(tlsOptions)
                .withJvmOptions("-Dtls.enable=" + tls);
        run(START_APACHE);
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

    /** Starts one of Apache's servers, without a broker and without a peer from which namesrv could get data. */
    private void startSingleServer() throws Exception {
        installBothServers(home.address());
        run("export LC_ALL=C.UTF-8; " + START_APACHE);
        await().atMost(SECTION_LIMIT)
                .ignoreExceptions()
                .until(() -> RawQuery.clusters()
                                .send(new NamesrvAddress(home.port(), false))
                                .code()
                        == 0);
    }

    /** Writes Apache's scripts, the link to namesrv, and the variables of the manual. */
    private void installBothServers(String list, String... tlsOptions) throws Exception {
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
        values.put("TLS", "");

        Files.writeString(
                home.path().resolve("namesrv.env"),
                withValues(blocks("migrate.md", START_SCRIPT).get(0))
                        + (tlsOptions.length > 0 ? inlineCommand("migrate.md", "With TLS", "TLS=") + "\n" : ""));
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void name_server_is_replaced_upgraded_and_restored(boolean hasKeyValueFile) throws Exception {
        ApachePeers clients = startCluster();
        if (hasKeyValueFile) {
            saveOrderConfiguration(clients.namesrvAddresses());
        }

        assertThat(run(preparation()))
                .containsPattern("(?m)^namesrv \\d+\\.\\d+")
                .contains("\n-c " + home.settings() + "\n", hasKeyValueFile ? SAME_FILE : NO_FILE)
                .doesNotContain("No such file");
        assertThat(run(checks()))
                .contains("warning: listenPort: cannot listen on", "ok: no errors", "equal: ")
                .containsPattern("(?m)^[1-9]\\d*$(?s:.*)^[1-9]\\d*$");
        assertThat(run(replacement()))
                .contains("\nready\n", "equal: ", "brokers      1 (ALIVE 1)")
                .doesNotContain("cannot reach");

        upgradeByHand();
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

        assertThat(run(preparation())).contains(SAME_FILE);
        run(switchByHand());

        assertOrderConfiguration(home.port());
    }

    @Test
    void variable_in_the_path_of_the_order_configuration_fails_the_check_until_the_file_is_copied() throws Exception {
        home.changeSetting("kvConfigPath", "${user.home}/namesrv/kvConfig.json");
        saveOrderConfigurationWithoutPeers();

        assertThat(run(preparation() + "cp \"$KV\" copy.json"))
                .contains(PROBLEM, "/bin/${user.home}/namesrv/kvConfig.json, and namesrv uses ");
        assertThat(home.path().resolve("copy.json")).exists();
        home.changeSetting("kvConfigPath", home.path().resolve("copy.json").toString());
        assertThat(run(section("migrate.md", "If the key/value check fails"))).contains("/copy.json\n");
        run(switchByHand());

        assertOrderConfiguration(home.port());
    }

    @Test
    void missing_file_at_a_relative_path_passes_the_check_unless_namesrv_would_load_another_file() throws Exception {
        home.changeSetting("kvConfigPath", "../conf/kvConfig.json");
        startSingleServer();

        assertThat(run(preparation())).endsWith(NO_FILE);

        Path outdated = Files.createFile(directory.resolve("outdated.json"));
        home.changeSetting("kvConfigPath", outdated.toString());
        assertThat(run(preparation())).contains(PROBLEM);
    }

    /** Depending on the locale, mqadmin prints question marks or other characters. */
    @Test
    void order_configuration_at_a_garbled_path_fails_the_check() throws Exception {
        Files.writeString(home.settings(), "kvConfigPath=../\\u914d\\u7f6e/kvConfig.json\n", StandardOpenOption.APPEND);
        saveOrderConfigurationWithoutPeers();

        for (String locale : List.of("C", "C.UTF-8")) {
            assertThat(run("export LC_ALL=" + locale + "\n" + preparation())).contains(PROBLEM);
        }
    }

    @Test
    void read_only_file_stays_unchanged_and_its_relative_path_fails_the_check() throws Exception {
        home.changeSetting("kvConfigPath", "../conf/kvConfig.json");
        String original = Files.readString(home.settings());
        Files.setPosixFilePermissions(home.settings(), PosixFilePermissions.fromString("r--r--r--"));
        if (Files.isWritable(home.settings())) {
            // Without this capability, the permissions also apply to root.
            launcher.addAll(List.of("setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"));
        }
        saveOrderConfigurationWithoutPeers();

        // A reader's shell continues after an error. In the server's directory, the relative path seems to be right.
        String output = run(startScript() + "set +e; cd \"$THEIRS/bin\"\n" + keyValueCheck() + "true");

        assertThat(home.settings()).hasContent(original);
        assertThat(output).contains("Permission denied", PROBLEM);
    }

    /** A file that is replaced would belong to the reader, and its links would keep the previous content. */
    @Test
    void file_is_edited_in_place_and_repeated_steps_keep_the_backups() throws Exception {
        home.changeSetting("enableControllerInNamesrv", "true");
        saveOrderConfigurationWithoutPeers();
        String original = Files.readString(home.settings());
        Path link = Files.createLink(directory.resolve("link.properties"), home.settings());
        Files.writeString(home.path().resolve("namesrv.sh"), "the reader's script");
        String steps = startScript()
                + section("migrate-controller.md", "1. Give the controller its own file")
                + keyValueCheck();

        run(steps);
        run(steps);

        assertThat(Files.isSameFile(link, home.settings())).isTrue();
        assertThat(link)
                .content()
                .contains("enableControllerInNamesrv=false")
                .containsOnlyOnce("kvConfigPath=")
                .containsOnlyOnce("comparePeers=");
        assertThat(home.path().resolve("namesrv.properties.before-migration")).hasContent(original);
        assertThat(home.path().resolve("namesrv.sh.before-migration")).hasContent("the reader's script");
    }

    @Test
    void upgrade_keeps_the_edited_start_script_of_1_5_3() throws Exception {
        startSingleServer();
        Path script = home.path().resolve("namesrv.sh");
        String options = "export JAVA_OPT='-Duser.home=" + home.path() + "'";
        values.put("NS", script.toString());
        values.put("ACCOUNT", System.getProperty("user.name"));
        String variables = String.join("\n", assignment("NS"), assignment("ACCOUNT"), options, "");
        run(variables + START_SCRIPT_OF_1_5_3);
        String edited = Files.readString(script)
                .replace("JAVA_OPT_EXT=\"\"", "JAVA_OPT_EXT=-Downer=editor JAVA_HEAP_SIZE=200m");
        Files.writeString(script, edited);
        run(variables + switchByHand());

        Files.writeString(
                home.path().resolve("namesrv.env"),
                withValues(section("upgrade.md", "If namesrv.env is missing")).replace("export JAVA_OPT=\"\"", options),
                StandardOpenOption.APPEND);
        upgradeByHand();
        run(blocks("migrate.md", "5. Verify").get(0));

        assertThat(script).hasContent(edited);
        assertThat(serverCommandLines())
                .singleElement()
                .asString()
                .contains(
                        "script=" + BuildPaths.home().toRealPath() + "/bin/mqnamesrv",
                        " -Downer=editor ",
                        " -Xmx200m ");
    }

    /** Upgrades and restarts the server, and asserts that the new version has checked the settings. */
    private void upgradeByHand() throws Exception {
        assertThat(run(section("upgrade.md", UPGRADE).replace("| sh -s", "| sh -xs")))
                .contains("exec " + values.get("DIR") + "/bin/mqnamesrv check-config", "ok: no errors");
        run(inlineCommand("upgrade.md", UPGRADE, "mqshutdown"));
    }

    private void saveOrderConfigurationWithoutPeers() throws Exception {
        startSingleServer();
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
        return startScript() + keyValueCheck();
    }

    private static String keyValueCheck() throws IOException {
        return blocks("migrate.md", SETTINGS).get(0);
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

    private String withValues(String commands) {
        return VARIABLE.matcher(commands)
                .replaceAll(variable -> Matcher.quoteReplacement(assignment(variable.group(1))));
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
        String script = STAND_INS + assignment("DIR") + "\n. ./namesrv.env\n"
                + withValues(commands.replace("/etc/systemd/system/", ""));
        Path user = home.path();
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT_EXT", "-Xms64m -Xmx256m -Duser.home=" + user);
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of("sh", "-eux", "-c", script));
        try (ChildProcess shell = ChildProcess.start("section-" + ++sections, user, environment, command)) {
            int exitCode = shell.awaitExit(SECTION_LIMIT);
            assertThat(exitCode).as(shell.output()).isZero();
            return shell.output();
        }
    }
}
