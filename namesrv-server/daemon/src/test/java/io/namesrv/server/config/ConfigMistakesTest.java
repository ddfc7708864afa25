package io.namesrv.server.config;

import static io.namesrv.server.config.ConfigFixtures.file;
import static io.namesrv.server.config.ConfigFixtures.loaded;
import static io.namesrv.server.config.ConfigFixtures.loader;
import static io.namesrv.server.config.ConfigFixtures.properties;
import static io.namesrv.server.config.ConfigFixtures.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.server.config.ConfigValidator.Finding;
import io.namesrv.server.config.ConfigValidator.Level;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests settings as users write them: with blanks, comments, quotes, variables and mistakes. */
final class ConfigMistakesTest {
    @TempDir
    private Path home;

    private String value(String line, ConfigKey<?> key) throws Exception {
        LoadedConfig loaded = loaded(home, line);
        assertThat(loaded.warnings()).isEmpty();
        return loaded.config().text(key);
    }

    private String error(String line) {
        return assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loaded(home, line))
                .actual()
                .getMessage();
    }

    private String from(int line) {
        return ", from file " + home.resolve("given.properties") + ":" + line;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kvConfigPath=/data/kv.json ",
                "kvConfigPath=\u3000/data/kv.json\u00A0\t",
                "kvConfigPath=\uFEFF/data/kv.json",
                "kvConfigPath=\"/data/kv.json\"",
                "kvConfigPath = '/data/kv.json' ",
                "kvConfigPath=\u201C/data/kv.json\u201D"
            })
    void blanks_and_quotes_do_not_belong_to_a_value(String line) throws Exception {
        assertThat(value(line, ConfigKeys.KV_CONFIG_PATH)).isEqualTo("/data/kv.json");
    }

    @Test
    void blanks_are_removed_from_values_of_all_sources() throws Exception {
        file(home, "namesrv/namesrv.properties", "logLevel=WARN ");
        NamesrvConfig config = new ConfigLoader(
                        with(properties(home), "namesrv.adminToken", " word\r"),
                        Map.of("NAMESRV_CONF_PID_FILE", "/run/pid\r", "NAMESRV_CONF_BIND_ADDRESS", "127.0.0.1\r"))
                .load()
                .config();

        assertThat(Optional.of(config.get(ConfigKeys.ADMIN_TOKEN)).filter(token -> !token.isEmpty()))
                .contains("word");
        assertThat(config.get(ConfigKeys.PID_FILE)).contains(Path.of("/run/pid"));
        assertThat(config.get(ConfigKeys.BIND_ADDRESS)).isEqualTo("127.0.0.1");
        assertThat(config.get(ConfigKeys.LOG_LEVEL)).isEqualTo("WARN");
    }

    @Test
    void empty_value_means_the_default() throws Exception {
        LoadedConfig loaded = loaded(
                home,
                "rocketmqHome=",
                "kvConfigPath=",
                "configStorePath= ",
                "listenPort=",
                "bindAddress=",
                "adminHosts=\"\"",
                "orderMessageEnable= # later",
                "nameCheck=");

        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.configValues().text(9876))
                .isEqualTo(loaded(home, "").configValues().text(9876));
    }

    @Test
    void empty_variable_does_not_hide_the_value_of_the_file_unless_the_setting_can_be_empty() throws Exception {
        Path file = file(home, "given.properties", "listenPort=7", "comparePeers=ns2:9876");
        Map<String, String> environment = Map.of("NAMESRV_CONF_LISTEN_PORT", "", "NAMESRV_CONF_COMPARE_PEERS", "");

        NamesrvConfig values =
                new ConfigLoader(properties(home), environment).load(file).config();

        assertThat(values.get(ConfigKeys.LISTEN_PORT)).isEqualTo(7);
        assertThat(values.text(ConfigKeys.COMPARE_PEERS)).isEmpty();
    }

    @Test
    void comment_after_a_value_is_ignored_or_reported() throws Exception {
        assertThat(value("enableControllerInNamesrv=false  # \u5173\u95ED", ConfigKeys.ENABLE_CONTROLLER_IN_NAMESRV))
                .isEqualTo("false");
        assertThat(value("listenPort=7 // main", ConfigKeys.LISTEN_PORT)).isEqualTo("7");
        assertThat(value("adminAllowCidrs=10.0.0.0/8 #office", ConfigKeys.ADMIN_ALLOW_CIDRS))
                .isEqualTo("10.0.0.0/8");
        assertThat(error("listenPort=7#main"))
                .isEqualTo("listenPort: 7#main (expected: 0..65535; a comment needs a line of its own)" + from(1));
        assertThat(error("kvConfigPath=/data/kv.json # topics"))
                .startsWith("kvConfigPath: /data/kv.json # topics (a comment needs a line of its own; ")
                .endsWith(from(1));
        assertThat(error("adminToken=word # mine")).startsWith("adminToken: *** (a comment needs a line of its own; ");
        assertThat(value("kvConfigPath=\"/data/kv #1.json\"", ConfigKeys.KV_CONFIG_PATH))
                .isEqualTo("/data/kv #1.json");
        assertThat(value("adminToken=#a#b", ConfigKeys.ADMIN_TOKEN)).isEqualTo("#a#b");
    }

    @Test
    void elements_of_lists_are_separated_by_comma_or_semicolon() throws Exception {
        NamesrvConfig config = loaded(
                        home,
                        "adminAllowCidrs=10.0.0.0/8;10.1.0.0/16\uFF0C::1",
                        "adminHosts=ns1;localhost,localhost",
                        "comparePeers=a:1,b:2; c:3 ",
                        "configBlackList=orderMessageEnable,logLevel")
                .config();

        assertThat(config.get(ConfigKeys.ADMIN_HOSTS)).isEqualTo(Set.of("ns1", "localhost"));
        assertThat(config.get(ConfigKeys.COMPARE_PEERS)).isEqualTo(List.of("a:1", "b:2", "c:3"));
        assertThat(value("adminAllowCidrs=10.0.0.0/8; ::1", ConfigKeys.ADMIN_ALLOW_CIDRS))
                .isEqualTo("10.0.0.0/8,::1");
        assertThat(loaded(home, "configBlackList=a,b").config().get(ConfigKeys.CONFIG_BLACK_LIST))
                .contains("a", "b");
    }

    @ParameterizedTest
    @CsvSource({
        "~/kv.json, HOME/kv.json",
        "$HOME/kv.json, HOME/kv.json",
        "${HOME}/kv.json, HOME/kv.json",
        "${user.home}/kv.json, HOME/kv.json",
        "${ROCKETMQ_HOME}/kv.json, HOME/kv.json",
        "$ROCKETMQ_HOME/kv.json, HOME/kv.json",
        "${rocketmqHome}/kv.json, HOME/kv.json",
        "/data/$1~x.json, /data/$1~x.json"
    })
    void variables_in_a_path_are_replaced(String path, String expected) throws Exception {
        assertThat(value("kvConfigPath=" + path, ConfigKeys.KV_CONFIG_PATH))
                .isEqualTo(expected.replace("HOME", home.toString()));
    }

    @Test
    void installation_directory_can_be_below_the_one_of_the_environment() throws Exception {
        Path file =
                file(home, "given.properties", "rocketmqHome=${ROCKETMQ_HOME}/5", "kvConfigPath=${rocketmqHome}/kv");

        NamesrvConfig paths = new ConfigLoader(properties(home), Map.of("ROCKETMQ_HOME", "/opt/mq\r"))
                .load(file)
                .config();

        assertThat(paths.get(ConfigKeys.ROCKETMQ_HOME)).isEqualTo(Path.of("/opt/mq/5"));
        assertThat(paths.get(ConfigKeys.KV_CONFIG_PATH)).isEqualTo(Path.of("/opt/mq/5/kv"));
    }

    @Test
    void unknown_variable_in_a_path_is_an_error() {
        assertThat(error("kvConfigPath=${DATA_DIR}/kv.json"))
                .isEqualTo("kvConfigPath: ${DATA_DIR}/kv.json"
                        + " (the variable ${DATA_DIR} is not set; write the full path)" + from(1));
        assertThat(error("kvConfigPath=$(pwd)/kv.json")).contains("the variable $(pwd) is not set");
        assertThat(error("kvConfigPath=~mq/kv.json")).contains("write the full path");
    }

    @Test
    void file_that_an_earlier_version_created_with_an_unusual_name_stays_in_use() throws Exception {
        Path unusual = Files.createFile(home.resolve("kv.json "));
        String line = "kvConfigPath=" + home + "/kv.json ";

        LoadedConfig loaded = loaded(home, line);

        assertThat(loaded.config().get(ConfigKeys.KV_CONFIG_PATH)).isEqualTo(unusual);
        assertThat(loaded.warnings()).singleElement().asString().contains("rename it to " + home + "/kv.json");
        Files.createFile(home.resolve("kv.json"));
        assertThat(loaded(home, line).config().get(ConfigKeys.KV_CONFIG_PATH)).isEqualTo(home.resolve("kv.json"));
    }

    @Test
    void single_backslash_is_reported_with_its_line_and_key() throws Exception {
        String twice = "write each backslash twice (\\\\)";

        assertThat(error("# home\nkvConfigPath=C:\\users\\me"))
                .isEqualTo(home.resolve("given.properties")
                        + ": line 2: kvConfigPath: after \\u, four hexadecimal digits are missing; " + twice);
        assertThat(error("kvConfigPath=C:\\data\\kv.json"))
                .isEqualTo("kvConfigPath: a single backslash is lost; " + twice + from(1));
        assertThat(error("routeSnapshotDir=/data/\\\nlistenPort=7"))
                .startsWith("routeSnapshotDir: the backslash at the end of the line makes listenPort a part");
        assertThat(loaded(home, "adminToken=a\\b").warnings())
                .containsExactly("adminToken: a single backslash is lost; " + twice + from(1));
        assertThat(value("kvConfigPath=C\\:\\\\data\\\\\\u6570", ConfigKeys.KV_CONFIG_PATH))
                .isEqualTo("C:\\data\\\u6570");
    }

    @Test
    void comment_that_hides_entries_causes_a_warning() throws Exception {
        assertThat(loaded(home, "adminHosts=one, # office \\", "  two").warnings())
                .containsExactly("adminHosts: everything after the start of the comment is ignored; put the comment"
                        + " on a line before the setting" + from(1));
    }

    @Test
    void repeated_key_causes_a_warning() throws Exception {
        assertThat(loaded(home, "adminAllowCidrs=10.0.0.0/28", "", "adminAllowCidrs=10.0.1.0/28")
                        .warnings())
                .containsExactly("adminAllowCidrs: set on line 1 and again on line 3, which replaces the first value;"
                        + " remove one of them" + from(3));
    }

    @ParameterizedTest
    @CsvSource({
        "port=7, port, listenPort",
        "listenIp=127.0.0.1, listenIp, bindAddress",
        "export listenPort=7, export listenPort, listenPort",
        "namesrv.listenPort=7, namesrv.listenPort, listenPort",
        "LISTEN_PORT=7, LISTEN_PORT, listenPort",
        "-Dnamesrv.listenPort=7, -Dnamesrv.listenPort, listenPort",
        "listenPort\uFF1D7, listenPort, listenPort with the ASCII character = after it"
    })
    void unknown_key_causes_a_warning_with_the_right_one(String line, String name, String suggestion) throws Exception {
        assertThat(loaded(home, line).warnings())
                .containsExactly("unknown setting " + name + " (did you mean " + suggestion + "?)" + from(1));
    }

    @Test
    void unknown_variables_and_properties_cause_a_warning_with_the_right_one() throws Exception {
        LoadedConfig loaded = new ConfigLoader(
                        with(properties(home), "namesrv.compat", "x", "namesrv.ListenPort", "1"),
                        Map.of("NAMESRV_CONF_listenPort", "1", "namesrv_conf_log_level", "WARN"))
                .load();

        assertThat(loaded.warnings())
                .containsExactly(
                        "unknown setting, from environment NAMESRV_CONF_listenPort"
                                + " (did you mean NAMESRV_CONF_LISTEN_PORT?)",
                        "unknown setting, from environment namesrv_conf_log_level"
                                + " (did you mean NAMESRV_CONF_LOG_LEVEL?)",
                        "unknown setting, from system property namesrv.ListenPort (did you mean namesrv.listenPort?)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "adminAllowCidr=10.0.0.0/8",
                "aclEnabled=true",
                "admin_token=word",
                "ADMINTOKEN=word",
                "enableAuthentication=true",
                "blackList=logLevel",
                "adminAllowCidrs\uFF1D10.0.0.0/8",
                "tls.server.mode=enforcing",
                "tls.test.mode.enable=false"
            })
    void misspelt_restriction_prevents_the_start(String line) throws Exception {
        assertThat(error(line))
                .startsWith("unknown setting ")
                .endsWith(from(1) + "; correct or remove it, because access would not be restricted as intended")
                .doesNotContain("word");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aclEnabled=false",
                "adminAllowCidr=",
                "tls.server.mode=permissive",
                "tls.enable=off",
                "compressLevel=5"
            })
    void misspelt_restriction_that_restricts_nothing_causes_a_warning(String line) throws Exception {
        assertThat(loaded(home, line).warnings()).hasSize(1);
    }

    @Test
    void restriction_without_effect_causes_a_warning() throws Exception {
        Path saved = file(home, "namesrv/namesrv.properties", "listenPort=7", "adminAllowCidrs=10.0.0.0/8");

        assertThat(loader(home, "namesrv.adminAllowCidrs", "10.1.0.0/16").load().warnings())
                .containsExactly("adminAllowCidrs: has no effect in " + saved
                        + ":2, which contains only run-time changes; move it to the file for -c");
        assertThat(loaded(home, "configBlackList=orderMesageEnable").warnings())
                .containsExactly(
                        "configBlackList: unknown setting orderMesageEnable (did you mean orderMessageEnable?)");
    }

    @Test
    void text_without_settings_causes_one_warning() throws Exception {
        LoadedConfig loaded = loaded(
                home,
                "<!--",
                "  Licensed to the Apache Software Foundation (ASF)",
                "  the License.  You may obtain a copy at",
                "      http://www.apache.org/licenses/LICENSE-2.0",
                "  -->",
                "listenPort = 7");

        assertThat(loaded.warnings())
                .containsExactly("text that is not a setting, in 5 lines (expected: KEY=VALUE, or # before a comment)"
                        + from(1));
        assertThat(loaded.config().get(ConfigKeys.LISTEN_PORT)).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "GB18030"})
    void file_can_have_any_common_character_set(String charset) throws Exception {
        Path file = home.resolve("given.properties");
        Files.write(file, "listenPort=7\r\nkvConfigPath=/\u6570\u636E/kv.json\r\n".getBytes(Charset.forName(charset)));

        NamesrvConfig config = loader(home).load(file).config();

        assertThat(config.get(ConfigKeys.LISTEN_PORT)).isEqualTo(7);
        assertThat(config.get(ConfigKeys.KV_CONFIG_PATH)).isEqualTo(Path.of("/\u6570\u636E/kv.json"));
    }

    @Test
    void too_large_file_is_rejected() throws Exception {
        Path file = Files.write(home.resolve("heap.hprof"), new byte[2 << 20]);

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loader(home).load(file))
                .withMessage("cannot read " + file + ": larger than 1048576 bytes");
    }

    @Test
    void start_reports_the_same_errors_as_a_check() throws Exception {
        Path file = file(home, "given.properties", "listenPort=x", "aclEnabled=true", "kvConfigPath=$NONE/x", "port=1");

        List<Finding> findings = ConfigValidator.check(properties(home), Map.of(), Optional.of(file))
                .findings();

        assertThat(findings)
                .extracting(Finding::level)
                .containsExactlyInAnyOrder(Level.ERROR, Level.ERROR, Level.ERROR, Level.WARNING);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loader(home).load(file))
                .withMessage(String.join(
                        "\n",
                        findings.stream()
                                .filter(finding -> finding.level() == Level.ERROR)
                                .map(Finding::text)
                                .toList()));
    }

    @Test
    void variables_of_the_container_image_change_only_the_default() throws Exception {
        Map<String, String> environment = Map.of("NAMESRV_DEFAULT_METRICS_PORT", "9557");
        Path file = file(home, "given.properties", "metricsPort=0");

        assertThat(new ConfigLoader(properties(home), environment)
                        .load()
                        .config()
                        .get(ConfigKeys.METRICS_PORT))
                .isEqualTo(9557);
        assertThat(new ConfigLoader(properties(home), environment)
                        .load(file)
                        .config()
                        .get(ConfigKeys.METRICS_PORT))
                .isZero();
    }

    @Test
    void loading_the_settings_for_display_changes_no_file() throws Exception {
        Path saved = file(home, "namesrv/namesrv.properties", "orderMessageEnable=\\u12");
        file(home, "namesrv/namesrv.properties.prev", "orderMessageEnable=true");

        LoadedConfig loaded = loader(home).read(Optional.empty(), false);

        assertThat(loaded.config().get(ConfigKeys.ORDER_MESSAGE_ENABLE)).isTrue();
        assertThat(Files.readString(saved, StandardCharsets.UTF_8)).isEqualTo("orderMessageEnable=\\u12\n");
    }
}
