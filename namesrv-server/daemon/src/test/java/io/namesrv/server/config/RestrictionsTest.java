package io.namesrv.server.config;

import static io.namesrv.server.config.ConfigFixtures.file;
import static io.namesrv.server.config.ConfigFixtures.loaded;
import static io.namesrv.server.config.ConfigFixtures.loader;
import static io.namesrv.server.config.ConfigFixtures.properties;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.core.testing.HasLongRun;
import io.namesrv.core.testing.Rounds;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RestrictionsTest {
    private static final long SEED = Long.getLong("layout.seed", 1);
    private static final int LAYOUTS = Rounds.of(100, 1_000);
    private static final String VARIABLE = "NAMESRV_CONF_ADMIN_ALLOW_CIDRS";

    @TempDir
    Path home;

    private ConfigLoader withVariable(String name, String value) {
        return new ConfigLoader(properties(home), Map.of(name, value));
    }

    @Test
    @HasLongRun
    void each_layout_gives_the_intended_list_or_an_error() throws Exception {
        Random random = new Random(SEED);
        Path empty = file(home, "empty.properties");
        int files = 0;
        int variables = 0;
        for (int layout = 0; layout < LAYOUTS; layout++) {
            TypedAddressList list = TypedAddressList.random(random);
            String entry = list.asProperty("adminAllowCidrs", random);
            String value = list.asVariable(random);

            files += list.assertReadOrRejected(loader(home), file(home, "typed.properties", entry), entry) ? 1 : 0;
            variables += list.assertReadOrRejected(withVariable(VARIABLE, value), empty, value) ? 1 : 0;
        }
        assertThat(files).as("files that are read").isGreaterThan(LAYOUTS / 2);
        assertThat(variables).as("variables that are read").isGreaterThan(LAYOUTS / 2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '\\¶#  10.0.8.0/28,\\¶  10.0.0.0/28'      | 10.0.0.0/28
            '10.0.0.0/8, # office \\¶  192.168.0.0/16' | 10.0.0.0/8,192.168.0.0/16
            '10.0.0.0/8 # was 10.1.0.0/16'             | 10.0.0.0/8
            '# everybody since 5.3.3, 12:30:00'        | ''
            '¶# for example 10.0.0.0/8'                | ''
            """)
    void list_with_a_clear_meaning_is_read(String value, String expected) throws Exception {
        LoadedConfig loaded = loaded(home, "adminAllowCidrs=" + value.replace('¶', '\n'));

        assertThat(loaded.config().text(ConfigKeys.ADMIN_ALLOW_CIDRS)).isEqualTo(expected);
        assertThat(loaded.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'clientAllowCidrs=# office 10.0.0.0/8'         | 1 | clientAllowCidrs: a comment hides a network
            'brokerAllowCidrs=¶  - fd00::/8'               | 2 | a network belongs to no setting
            '#adminAllowCidrs=10.0.8.0/28,\\¶ 10.0.0.0/28' | 2 | a network belongs to no setting
            'adminToken=¶secret'                           | 2 | adminToken: is empty, but text follows
            'adminToken=¶  c2VjcmV0cw=='                   | 2 | adminToken: is empty, but text follows
            'adminToken=¶c2VjcmV0cw=='                     | 2 | adminToken: is empty, but text follows
            'adminTokenFile=¶./secret'                     | 2 | adminTokenFile: is empty, but text follows
            'adminTokenFile=¶  /etc/secret'                | 2 | adminTokenFile: is empty, but text follows
            'aclEnable=¶  true'                            | 2 | aclEnable: is empty, but text follows
            'controllerStorePath=D:\\¶aclEnable=true'      | 1 | aclEnable: is hidden by the backslash
            'aclFile=/etc/acl.yml'                         | 1 | aclFile: has no effect without aclEnable=true
            'aclEnable=true¶aclEnable='                    | 2 | aclEnable: an empty value replaces the restriction
            'adminToken=secret¶adminToken='                | 2 | adminToken: an empty value replaces the restriction
            """)
    void lost_restriction_is_rejected_with_its_place_and_cause(String lines, int line, String cause) {
        assertThatThrownBy(() -> loaded(home, lines.replace('¶', '\n')))
                .hasMessageStartingWith(cause)
                .hasMessageEndingWith("given.properties:" + line)
                .hasMessageNotContaining("secret");
    }

    @Test
    void comment_does_not_turn_the_accounts_off() throws Exception {
        assertThat(loaded(home, "aclEnable=\\", "# false\\", "true").config().get(ConfigKeys.ACL_ENABLE))
                .isTrue();
        assertThatThrownBy(() -> withVariable("NAMESRV_CONF_ACL_ENABLE", "# production true\n")
                        .load())
                .hasMessageStartingWith("aclEnable: a comment hides the whole value");
    }

    @Test
    void empty_variable_is_rejected_only_if_it_opens_access() throws Exception {
        Path file = file(home, "given.properties", "adminAllowCidrs=10.0.0.0/8", "adminToken=a", "adminTokenFile=/b");

        assertThatThrownBy(() -> withVariable(VARIABLE, "").load(file))
                .hasMessageStartingWith(
                        "adminAllowCidrs: an empty value replaces the restriction from file " + file + ":1")
                .hasMessageEndingWith(VARIABLE);
        assertThat(withVariable("NAMESRV_CONF_ADMIN_TOKEN_FILE", "").load(file).warnings())
                .isEmpty();
    }

    @Test
    void empty_list_that_replaces_the_default_of_a_deployment_is_rejected() throws Exception {
        Path file = file(home, "given.properties", "adminAllowCidrs=");

        assertThatThrownBy(() -> withVariable("NAMESRV_DEFAULT_ADMIN_ALLOW_CIDRS", "10.0.0.0/8")
                        .load(file))
                .hasMessageStartingWith("adminAllowCidrs: an empty value replaces the restriction")
                .hasMessageContaining("NAMESRV_DEFAULT_ADMIN_ALLOW_CIDRS")
                .hasMessageEndingWith("given.properties:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"namesrv/namesrv.properties", "installation/conf/namesrv.properties"})
    void restriction_in_an_ignored_file_is_rejected(String name) throws Exception {
        file(home, "conf/namesrv.properties");
        Path ignored = file(home, name, "adminAllowCidrs=10.0.0.0/8");
        ConfigLoader loader = loader(
                home, "io.namesrv.installation", home.resolve("installation").toString());

        assertThatThrownBy(loader::load)
                .hasMessage("adminAllowCidrs: the server does not read restrictions from this file; move the line to"
                        + " the file for -c, from file " + ignored + ":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"clientAllowCidrs", "brokerAllowCidrs", "adminAllowCidrs", "adminToken", "aclEnable"})
    void restriction_cannot_be_emptied_at_run_time(String key) throws Exception {
        try (DynamicConfig config = new DynamicConfig(loaded(home))) {
            assertThatThrownBy(() -> config.update(new TreeMap<>(Map.of(key, ""))))
                    .hasMessageStartingWith(key + ": cannot change at run time");
        }
    }
}
