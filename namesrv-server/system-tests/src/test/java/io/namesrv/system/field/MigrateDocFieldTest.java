package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.ApacheScripts;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.Controllers;
import io.namesrv.system.peers.NamesrvHome;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.Processes;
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
    private static final NamesrvUnderTest APACHES = new NamesrvUnderTest(Clusters.NEWEST);

    /**
     * Replaces the programs that affect the whole machine. {@code pgrep} finds only the processes of this test, and
     * {@code systemctl enable} runs the command of the unit.
     */
    private static final String STAND_INS = """
            sudo() { [ "$1" != -u ] || shift 2; "$@"; }
            pgrep() { command pgrep -a "$@" | grep -oF "$FILE"; }
            systemctl() { [ "$1" != enable ] || eval "$(sed -n 's/^ExecStart=//p' "$3.service") &"; }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Processes processes = new Processes();
    private final Map<String, String> values = new HashMap<>();
    private final int controllerPort = FreePorts.forServer();
    private NamesrvHome home;
    private int sections;

    @BeforeEach
    void start_a_broker_and_the_second_name_server() throws Exception {
        Map<String, String> settings =
                new HashMap<>(Controllers.settings(List.of(controllerPort), 0, directory.resolve("controller")));
        settings.put("enableControllerInNamesrv", "false");
        settings.put("adminPort", Integer.toString(FreePorts.forServer()));
        home = NamesrvHome.create(directory, settings);
        NamesrvProcess other = processes.add(APACHES.start(directory.resolve("other"), Map.of()));
        String list = home.address() + ";" + other.address();
        Path theirs = directory.resolve("theirs");
        ApacheScripts.write(theirs, ApachePeers.allPrograms(Clusters.NEWEST, directory, ""), "namesrv");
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
                "CONTROLLER",
                "127.0.0.1:" + controllerPort));
        BrokerSetup broker = Clusters.master("field-a").with("registerNameServerPeriod", "10000");
        processes.add(ApachePeers.of(Clusters.NEWEST, directory, list).startBroker(broker));
        Clusters.awaitRegistered(other, broker);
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
        startApache();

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
        startApache();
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
    void name_server_with_a_controller_is_replaced() throws Exception {
        home.changeSetting("enableControllerInNamesrv", "true");
        startApache();

        assertThat(run(section("migrate.md", "With a controller"))).contains("equal: ", "#ControllerLeaderId\tn0");

        Path pidFile = directory.resolve("theirs/bin/controller.pid");
        String previousPid = Files.readString(pidFile);
        assertThat(run(section("migrate.md", "Start the controller at boot").replace("/etc/systemd/system/", "")))
                .contains("\nUser=" + values.get("ACCOUNT") + "\n", "#ControllerLeaderId\tn0");
        assertThat(pidFile).content().isNotEqualTo(previousPid);
    }

    private void startApache() throws Exception {
        run("nohup sh \"$THEIRS/bin/mqnamesrv\" -c \"$FILE\" >/dev/null 2>&1 &\n"
                + "\"$OURS/bin/mqnamesrv\" compare \"$LIST\" --watch 1 --timeout 60");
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
