package io.namesrv.system.field;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.MutualTls;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvAddress;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RawQuery;
import io.namesrv.system.support.Distribution;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@code check-config --migration} beside Apache's name server, applies the repairs that it prints, and replaces the
 * server. Apache's server starts in {@code bin}, the check runs in {@code conf}, and namesrv starts in the home directory.
 */
@Tag("field")
@ParameterizedClass
@ValueSource(strings = {"4.9.7", Clusters.NEWEST})
final class MigrationCheckFieldTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Pattern STARTED = Pattern.compile("The Name Server boot success");
    private static final String ORDERS = "ORDER_TOPIC_CONFIG";

    @Parameter
    private String version = "";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Processes processes = new Processes();
    private final int port = FreePorts.forServer();
    private final List<String> options = new ArrayList<>();
    private final List<String> launcher = new ArrayList<>();
    private Callable<Socket> connector = new NamesrvAddress(port, false)::connect;
    private String oldLocale = "C.UTF-8";

    @SuppressWarnings("NullAway.Init") // each test starts it with its own settings
    private ChildProcess old;

    private Path home;
    private Path conf;
    private Path file;
    private Path oldDirectory;

    @BeforeEach
    void create_the_file() throws IOException {
        directory = directory.toRealPath();
        home = Files.createDirectory(directory.resolve("home"));
        conf = Files.createDirectory(directory.resolve("conf"));
        oldDirectory = Files.createDirectory(directory.resolve("bin"));
        file = conf.resolve("namesrv.properties");
        Files.writeString(file, "listenPort=" + port + "\nadminPort=0\n");
        options.add("-Duser.home=" + home);
    }

    @AfterEach
    void stop_all_processes() {
        processes.close();
    }

    private void startApache(String settings, String... jvmOptions) throws Exception {
        Files.writeString(file, settings + "\n", APPEND);
        ApachePeers programs = ApachePeers.allPrograms(version, directory, "").withJvmOptions(jvmOptions);
        List<String> command =
                programs.command(programs.createHome("home"), "-Xmx256m", "org.apache.rocketmq.namesrv.NamesrvStartup");
        command.remove("-Dtls.server.mode=disabled");
        command.addAll(List.of("-c", oldDirectory.relativize(file).toString()));
        old = processes.add(ChildProcess.start("apache", oldDirectory, Map.of("LC_ALL", oldLocale), command));
        old.awaitOutput(STARTED, LIMIT);
    }

    private RawQuery.Response send(RawQuery query) throws Exception {
        try (Socket socket = connector.call()) {
            return query.send(socket);
        }
    }

    private void saveOrderConfiguration() throws Exception {
        assertThat(send(RawQuery.of(PUT_KV_CONFIG, Map.of("namespace", ORDERS, "key", "orders", "value", "a:8")))
                        .code())
                .isZero();
    }

    private ChildProcess mqnamesrv(Path workingDirectory, String... arguments) {
        List<String> command = new ArrayList<>(launcher);
        command.add(Distribution.root().resolve("bin/mqnamesrv").toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("-c", file.toString()));
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "JAVA_HOME", BuildPaths.jdk().toString(),
                "JAVA_OPT", String.join(" ", options));
        return processes.add(ChildProcess.start("mqnamesrv", workingDirectory, environment, command));
    }

    private String check(int exitCode) throws Exception {
        ChildProcess check = mqnamesrv(conf, "check-config", "--migration");
        assertThat(check.awaitExit(LIMIT)).as(check.output()).isEqualTo(exitCode);
        return check.output();
    }

    private static List<String> find(String regex, String output) {
        return Pattern.compile(regex)
                .matcher(output)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Asserts that the check fails, and applies the settings and options that it prints. Returns its output. */
    private String repair() throws Exception {
        String output = check(65);
        for (String line : find("(?:;|, or) set (\\w+=.*)", output)) {
            Files.writeString(file, line + "\n", APPEND);
        }
        options.addAll(find(" JAVA_OPT: (.*)", output));
        return output;
    }

    private void assertThatNamesrvPassesAndServesTheOrderConfiguration() throws Exception {
        assertThat(check(0)).containsPattern("\nok(: no errors)?\n$");
        old.kill();
        mqnamesrv(home).awaitOutput(STARTED, LIMIT);
        assertThat(send(RawQuery.keyValue(ORDERS, "orders")).header()).contains("\"value\":\"a:8\"");
    }

    @Test
    void usual_server_passes_with_and_without_an_order_configuration_until_it_stops() throws Exception {
        startApache("orderMessageEnable=true\nserverWorkerThreads=4");
        assertThat(check(0)).matches("capacity .*\nok\n");
        saveOrderConfiguration();
        assertThat(check(0)).matches("capacity .*\nok\n");

        old.kill();
        assertThat(check(65)).startsWith("error: cannot compare with the old server: no server listens on ");
    }

    @ParameterizedTest
    @CsvSource({
        "../conf/kvConfig.json, C.UTF-8",
        "D:\\\\data\\\\kvConfig.json, C.UTF-8",
        "HOME/\u914d\u7f6e/kvConfig.json, C.UTF-8",
        "HOME/\\u914d\\u7f6e/kvConfig.json, C"
    })
    void path_that_namesrv_reads_differently_fails_until_the_printed_line_is_added(String path, String locale)
            throws Exception {
        oldLocale = locale;
        startApache("kvConfigPath=" + path.replace("HOME", home.toString()));
        saveOrderConfiguration();

        assertThat(repair()).contains("error: kvConfigPath: the old server's key/value settings are in " + directory);
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void variable_in_the_path_fails_until_the_printed_file_is_copied() throws Exception {
        startApache("kvConfigPath=${user.home}/namesrv/kvConfig.json");
        saveOrderConfiguration();

        String output = check(65);
        assertThat(output).contains("so copy its file, and set kvConfigPath to the full path of the copy");
        Path copy = Files.copy(Path.of(find(" are in (.*?), but ", output).get(0)), conf.resolve("copy.json"));
        Files.writeString(file, "kvConfigPath=" + copy, APPEND);
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void another_home_directory_fails_only_if_the_server_has_settings() throws Exception {
        startApache("", "-Duser.home=" + Files.createDirectory(directory.resolve("data")));
        assertThat(check(0)).matches("capacity .*\nok\n");
        saveOrderConfiguration();

        assertThat(repair()).contains("set kvConfigPath=" + directory + "/data/namesrv/kvConfig.json\n");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void wrong_file_fails_and_the_error_names_the_right_one() throws Exception {
        Path wrong = Files.copy(file, conf.resolve("wrong.properties"));
        startApache("orderMessageEnable=true");
        saveOrderConfiguration();
        file = wrong;

        file = Path.of(find("error: orderMessageEnable: .* use the old server's file (.*?), or ", check(65))
                .get(0));
        assertThat(file).isEqualTo(conf.resolve("namesrv.properties"));
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void relative_path_that_a_run_time_change_has_written_fails_until_the_printed_line_is_added() throws Exception {
        oldDirectory = directory;
        startApache("");
        saveOrderConfiguration();
        ApachePeers.of(version, directory, "127.0.0.1:" + port)
                .mqadmin("updateNamesrvConfig", "-k", "orderMessageEnable", "-v", "true");

        assertThat(repair()).contains("set configStorePath=" + file + "\n");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void settings_that_the_server_could_not_save_fail_until_it_saves_them() throws Exception {
        Path obstacle = Files.createFile(directory.resolve("data"));
        startApache("kvConfigPath=" + obstacle + "/kvConfig.json");
        saveOrderConfiguration();
        Files.delete(obstacle);

        assertThat(check(65))
                .contains("differ from its file " + obstacle + "/kvConfig.json; ", "mqadmin updateKvConfig");
        ApachePeers.of(version, directory, "127.0.0.1:" + port)
                .mqadmin("updateKvConfig", "-s", "own", "-k", "key", "-v", "1");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void value_that_the_locale_garbles_fails_until_its_key_is_deleted() throws Exception {
        assumeTrue(version.startsWith("4."), "5.x writes UTF-8 in any locale");
        startApache("", "-Dfile.encoding=US-ASCII");
        saveOrderConfiguration();
        send(RawQuery.of(PUT_KV_CONFIG, Map.of("namespace", "own", "key", "note", "value", "\u8ba2\u5355")));

        assertThat(check(65)).contains("may garble the key note of the namespace own, ", "mqadmin deleteKvConfig");
        ApachePeers.of(version, directory, "127.0.0.1:" + port).mqadmin("deleteKvConfig", "-s", "own", "-k", "note");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    @Test
    void server_that_requires_client_certificates_fails_until_namesrv_has_its_options_and_a_certificate()
            throws Exception {
        MutualTls tls = new MutualTls(conf);
        Map<Boolean, String> lines = tls.properties(true).entrySet().stream()
                .filter(entry -> !List.of("tls.enable", "tls.config.file", "tls.server.mode")
                        .contains(entry.getKey()))
                .map(entry -> entry + "\n")
                .collect(Collectors.partitioningBy(line -> line.startsWith("tls.client."), Collectors.joining()));
        Path tlsFile = Files.writeString(conf.resolve("tls.properties"), lines.get(false));
        connector = () -> tls.context().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
        startApache("", "-Dtls.server.mode=enforcing", "-Dtls.config.file=../conf/tls.properties");
        saveOrderConfiguration();

        assertThat(repair())
                .contains("JAVA_OPT: -Dtls.server.mode=enforcing\n", "JAVA_OPT: -Dtls.config.file=" + tlsFile + "\n");
        assertThat(check(65))
                .contains("for a client certificate also tls.client.keyPath and tls.client.certPath\n")
                .doesNotContain("JAVA_OPT");
        Files.writeString(tlsFile, lines.get(true), APPEND);
        assertThatNamesrvPassesAndServesTheOrderConfiguration();

        // The namesrv that now runs is the old server.
        assertThat(check(0)).matches("capacity .*\nok\n");
        options.remove("-Dtls.server.mode=enforcing");
        assertThat(check(65))
                .contains("JAVA_OPT: -Dtls.server.mode=enforcing\n")
                .doesNotContain("cannot compare");
    }

    @Test
    void enforced_tls_that_the_server_ignores_fails_until_namesrv_accepts_plain_clients_too() throws Exception {
        Path tlsFile = Files.writeString(conf.resolve("tls.properties"), "tls.server.mode=enforcing\n");
        String[] tlsOptions = {"-Dtls.server.mode=ENFORCING", "-Dtls.config.file=" + tlsFile};
        startApache("", tlsOptions);
        saveOrderConfiguration();
        options.addAll(List.of(tlsOptions));

        assertThat(repair())
                .contains(
                        "the old server has permissive, but namesrv has enforcing; remove it from your JVM options and your TLS file");
        options.remove(tlsOptions[0]);
        Files.writeString(tlsFile, "");
        assertThatNamesrvPassesAndServesTheOrderConfiguration();
    }

    private void runCommandsAsAnotherUser() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can change the user");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
        launcher.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    }

    @Test
    void root_gets_a_warning_beside_the_server_of_another_user() throws Exception {
        runCommandsAsAnotherUser();
        mqnamesrv(home).awaitOutput(STARTED, LIMIT);
        launcher.clear();

        assertThat(check(0)).startsWith("warning: the old server runs as another user, ");
    }

    @Test
    void another_user_fails() throws Exception {
        runCommandsAsAnotherUser();
        startApache("");

        assertThat(check(65))
                .contains(":" + port + " is not visible; run this command as the server's user and group\n");
    }
}
