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
import java.nio.charset.StandardCharsets;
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
import org.junit.jupiter.params.provider.CsvSource;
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

    /** The commands with which the manuals of 1.5.4 and 1.5.5 have completed the variables and created the start script. */
    private static final String START_SCRIPT_OF_1_5_5 = """
            PID=$(pgrep -n -u "$(id -un)" -f 'namesrv[.]NamesrvStartup')
            grep -q '^NS=' namesrv.env || cat >> namesrv.env <<END
            # Copied from the process ${PID:?}:
            ACCOUNT=$(id -un)
            NS=$PWD/namesrv.sh
            export JAVA_OPT="$(ps -ww -o args= -p "$PID" | tr ' ' '\\n' |
                grep -E '^-D(tls|user.home|com.rocketmq|rocketmq.serialize)' | xargs) \\${TLS:+-Dtls.enable=true}"
            END
            cat > namesrv.sh <<END
            #!/bin/sh
            . "$PWD/namesrv.env"
            unset ROCKETMQ_HOME
            export JAVA_HOME="\\$JDK" JAVA_OPT_EXT="\\$JVM_OPTIONS"
            exec "\\$OURS/bin/mqnamesrv" "\\$@" -c "\\$FILE"
            END
            chmod +x namesrv.sh
            """;

    /** A variable whose value the reader must adapt. Only these variables have a comment. */
    private static final Pattern VARIABLE = Pattern.compile("(?:^|(?<=^export ))(\\w+)=.* # .*$", Pattern.MULTILINE);

    /**
     * Replaces the programs that affect the whole machine. {@code pgrep} finds only the processes of this test, and
     * {@code systemctl enable} runs the command of the unit.
     */
    private static final String STAND_INS = """
            sudo() { [ "$1" != -u ] || shift 2; "$@"; }
            pgrep() {
                [ "$1" != -n ] || shift
                command pgrep -a "$@" | grep -F "$CONFIGURATION" | if [ "$1" = -af ]; then cat; else grep -o '^[0-9]*'; fi
            }
            systemctl() { [ "$1" != enable ] || eval "$(sed -n 's/^ExecStart=//p' "$3.service") &"; }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Processes processes = new Processes();
    private final Map<String, String> values = new HashMap<>();
    private final int controllerPort = FreePorts.forServer();
    private final BrokerSetup broker = Clusters.master("field-a").with("registerNameServerPeriod", "10000");
    private String shell = "dash";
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
        awaitSingleServer();
    }

    private void awaitSingleServer() {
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
        values.put("NS", home.path().resolve("namesrv.sh").toString());
        values.put("ACCOUNT", System.getProperty("user.name"));
        values.put("JAVA_OPT", "-Duser.home=" + home.path());
        values.put("TLS", "");
        if (tlsOptions.length > 0) {
            values.put("TLS", inlineCommand("migrate.md", "With TLS", "TLS=").substring("TLS=".length()));
            addOption(inlineCommand("migrate.md", "With TLS", "-Dtls.enable"));
        }
        saveVariables();
    }

    private void addOption(String option) {
        values.put("JAVA_OPT", values.get("JAVA_OPT") + " " + option);
    }

    private void saveVariables() throws IOException {
        Files.writeString(
                variablesFile(), withValues(blocks("migrate.md", START_SCRIPT).get(1)));
    }

    private Path variablesFile() {
        return home.path().resolve("namesrv.env");
    }

    /**
     * Follows step 2 and the first half of step 3, and applies the repairs that the check prints. Returns the output of step 2
     * and of the first check.
     */
    private String prepare() throws Exception {
        String output = run(startScript());
        String peers =
                inlineCommand("migrate.md", SETTINGS, "comparePeers=").replaceFirst("=.*", "=" + values.get("LIST"));
        Files.writeString(home.settings(), peers + "\n", StandardOpenOption.APPEND);
        output += run(check() + " || [ $? = 65 ]");
        for (String line :
                output.lines().filter(text -> text.startsWith("error: ")).toList()) {
            String repair = line.substring(line.lastIndexOf(' ') + 1);
            if (repair.startsWith("-D")) {
                addOption(repair);
            } else {
                Files.writeString(home.settings(), repair + "\n", StandardOpenOption.APPEND);
            }
        }
        saveVariables();
        assertThat(run(check())).containsPattern("\nok(: no errors)?\n$");
        return output;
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
    @CsvSource({"bash, true", "dash, false"})
    void name_server_is_replaced_upgraded_and_restored(String readersShell, boolean hasKeyValueFile) throws Exception {
        shell = readersShell;
        ApachePeers clients = startCluster();
        if (hasKeyValueFile) {
            saveOrderConfiguration(clients.namesrvAddresses());
        }

        assertThat(prepare())
                .contains(" -c " + home.settings() + "\n")
                .doesNotContain("No such file", "error: kvConfigPath");
        assertThat(run(checks())).contains("equal: ").containsPattern("(?m)^[1-9]\\d*$(?s:.*)^[1-9]\\d*$");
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

    @ParameterizedTest
    @CsvSource({"bash, ../conf/kvConfig.json", "dash, D:\\data\\kvConfig.json"})
    void order_configuration_at_a_relative_path_survives_a_start_in_another_directory(String readersShell, String path)
            throws Exception {
        shell = readersShell;
        home.changeSetting("kvConfigPath", path);
        saveOrderConfigurationWithoutPeers();

        assertThat(prepare()).contains("error: kvConfigPath: ");
        run(switchByHand());

        assertOrderConfiguration(home.port());
    }

    @Test
    void order_configuration_that_namesrv_has_saved_at_a_relative_path_survives_the_way_back() throws Exception {
        home.changeSetting("kvConfigPath", "data/kvConfig.json");
        startSingleServer();
        prepare();
        run(switchByHand());
        saveOrderConfiguration(home.address());

        assertThat(run(inlineCommand("migrate.md", "Review your settings", "config kvConfigPath")))
                .contains("  data/kvConfig.json  ");
        home.changeSetting(
                "kvConfigPath",
                variablesFile().resolveSibling("data/kvConfig.json").toString());
        run(blocks("migrate.md", "Restore the old command").get(1).replace("nohup", "cd \"$THEIRS/bin\"; nohup"));
        awaitSingleServer();

        assertOrderConfiguration(home.port());
    }

    @Test
    void mistyped_file_fails_the_check_and_is_not_created() throws Exception {
        startSingleServer();
        Path mistyped = home.path().resolve("namesrv.propertys");
        values.put("FILE", mistyped.toString());
        saveVariables();

        assertThat(run(startScript() + "! " + check()))
                .endsWith("error: cannot read settings from " + mistyped + ": no such file\n");
        assertThat(mistyped).doesNotExist();
    }

    @Test
    void wrong_account_is_the_last_line_of_the_check() throws Exception {
        startSingleServer();
        prepare();
        String block = "set +x\n" + blocks("migrate.md", SETTINGS).get(0);
        assertThat(run(block)).containsPattern("\nok(: no errors)?\n$");

        values.put("ACCOUNT", "another");
        saveVariables();
        assertThat(run(block))
                .endsWith("\nerror: ACCOUNT is another, but you are " + System.getProperty("user.name")
                        + "; both must be the server's user\n");
    }

    @Test
    void relative_file_is_found_from_any_directory() throws Exception {
        startSingleServer();
        values.put("FILE", "../namesrv/namesrv.properties");
        prepare();

        assertThat(run("cd /\n" + check())).containsPattern("\nok(: no errors)?\n$");
    }

    @Test
    void commands_leave_a_file_in_utf_16_unchanged() throws Exception {
        home.changeSetting("kvConfigPath", "../conf/kvConfig.json");
        saveOrderConfigurationWithoutPeers();
        byte[] content = Files.readString(home.settings()).getBytes(StandardCharsets.UTF_16);
        Files.write(home.settings(), content);

        assertThat(run(startScript() + "! " + check())).contains("; set kvConfigPath=");
        assertThat(home.settings()).hasBinaryContent(content);
    }

    /** A file that is replaced would belong to the reader, and its links would keep the previous content. */
    @Test
    void file_is_edited_in_place_and_repeated_steps_keep_the_backups() throws Exception {
        home.changeSetting("enableControllerInNamesrv", "true");
        saveOrderConfigurationWithoutPeers();
        String original = Files.readString(home.settings());
        Path link = Files.createLink(directory.resolve("link.properties"), home.settings());
        Files.writeString(home.path().resolve("namesrv.sh"), "the reader's script");
        String steps = startScript() + section("migrate-controller.md", "1. Give the controller its own file");

        run(steps);
        run(steps);

        assertThat(Files.isSameFile(link, home.settings())).isTrue();
        assertThat(link).content().contains("enableControllerInNamesrv=false");
        assertThat(home.path().resolve("namesrv.properties.before-migration")).hasContent(original);
        assertThat(home.path().resolve("namesrv.sh.before-migration")).hasContent("the reader's script");
    }

    @Test
    void upgrade_keeps_the_edited_start_script_of_1_5_3() throws Exception {
        startSingleServer();
        Path script = home.path().resolve("namesrv.sh");
        run(START_SCRIPT_OF_1_5_3);
        String edited = Files.readString(script)
                .replace("JAVA_OPT_EXT=\"\"", "JAVA_OPT_EXT=-Downer=editor JAVA_HEAP_SIZE=200m");
        Files.writeString(script, edited);
        run(switchByHand());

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

    @Test
    void variables_and_start_script_of_1_5_5_work_for_an_upgrade_and_the_way_back() throws Exception {
        startCluster();
        String variables = Files.readString(variablesFile());
        Files.writeString(variablesFile(), variables.replaceAll("(?m)^(NS|ACCOUNT|export JAVA_OPT)=.*\n", ""));
        run(START_SCRIPT_OF_1_5_5);
        run(switchByHand());

        upgradeByHand();
        run(blocks("migrate.md", "5. Verify").get(0));
        assertThat(serverCommandLines())
                .singleElement()
                .asString()
                .contains("script=" + BuildPaths.home().toRealPath() + "/bin/mqnamesrv");

        assertThat(run(wayBack())).contains("equal: ");
        assertThat(serverCommandLines()).singleElement().asString().doesNotContain("io.namesrv.server");
    }

    @Test
    void upgrade_names_the_options_that_a_new_start_script_lacks() throws Exception {
        startSingleServer();
        prepare();
        run(switchByHand());
        values.put("JAVA_OPT", "-Duser.home=" + home.path());
        saveVariables();

        String check = blocks("upgrade.md", UPGRADE).get(1).strip() + " "
                + inlineCommand("upgrade.md", "If namesrv.env is missing", "--migration");
        assertThat(run("! " + check)).contains("JAVA_OPT: -Dtls.server.mode=disabled\n");
    }

    /** Upgrades and restarts the server, and asserts that the new version has checked the settings. */
    private void upgradeByHand() throws Exception {
        assertThat(run(section("upgrade.md", UPGRADE)))
                .containsSubsequence("ln -sfn " + values.get("DIR"), " check-config", "ok: no errors");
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
        prepare();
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
        run(startScript() + section(page, "1. Give the controller its own file"));
        prepare();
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
            assertThat(prepare())
                    .contains("JAVA_OPT: -Dtls.server.mode=enforcing\n", "JAVA_OPT: -Dtls.config.file=" + file + "\n");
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
        return blocks.get(0) + blocks.get(2);
    }

    /** Returns only the command {@code check-config}, so that its exit code and its last line are those of the script. */
    private static String check() throws IOException {
        return blocks("migrate.md", SETTINGS).get(0).lines().findFirst().orElseThrow();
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
        return section("migrate.md", "Review your settings")
                + "unset JAVA_OPT\n" // restores the environment of START_APACHE, whose script has the TLS options
                + restore.get(1)
                + restore.get(2).replaceFirst(".* clusterList .*", "until $0 | grep -q field-a; do sleep 1; done");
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
        String script = STAND_INS + assignment("DIR") + "\nCONFIGURATION='" + home.settings() + "'\n. ./namesrv.env\n"
                + withValues(commands.replace("/etc/systemd/system/", ""));
        Path user = home.path();
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT_EXT", "-Xms64m -Xmx256m -Duser.home=" + user);
        List<String> command = List.of(shell, "-eux", "-c", script);
        try (ChildProcess process = ChildProcess.start("section-" + ++sections, user, environment, command)) {
            int exitCode = process.awaitExit(SECTION_LIMIT);
            assertThat(exitCode).as(process.output()).isZero();
            return process.output();
        }
    }
}
