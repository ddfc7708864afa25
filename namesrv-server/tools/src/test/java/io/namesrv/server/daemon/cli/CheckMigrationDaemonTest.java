package io.namesrv.server.daemon.cli;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.netty.ClientOptions;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.NamesrvClientOptions;
import io.namesrv.server.config.TlsOptionsLoader;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.MutualTls;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests {@code mqnamesrv check-config --migration}. {@code MigrationCheckFieldTest} uses Apache's real server. */
@EnabledOnOs(OS.LINUX)
@Isolated("starts processes")
final class CheckMigrationDaemonTest {
    private static final Duration FIRST_HANDSHAKE = Duration.ofMinutes(2);
    private static final String ORDERS = "ORDER_TOPIC_CONFIG";
    private static final String CANNOT_COMPARE = "cannot compare with the old server: ";
    private static final String SAVE_AGAIN =
            "back up this file, make sure that the old server can write it, and save any setting again with mqadmin updateKvConfig";

    @TempDir
    private Path home;

    private Path file;
    private Path defaultKeyValues;
    private CliInvocation invocation;

    @BeforeEach
    void create_the_file() throws IOException {
        home = home.toRealPath();
        file = Files.writeString(home.resolve("ours.properties"), "");
        defaultKeyValues = home.resolve("namesrv/kvConfig.json");
        invocation = new CliInvocation(home).with("bindAddress", "127.0.0.1").with("adminPort", 0);
    }

    private Result check() {
        return invocation.run("check-config", "--migration", "-c", file.toString());
    }

    private List<String> errors() {
        Result result = check();
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(65);
        assertThat(result.out()).doesNotContainPattern("(?m)^ok");
        return result.out()
                .lines()
                .filter(line -> line.startsWith("error: "))
                .map(line -> line.substring("error: ".length()))
                .toList();
    }

    private void assertPlainOk() {
        Result result = check();
        assertThat(result.out()).matches("capacity .*\nok\n");
        assertThat(result.exitCode()).isZero();
    }

    private void assertWarning(String warning) {
        Result result = check();
        assertThat(result.out())
                .startsWith("warning: " + warning + "\ncapacity ")
                .endsWith("\nok: no errors\n");
        assertThat(result.exitCode()).isZero();
    }

    /** Asserts the only error, and that the check passes with the line at its end. */
    private void assertErrorAndRepair(String difference, String line) throws IOException {
        assertThat(errors()).containsExactly(difference + "set " + line);
        Files.writeString(file, line);
        assertPlainOk();
    }

    @Test
    void stopped_server_fails_only_with_the_flag() {
        int port = FreePorts.forServer();
        invocation.with("listenPort", port);

        assertThat(errors())
                .containsExactly(CANNOT_COMPARE + "no server listens on 127.0.0.1:" + port
                        + "; start the old server, or give -c the file with its listenPort and bindAddress");
        assertThat(invocation.run("check-config").exitCode()).isZero();
    }

    @Test
    void server_that_requires_client_certificates_is_reached_with_its_options() throws Exception {
        Map<String, String> tls = new MutualTls(home).properties(true);
        String options = tls.entrySet().stream().map(option -> "-D" + option).collect(Collectors.joining(" "));
        try (DaemonProcess old = startWith(options)) {
            invocation.with("listenPort", awaitTlsResponse(old, tls));

            List<String> errors = errors();
            assertThat(errors)
                    .anyMatch(
                            error -> error.startsWith(CANNOT_COMPARE)
                                    && error.endsWith(
                                            "; it enforces TLS, so namesrv needs its TLS options, and for a client certificate also tls.client.keyPath and tls.client.certPath"));
            errors.stream()
                    .filter(error -> error.contains(" JAVA_OPT: -D"))
                    .map(error -> error.split(" JAVA_OPT: -D|=", -1))
                    .forEach(parts -> invocation.property(parts[1], parts[2]));

            assertPlainOk();
        }
    }

    @Test
    void peers_without_tls_are_a_warning_if_the_old_server_enforces_it() throws Exception {
        try (DaemonProcess old = startWith("-Dtls.server.mode=enforcing")) {
            int port = awaitTlsResponse(old, Map.of());
            invocation.with("listenPort", port).property("tls.server.mode", "enforcing");
            assertPlainOk();

            invocation.with("comparePeers", "127.0.0.1:" + port);
            assertWarning(
                    "tls.enable: the old server enforces TLS, but namesrv would query comparePeers without TLS; set this option in JAVA_OPT: -Dtls.enable=true");
            invocation.property("tls.enable", "true");
            assertPlainOk();
        }
    }

    /**
     * Completes one request over TLS, and returns the server's port. The first handshake loads the TLS code of both JVMs
     * and can generate a key. On a busy machine, this takes longer than the command waits.
     */
    private static int awaitTlsResponse(DaemonProcess server, Map<String, String> tlsOptions) throws Exception {
        int port = server.awaitStarted();
        SslContext tls = ReloadingSslContexts.newClientContext(TlsOptionsLoader.loadForCommand(tlsOptions, Map.of()));
        ClientOptions usual = ClientOptions.DEFAULT;
        ClientOptions patient = new ClientOptions(
                FIRST_HANDSHAKE,
                usual.idle(),
                usual.pendingMax(),
                usual.answerMax(),
                usual.serializeType(),
                usual.protocolVersion(),
                usual.nativeTransport(),
                usual.credentials());
        NamesrvClientOptions options =
                NamesrvClientOptions.DEFAULT.withRequestTimeout(FIRST_HANDSHAKE).withRemoting(patient);
        try (NamesrvClient client = new NamesrvClient("127.0.0.1:" + port, options, () -> Optional.of(tls))) {
            assertThat(client.askEachForRoute("t1").join().complete()).isTrue();
        }
        return port;
    }

    private DaemonProcess startWith(String options) throws IOException {
        Path oldHome = Files.createDirectory(home.resolve("old"));
        Map<String, String> environment = Map.of(
                "JAVA_TOOL_OPTIONS",
                options,
                "ROCKETMQ_HOME",
                oldHome.toString(),
                "NAMESRV_CONF_BIND_ADDRESS",
                "127.0.0.1",
                "NAMESRV_CONF_LISTEN_PORT",
                "0",
                "NAMESRV_CONF_HANDSHAKE_DEADLINE_MILLIS",
                Long.toString(FIRST_HANDSHAKE.toMillis()),
                "NAMESRV_CONF_ADMIN_PORT",
                "0");
        invocation.with("handshakeDeadlineMillis", FIRST_HANDSHAKE.toMillis());
        return new DaemonProcess(oldHome, environment, List.of());
    }

    @Nested
    final class BesideApacheNameServer {
        private final Map<String, String> settings = new ConcurrentHashMap<>();
        private final Map<String, Map<String, String>> keyValues = new ConcurrentHashMap<>();
        private FakeNamesrv old;
        private Path oldKeyValues;

        @BeforeEach
        void start_the_server() throws IOException {
            old = FakeNamesrv.unresponsive().respondWith(request -> completedFuture(respond(request)));
            invocation.with("listenPort", old.address().replaceFirst(".*:", ""));
            oldKeyValues = home.resolve("old/kvConfig.json");
            settings.put("kvConfigPath", oldKeyValues.toString());
            settings.put("configStorePath", file.toString());
        }

        @AfterEach
        void stop_the_server() {
            old.close();
        }

        private RemotingCommand respond(RemotingCommand request) {
            if (request.code() == RequestCode.GET_NAMESRV_CONFIG) {
                return FakeNamesrv.body(
                        settings.entrySet().stream().map(entry -> entry + "\n").collect(Collectors.joining()));
            }
            Map<String, String> table = keyValues.get(request.extFields().getOrDefault("namespace", ""));
            return table == null
                    ? RemotingCommand.error(ResponseCode.QUERY_NOT_FOUND, "No config item")
                    : FakeNamesrv.body(JSON.toJSONString(Map.of("table", table)));
        }

        private void put(String namespace, String value) throws IOException {
            keyValues.put(namespace, Map.of("orders", value));
            save(oldKeyValues);
        }

        private void save(Path target) throws IOException {
            Files.createDirectories(target.getParent());
            Files.writeString(target, JSON.toJSONString(Map.of("configTable", keyValues)));
        }

        private String notLoaded() {
            return "kvConfigPath: the old server's key/value settings are in " + oldKeyValues + ", but namesrv ";
        }

        @Test
        void differences_that_lose_nothing_print_nothing_and_the_check_changes_nothing() throws Exception {
            // Apache's server repeats the keys of its file that it does not know.
            settings.putAll(Map.of("serverWorkerThreads", "64", "routeOrder", "name", "supportActingMaster", "False "));
            keyValues.put(ORDERS, Map.of());
            save(oldKeyValues);

            assertPlainOk();
            try (Stream<Path> files = Files.walk(home)) {
                assertThat(files.filter(Files::isRegularFile)).containsExactlyInAnyOrder(file, oldKeyValues);
            }
            assertThat(old.requests)
                    .extracting(RemotingCommand::code)
                    .containsOnly(RequestCode.GET_NAMESRV_CONFIG, RequestCode.GET_KVLIST_BY_NAMESPACE);
        }

        @Test
        void settings_of_any_namespace_in_another_home_directory_fail() throws Exception {
            put("own", "1");

            assertErrorAndRepair(
                    notLoaded() + "would find none in " + defaultKeyValues + " (default); ",
                    "kvConfigPath=" + oldKeyValues);
        }

        @Test
        void equal_copy_passes_and_outdated_copy_fails() throws Exception {
            put(ORDERS, "a:4");
            save(defaultKeyValues);
            assertPlainOk();

            put(ORDERS, "a:8");
            assertErrorAndRepair(
                    notLoaded() + "would load other ones from " + defaultKeyValues + " (default); ",
                    "kvConfigPath=" + oldKeyValues);
        }

        @Test
        void namespace_that_only_the_file_of_namesrv_names_is_queried() throws Exception {
            keyValues.put("own", Map.of("key", "value"));
            save(defaultKeyValues);

            assertPlainOk();
        }

        @Test
        void outdated_file_fails_beside_a_server_without_settings() throws Exception {
            keyValues.put("own", Map.of("key", "value"));
            save(defaultKeyValues);
            keyValues.clear();

            assertErrorAndRepair(
                    "kvConfigPath: the old server has no key/value settings, but namesrv would load those in "
                            + defaultKeyValues + " (default); ",
                    "kvConfigPath=" + oldKeyValues);
        }

        @Test
        void relative_path_fails_although_it_leads_to_the_file_from_this_directory() throws Exception {
            Path relative = Path.of("").toRealPath().relativize(oldKeyValues);
            settings.put("kvConfigPath", relative.toString());
            Files.writeString(file, "kvConfigPath=" + relative);
            assertPlainOk();

            put(ORDERS, "a:4");
            assertErrorAndRepair(
                    notLoaded() + "has the relative path " + relative + " (file " + file + ":1); ",
                    "kvConfigPath=" + oldKeyValues);
        }

        @Test
        void relative_path_for_run_time_changes_fails() throws Exception {
            // Apache's server writes the path of its option -c into that file when it saves a change.
            Files.writeString(file, "configStorePath=conf/ours.properties");

            assertErrorAndRepair(
                    "configStorePath: the old server saves run-time changes in " + file
                            + ", but namesrv has the relative path conf/ours.properties (file " + file + ":1); ",
                    "configStorePath=" + file);
        }

        @Test
        void relative_path_of_the_option_c_passes() throws Exception {
            file = Path.of("").toRealPath().relativize(file);

            assertPlainOk();
        }

        @Test
        void backslashes_are_literal_in_the_response_and_escaped_in_the_repair() throws Exception {
            oldKeyValues = home.resolve("D:\\users\\kv.json");
            settings.put("kvConfigPath", oldKeyValues.toString());
            put(ORDERS, "a:4");

            assertErrorAndRepair(
                    notLoaded() + "would find none in " + defaultKeyValues + " (default); ",
                    "kvConfigPath=" + home + "/D:\\\\users\\\\kv.json");
        }

        @Test
        void file_whose_path_contains_a_variable_must_be_copied() throws Exception {
            oldKeyValues = home.resolve("${user.home}/kv.json");
            settings.put("kvConfigPath", oldKeyValues.toString());
            put(ORDERS, "a:4");

            assertThat(errors())
                    .containsExactly(
                            notLoaded() + "would find none in " + defaultKeyValues
                                    + " (default); namesrv cannot use the old server's path, so copy its file, and set kvConfigPath to the full path of the copy");
            Files.writeString(file, "kvConfigPath=" + Files.copy(oldKeyValues, home.resolve("copy.json")));
            assertPlainOk();
        }

        @Test
        void settings_that_the_old_server_has_not_saved_fail() throws Exception {
            Files.writeString(file, "kvConfigPath=" + oldKeyValues);
            keyValues.put(ORDERS, Map.of("orders", "a:4"));

            assertThat(errors())
                    .containsExactly("kvConfigPath: the old server's key/value settings differ from its file "
                            + oldKeyValues + "; " + SAVE_AGAIN);
            save(oldKeyValues);
            assertPlainOk();
        }

        @Test
        void value_that_the_locale_of_the_old_server_garbles_is_named() throws Exception {
            Files.writeString(file, "kvConfigPath=" + oldKeyValues);
            put("own", "??");
            keyValues.put("own", Map.of("orders", "\u8ba2\u5355"));

            assertThat(errors())
                    .containsExactly(
                            "kvConfigPath: the old server's key/value settings differ from its file " + oldKeyValues
                                    + "; its locale may garble the key orders of the namespace own, so back up this file, delete that key with mqadmin deleteKvConfig, and set it again after the switch");
        }

        @Test
        void controller_that_only_the_other_file_of_the_old_server_sets_is_a_warning() throws Exception {
            settings.put("enableControllerInNamesrv", "true");
            assertPlainOk();

            Path oldFile = Files.createFile(home.resolve("old.properties"));
            settings.put("configStorePath", oldFile.toString());
            assertWarning(
                    "enableControllerInNamesrv: the old server has true, but namesrv does not set it; the old server's file is "
                            + oldFile);

            Files.writeString(file, "enableControllerInNamesrv=false");
            assertPlainOk();
        }

        @Test
        void cluster_test_mode_fails_until_it_is_turned_off() throws Exception {
            settings.put("clusterTest", "true");
            Files.writeString(file, "clusterTest=true");
            assertThat(errors()).singleElement().asString().contains("set it to false");

            Files.writeString(file, "clusterTest=false");
            assertPlainOk();
        }

        @Test
        void old_file_that_is_unreadable_or_corrupt_fails() throws Exception {
            Files.createDirectories(oldKeyValues);
            assertThat(errors())
                    .singleElement()
                    .asString()
                    .startsWith(CANNOT_COMPARE + "cannot read " + oldKeyValues + ": ")
                    .endsWith("; make it readable, and run this command as the server's user");

            Files.delete(oldKeyValues);
            Files.writeString(oldKeyValues, "{}");
            assertThat(errors())
                    .containsExactly(
                            CANNOT_COMPARE + oldKeyValues + " is corrupt: configTable is missing; " + SAVE_AGAIN);
        }

        @Test
        void other_value_of_a_setting_fails_and_names_the_old_file_if_it_is_not_ours() throws Exception {
            settings.put("orderMessageEnable", "true");
            String difference = "orderMessageEnable: the old server has true, but namesrv has false (default); ";
            assertThat(errors()).containsExactly(difference + "set orderMessageEnable=true");

            Path oldFile = Files.createFile(home.resolve("old.properties"));
            settings.put("configStorePath", oldFile.toString());
            assertErrorAndRepair(
                    difference + "use the old server's file " + oldFile + ", or ", "orderMessageEnable=true");
        }

        @Test
        void setting_that_the_old_server_does_not_know_counts_with_its_default() throws Exception {
            Files.writeString(file, "supportActingMaster=true");

            assertErrorAndRepair(
                    "supportActingMaster: the old server has false, but namesrv has true (file " + file + ":1); ",
                    "supportActingMaster=false");
        }

        @Test
        void server_that_closes_the_connection_fails() {
            old.respondWith(request -> {
                new Thread(old::close).start();
                return new CompletableFuture<>();
            });

            assertThat(errors())
                    .singleElement()
                    .asString()
                    .startsWith(CANNOT_COMPARE + old.address() + ": no response: ")
                    .endsWith("; check that it is a name server and is not suspended")
                    .doesNotContain("--tls");
        }

        @Test
        void server_that_reports_no_key_value_file_fails() {
            settings.remove("kvConfigPath");

            assertThat(errors())
                    .contains(CANNOT_COMPARE + old.address()
                            + " reports no kvConfigPath; set listenPort to a name server's port");
        }
    }

    @Nested
    final class BesideNamesrv {
        @RegisterExtension
        final TestDaemon old = new TestDaemon().with("adminPort", FreePorts.forServer());

        @Test
        void own_settings_and_escaped_paths_are_compared_and_its_ports_are_no_findings() throws Exception {
            old.with("kvConfigPath", home.resolve("a\\b.json"))
                    .with("routeOrder", "name")
                    .restart();
            old.request(Request.putKey("own", "key", "value"));
            invocation
                    .with("listenPort", old.port())
                    .with("adminPort", old.controller().adminPort());
            Files.writeString(file, "kvConfigPath=" + home + "/a\\\\b.json\n");

            assertThat(errors())
                    .singleElement()
                    .asString()
                    .startsWith("routeOrder: the old server has name, but namesrv has apache (default); ");
            Files.writeString(file, "routeOrder=name", APPEND);
            assertPlainOk();
        }

        @Test
        void certificate_that_only_namesrv_requires_fails_only_with_the_flag() throws Exception {
            Map<String, String> tls = new HashMap<>(new MutualTls(home).properties(true));
            tls.keySet().removeAll(List.of("tls.server.mode", "tls.enable", "tls.server.authClient"));
            tls.forEach(invocation::property);
            tls.remove("tls.server.need.client.auth");
            old.with(TlsOptionsLoader.load(tls, Map.of(), warning -> {})).restart();
            invocation.with("listenPort", old.port());

            assertThat(errors()).singleElement().asString().endsWith(" JAVA_OPT: -Dtls.server.need.client.auth=none");
            assertThat(invocation.run("check-config").exitCode()).isZero();
            invocation.property("tls.server.need.client.auth", "none");
            assertPlainOk();
        }

        @Test
        void one_address_is_a_warning_if_the_old_server_listens_on_all() throws Exception {
            old.with("bindAddress", "0.0.0.0").restart();
            invocation.with("listenPort", old.port());

            assertWarning(
                    "bindAddress: the old server listens on all addresses, but namesrv would listen only on 127.0.0.1; if brokers or clients use another one, set bindAddress=0.0.0.0");
            invocation.with("bindAddress", "0.0.0.0");
            assertPlainOk();
        }

        @Test
        void views_that_only_the_old_server_has_are_a_warning() throws Exception {
            Path views = Files.writeString(home.resolve("views.yml"), "views: []\n");
            old.with("addressViewsFile", views).restart();
            invocation.with("listenPort", old.port());

            assertWarning("addressViewsFile: the old server has " + views + ", but namesrv does not set it");
        }

        @Test
        void server_with_accounts_fails_until_the_command_has_one() throws Exception {
            Path accounts = Files.writeString(
                    home.resolve("acl.yml"),
                    "accounts: [{accessKey: operator, secretKey: made-up-secret, admin: true}]");
            old.with("aclEnable", true).with("aclFile", accounts).restart();
            invocation.with("listenPort", old.port());
            Path tools = Files.createDirectory(home.resolve("conf")).resolve("tools.yml");

            assertThat(errors())
                    .containsExactly(CANNOT_COMPARE + old.address()
                            + ": access denied: the request needs the signature of an account; if it restricts access, put an account with READ and ADMIN into "
                            + tools + ", and allow this machine in its adminAllowCidrs");
            Files.writeString(tools, "accessKey: operator\nsecretKey: made-up-secret\n");
            assertWarning("aclEnable: the old server has true, but namesrv does not set it");
        }
    }
}
