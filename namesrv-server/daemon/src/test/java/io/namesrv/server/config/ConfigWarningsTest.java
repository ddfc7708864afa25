package io.namesrv.server.config;

import static io.namesrv.server.config.ConfigFixtures.loaded;
import static io.namesrv.server.config.ConfigFixtures.properties;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.kv.KVConfigManager;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigWarningsTest {
    @TempDir
    Path home;

    @Test
    void unknown_keys_cause_one_warning_each_with_the_most_similar_key() throws Exception {
        String source = ", from file " + home.resolve("given.properties") + ":";

        List<String> warnings = loaded(home, "listenPrt=1", "ListenPort=1", "nothingLikeIt=1", "line\\nbreak=1")
                .warnings();

        assertThat(warnings)
                .containsExactly(
                        "unknown setting listenPrt (did you mean listenPort?)" + source + 1,
                        "unknown setting ListenPort (did you mean listenPort?)" + source + 2,
                        "unknown setting nothingLikeIt" + source + 3,
                        "unknown setting line\\u000Abreak" + source + 4);
    }

    @Test
    void keys_of_clients_and_the_controller_cause_no_warning() throws Exception {
        LoadedConfig loaded = loaded(
                home,
                "clientWorkerThreads=4",
                "clientChannelMaxIdleTimeSeconds=120",
                "clientNewInSomeLaterRelease=1",
                "connectTimeoutMillis=3000",
                "controllerDLegerGroup=g",
                "enableElectUncleanMaster=false",
                "jraftConfig.jRaftGroupId=g",
                "jRaftServerId=n0");

        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.configValues().text(9876))
                .contains("clientWorkerThreads=4\n", "controllerDLegerGroup=g\n", "jRaftServerId=n0\n");
    }

    @Test
    void misspelt_key_with_the_prefix_of_client_keys_causes_a_warning() throws Exception {
        assertThat(loaded(home, "clientRequestThreadPoolNum=4").warnings())
                .containsExactly(
                        "unknown setting clientRequestThreadPoolNum (did you mean clientRequestThreadPoolNums?)"
                                + ", from file " + home.resolve("given.properties") + ":1");
    }

    @Test
    void environment_variable_without_a_matching_key_causes_a_warning() throws Exception {
        LoadedConfig loaded = new ConfigLoader(
                        properties(home), Map.of("NAMESRV_CONF_LISTENPORT", "1", "NAMESRV_ADDR", "a:1", "PATH", "/bin"))
                .load();

        assertThat(loaded.warnings())
                .containsExactly("unknown setting, from environment NAMESRV_CONF_LISTENPORT"
                        + " (did you mean NAMESRV_CONF_LISTEN_PORT?)");
    }

    @Test
    void idle_time_below_the_broker_interval_causes_a_warning() throws Exception {
        assertThat(loaded(home, "serverChannelMaxIdleTimeSeconds=34").warnings())
                .containsExactly(
                        "serverChannelMaxIdleTimeSeconds: 34 disconnects healthy brokers, because they send only every 30"
                                + " seconds (expected: 35 or more)");
        assertThat(loaded(home, "serverChannelMaxIdleTimeSeconds=35").warnings())
                .isEmpty();
    }

    @Test
    void disabled_limit_causes_a_warning_and_has_no_bound() throws Exception {
        LoadedConfig loaded = loaded(home, "frameMaxLength=0", "serverChannelMaxIdleTimeSeconds=0");

        assertThat(loaded.warnings())
                .containsExactly(
                        "serverChannelMaxIdleTimeSeconds: 0 disables this limit",
                        "frameMaxLength: 0 disables this limit");
        assertThat(loaded.config().get(LimitKeys.FRAME_MAX_LENGTH)).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void every_limit_can_be_disabled() throws Exception {
        String[] lines = LimitKeys.ALL.stream().map(key -> key.name() + "=0").toArray(String[]::new);

        LoadedConfig loaded = loaded(home, lines);

        assertThat(loaded.warnings())
                .containsExactlyElementsOf(LimitKeys.ALL.stream()
                        .map(key -> key.name() + ": 0 disables this limit")
                        .toList());
        assertThat(loaded.config().get(LimitKeys.CONNECTIONS_MAX)).isEqualTo(Integer.MAX_VALUE);
        assertThat(loaded.config().get(LimitKeys.CONNECTIONS_PER_IP_MAX)).isEqualTo(Integer.MAX_VALUE);
        assertThat(loaded.config().get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX)).isEqualTo(Long.MAX_VALUE);
        assertThat(loaded.config().get(LimitKeys.OUTBOUND_TOTAL_MAX)).isEqualTo(Long.MAX_VALUE);
        assertThat(loaded.config().get(LimitKeys.ROUTE_WAITERS_MAX)).isEqualTo(Integer.MAX_VALUE);
        assertThat(loaded.config().routeTableLimits()).isEqualTo(RouteTableLimits.NONE);
        assertThat(loaded.config().kvLimits()).isEqualTo(KVConfigManager.Limits.NONE);
    }
}
