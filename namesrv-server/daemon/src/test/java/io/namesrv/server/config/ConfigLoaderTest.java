package io.namesrv.server.config;

import static io.namesrv.server.config.ConfigFixtures.file;
import static io.namesrv.server.config.ConfigFixtures.loaded;
import static io.namesrv.server.config.ConfigFixtures.loader;
import static io.namesrv.server.config.ConfigFixtures.properties;
import static io.namesrv.server.config.ConfigFixtures.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.CidrSet;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigLoaderTest {
    @TempDir
    Path home;

    @Test
    void all_defaults_apply_without_a_file() throws Exception {
        LoadedConfig loaded = loader(home).load();

        assertThat(loaded.file()).isEmpty();
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.config().get(ConfigKeys.ROCKETMQ_HOME)).isEqualTo(home);
        assertThat(loaded.config().get(ConfigKeys.KV_CONFIG_PATH)).isEqualTo(home.resolve("namesrv/kvConfig.json"));
        assertThat(loaded.config().get(ConfigKeys.CONFIG_STORE_PATH))
                .isEqualTo(home.resolve("namesrv/namesrv.properties"));
        assertThat(loaded.config().get(ConfigKeys.PID_FILE))
                .isEqualTo(Optional.of(home.resolve("namesrv/namesrv.pid")));
        assertThat(loaded.config().get(ConfigKeys.ORDER_MESSAGE_ENABLE)).isFalse();
        assertThat(loaded.config().get(ConfigKeys.RETURN_ORDER_TOPIC_CONFIG_TO_BROKER))
                .isTrue();
        assertThat(loaded.config().get(ConfigKeys.SUPPORT_ACTING_MASTER)).isFalse();
        assertThat(loaded.config().get(ConfigKeys.NOTIFY_MIN_BROKER_ID_CHANGED)).isFalse();
        assertThat(loaded.config().get(ConfigKeys.DELETE_TOPIC_WITH_BROKER_REGISTRATION))
                .isFalse();
        assertThat(loaded.config().get(ConfigKeys.ENABLE_ALL_TOPIC_LIST)).isTrue();
        assertThat(loaded.config().get(ConfigKeys.ENABLE_TOPIC_LIST)).isTrue();
        assertThat(loaded.config().get(ConfigKeys.ROUTE_DIFF_ENABLE)).isTrue();
        assertThat(loaded.config().get(ConfigKeys.NEED_WAIT_FOR_SERVICE)).isFalse();
        assertThat(loaded.config().get(ConfigKeys.WAIT_SECONDS_FOR_SERVICE)).isEqualTo(Duration.ofSeconds(45));
        assertThat(loaded.config().get(ConfigKeys.ORDER_CONF_CHECK)).isEqualTo(Strictness.WARN);
        assertThat(loaded.config().get(ConfigKeys.PERM_WIPE_STICKY)).isFalse();
        assertThat(loaded.config().get(ConfigKeys.SCAN_NOT_ACTIVE_BROKER_INTERVAL))
                .isEqualTo(Duration.ofSeconds(5));
        assertThat(loaded.config().get(ConfigKeys.BROKER_EXPIRED_TIME_MILLIS)).isEqualTo(Duration.ofMinutes(2));
        assertThat(loaded.config().get(ConfigKeys.EVICTION_MISSES)).isEqualTo(1);
        assertThat(loaded.config().get(ConfigKeys.EVICTION_BRAKE)).isFalse();
        assertThat(loaded.config().get(ConfigKeys.CLIENT_REQUEST_THREAD_POOL_NUMS))
                .isEqualTo(8);
        assertThat(loaded.config().get(ConfigKeys.CLIENT_REQUEST_THREAD_POOL_QUEUE_CAPACITY))
                .isEqualTo(50_000);
        assertThat(loaded.config().get(ConfigKeys.DEFAULT_THREAD_POOL_NUMS)).isEqualTo(16);
        assertThat(loaded.config().get(ConfigKeys.DEFAULT_THREAD_POOL_QUEUE_CAPACITY))
                .isEqualTo(10_000);
        assertThat(loaded.config().get(ConfigKeys.UN_REGISTER_BROKER_QUEUE_CAPACITY))
                .isEqualTo(3000);
        assertThat(loaded.config().get(ConfigKeys.PROTOCOL_VERSION)).isEqualTo(479);
        assertThat(loaded.config().get(ConfigKeys.SLOW_REQUEST_MILLIS)).isEqualTo(Duration.ofMillis(100));
        assertThat(loaded.config().get(ConfigKeys.BIND_ADDRESS)).isEqualTo("0.0.0.0");
        assertThat(loaded.config().get(ConfigKeys.LISTEN_PORT)).isEqualTo(9876);
        assertThat(loaded.config().get(ConfigKeys.SERVER_SELECTOR_THREADS)).isEqualTo(3);
        assertThat(loaded.config().get(ConfigKeys.SERVER_CHANNEL_MAX_IDLE_TIME_SECONDS))
                .isEqualTo(Duration.ofMinutes(2));
        assertThat(loaded.config().get(ConfigKeys.SERVER_SOCKET_BACKLOG)).isEqualTo(1024);
        assertThat(loaded.config().get(ConfigKeys.SERVER_SOCKET_SND_BUF_SIZE)).isEqualTo(0);
        assertThat(loaded.config().get(ConfigKeys.SERVER_SOCKET_RCV_BUF_SIZE)).isEqualTo(0);
        assertThat(loaded.config().writeBufferWaterMark().high()).isEqualTo(1 << 20);
        assertThat(loaded.config().writeBufferWaterMark().low()).isEqualTo(256 << 10);
        assertThat(loaded.config().get(ConfigKeys.SERVER_POOLED_BYTE_BUF_ALLOCATOR_ENABLE))
                .isTrue();
        assertThat(loaded.config().get(ConfigKeys.SERVER_ONEWAY_SEMAPHORE_VALUE))
                .isEqualTo(256);
        assertThat(loaded.config().get(ConfigKeys.PROXY_PROTOCOL_FROM)).isEqualTo(CidrSet.NONE);
        assertThat(loaded.config().shutdownWait()).isEqualTo(Duration.ZERO);
        assertThat(loaded.config().get(LimitKeys.FRAME_MAX_LENGTH)).isEqualTo(1 << 24);
        assertThat(loaded.config().get(LimitKeys.HEADER_MAX_LENGTH)).isEqualTo(1 << 20);
        assertThat(loaded.config().get(LimitKeys.EXT_FIELDS_MAX)).isEqualTo(256);
        assertThat(loaded.config().get(LimitKeys.EXT_FIELD_NAME_MAX)).isEqualTo(256);
        assertThat(loaded.config().get(LimitKeys.EXT_FIELD_VALUE_MAX)).isEqualTo(64 << 10);
        assertThat(loaded.config().get(LimitKeys.KV_VALUE_MAX)).isEqualTo(1 << 20);
        assertThat(loaded.config().get(LimitKeys.JSON_MAX_DEPTH)).isEqualTo(32);
        assertThat(loaded.config().get(LimitKeys.JSON_MAX_NUMBER_LENGTH)).isEqualTo(64);
        assertThat(loaded.config().get(LimitKeys.BODY_MAX_DECOMPRESSED)).isEqualTo(64 << 20);
        assertThat(loaded.config().get(LimitKeys.FRAME_DEADLINE_MILLIS)).isEqualTo(Duration.ofSeconds(30));
        assertThat(loaded.config().get(LimitKeys.HANDSHAKE_DEADLINE_MILLIS)).isEqualTo(Duration.ofSeconds(10));
        assertThat(loaded.config().get(LimitKeys.CHANNEL_PENDING_MAX)).isEqualTo(1024);
        assertThat(loaded.config().get(LimitKeys.CHANNEL_OUTBOUND_MAX)).isEqualTo(8 << 20);
        assertThat(loaded.config().get(LimitKeys.CONNECTIONS_MAX)).isEqualTo(1_000_000);
        assertThat(loaded.config().get(LimitKeys.CONNECTIONS_PER_IP_MAX)).isEqualTo(1_000_000);
        assertThat(loaded.config().get(LimitKeys.REGISTRATION_IN_FLIGHT_MAX)).isEqualTo(256 << 20);
        assertThat(loaded.config().get(LimitKeys.OUTBOUND_TOTAL_MAX)).isEqualTo(128 << 20);
        assertThat(loaded.config().get(LimitKeys.ROUTE_WAITERS_MAX)).isEqualTo(10_000);
        assertThat(loaded.config().routeTableLimits())
                .isEqualTo(new RouteTableLimits(50_000_000, 1_000_000, 10_000, 1000, 64, 1000, 16L << 30));
        assertThat(loaded.config().kvLimits()).isEqualTo(new KVConfigManager.Limits(1000, 100_000, 4 << 20, 64 << 20));
        assertThat(loaded.config().get(ConfigKeys.NAME_CHECK)).isEqualTo(Strictness.WARN);
        assertThat(loaded.config().get(LimitKeys.TOPIC_NAME_MAX)).isEqualTo(1024);
        assertThat(loaded.config().get(LimitKeys.BROKER_NAME_MAX)).isEqualTo(1024);
        assertThat(loaded.config().get(LimitKeys.CLUSTER_NAME_MAX)).isEqualTo(1024);
        assertThat(loaded.config().get(LimitKeys.ADDRESS_MAX)).isEqualTo(1024);
    }

    @Test
    void system_property_overrides_environment_and_environment_overrides_file() throws Exception {
        Path file = file(home, "given.properties", "listenPort=1", "serverSelectorThreads=1", "protocolVersion=1");
        ConfigLoader loader = new ConfigLoader(
                with(properties(home), "namesrv.listenPort", "3"),
                Map.of("NAMESRV_CONF_LISTEN_PORT", "2", "NAMESRV_CONF_SERVER_SELECTOR_THREADS", "2"));

        LoadedConfig loaded = loader.load(file);

        assertThat(loaded.config().get(ConfigKeys.LISTEN_PORT)).isEqualTo(3);
        assertThat(loaded.config().get(ConfigKeys.SERVER_SELECTOR_THREADS)).isEqualTo(2);
        assertThat(loaded.config().get(ConfigKeys.PROTOCOL_VERSION)).isEqualTo(1);
        assertThat(loaded.config().source(ConfigKeys.LISTEN_PORT)).hasToString("system property namesrv.listenPort");
        assertThat(loaded.config().source(ConfigKeys.SERVER_SELECTOR_THREADS))
                .hasToString("environment NAMESRV_CONF_SERVER_SELECTOR_THREADS");
        assertThat(loaded.config().source(ConfigKeys.PROTOCOL_VERSION)).hasToString("file " + file);
        assertThat(loaded.config().source(ConfigKeys.BIND_ADDRESS)).hasToString("default");
        assertThat(loaded.configValues().changed())
                .contains(
                        "listenPort=3 source=\"system property namesrv.listenPort\"",
                        "protocolVersion=1 source=\"file " + file + "\"")
                .noneMatch(line -> line.startsWith("bindAddress"));
    }

    @Test
    void comments_in_a_variable_with_several_lines_hide_no_entry() throws Exception {
        String list = "# office\n10.0.0.0/8 # wired\n# remote\n192.168.0.0/16 # vpn\n";

        LoadedConfig loaded =
                new ConfigLoader(properties(home), Map.of("NAMESRV_CONF_CLIENT_ALLOW_CIDRS", list)).load();

        CidrSet allowed = loaded.config().get(ConfigKeys.CLIENT_ALLOW_CIDRS);
        assertThat(List.of("10.0.0.1", "192.168.0.1", "203.0.113.1"))
                .filteredOn(host -> allowed.contains(new InetSocketAddress(host, 1)))
                .containsExactly("10.0.0.1", "192.168.0.1");
    }

    @Test
    void loading_fails_on_an_invalid_value_with_key_value_expectation_and_source() throws Exception {
        Path file = file(home, "given.properties", "listenPort=99999");

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loader(home).load(file))
                .withMessage("listenPort: 99999 (expected: 0..65535), from file " + file + ":1");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(
                        () -> new ConfigLoader(properties(home), Map.of("NAMESRV_CONF_LISTEN_PORT", "tcp://10.0.0.1:1"))
                                .load())
                .withMessage(
                        "listenPort: tcp://10.0.0.1:1 (expected: 0..65535), from environment NAMESRV_CONF_LISTEN_PORT");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loader(home, "com.rocketmq.remoting.frameMaxLength", "16m")
                        .load())
                .withMessage("frameMaxLength: 16m (expected: 0..2147483647),"
                        + " from system property com.rocketmq.remoting.frameMaxLength");
    }

    @Test
    void loading_fails_if_controller_or_cluster_test_is_enabled() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loaded(home, "enableControllerInNamesrv=true"))
                .withMessageContaining("enableControllerInNamesrv: true")
                .withMessageContaining("run Apache's bin/mqcontroller");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loaded(home, "clusterTest=true"))
                .withMessageContaining("clusterTest: true (not supported");
    }

    @Test
    void file_is_read_as_java_properties_in_utf_8() throws Exception {
        LoadedConfig loaded = loaded(
                home,
                "# comment",
                "  productEnvName :  名\\u0041 ",
                "bindAddress=127.0.\\",
                "   0.1",
                "listenPort = 1234  ");

        assertThat(loaded.config().get(ConfigKeys.PRODUCT_ENV_NAME)).isEqualTo("名A");
        assertThat(loaded.config().get(ConfigKeys.BIND_ADDRESS)).isEqualTo("127.0.0.1");
        assertThat(loaded.config().get(ConfigKeys.LISTEN_PORT)).isEqualTo(1234);
    }

    @Test
    void file_that_is_not_utf_8_is_read_as_iso_8859_1() throws Exception {
        Path file = home.resolve("given.properties");
        Files.writeString(file, "# caf\u00E9\nproductEnvName=\u00E9\nlistenPort=7\n", StandardCharsets.ISO_8859_1);

        LoadedConfig loaded = loader(home).load(file);

        assertThat(loaded.config().get(ConfigKeys.PRODUCT_ENV_NAME)).isEqualTo("\u00E9");
        assertThat(loaded.config().get(ConfigKeys.LISTEN_PORT)).isEqualTo(7);
    }

    @Test
    void first_key_after_a_byte_order_mark_is_read() throws Exception {
        assertThat(loaded(home, "\uFEFFlistenPort=7").config().get(ConfigKeys.LISTEN_PORT))
                .isEqualTo(7);
    }

    @Test
    void loading_fails_if_the_command_line_file_is_missing_or_invalid() throws Exception {
        Path missing = home.resolve("missing.properties");
        Path broken = file(home, "broken.properties", "a=\\u12");

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loader(home).load(missing))
                .withMessageContaining(missing.toString())
                .withMessageContaining("no such file");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loader(home).load(home))
                .withMessageContaining("cannot read " + home);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loader(home).load(broken))
                .withMessageContaining(broken.toString())
                .withMessageContaining("line 1: a: after \\u, four hexadecimal digits are missing");
        assertThat(broken).as("the file of an operator is not renamed").exists();
    }

    @Test
    void home_comes_from_the_system_property_or_the_environment() throws Exception {
        Map<String, String> userHome = Map.of("user.home", home.toString());
        Map<String, String> variables = Map.of("ROCKETMQ_HOME", "/from/variable");

        assertThat(new ConfigLoader(userHome, variables).load().config().get(ConfigKeys.ROCKETMQ_HOME))
                .isEqualTo(Path.of("/from/variable"));
        assertThat(new ConfigLoader(with(userHome, "rocketmq.home.dir", " "), variables)
                        .load()
                        .config()
                        .get(ConfigKeys.ROCKETMQ_HOME))
                .isEqualTo(Path.of("/from/variable"));
        assertThat(new ConfigLoader(with(userHome, "rocketmq.home.dir", "/from/property"), variables)
                        .load()
                        .config()
                        .get(ConfigKeys.ROCKETMQ_HOME))
                .isEqualTo(Path.of("/from/property"));
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> new ConfigLoader(userHome, Map.of()).load())
                .withMessage(ConfigLoader.HOME_MISSING);
    }

    @Test
    void server_worker_threads_of_a_4_9_file_set_the_request_threads() throws Exception {
        assertThat(loaded(home, "serverWorkerThreads=64").config().get(ConfigKeys.DEFAULT_THREAD_POOL_NUMS))
                .isEqualTo(64);
        assertThat(loaded(home, "serverWorkerThreads=4").config().get(ConfigKeys.DEFAULT_THREAD_POOL_NUMS))
                .isEqualTo(16);
        assertThat(loaded(home, "serverWorkerThreads=64", "defaultThreadPoolNums=5")
                        .config()
                        .get(ConfigKeys.DEFAULT_THREAD_POOL_NUMS))
                .isEqualTo(5);
        assertThat(loader(home, "namesrv.serverWorkerThreads", "64")
                        .load()
                        .config()
                        .get(ConfigKeys.DEFAULT_THREAD_POOL_NUMS))
                .isEqualTo(16);
        assertThat(loaded(home, "serverWorkerThreads=64").config().source(ConfigKeys.DEFAULT_THREAD_POOL_NUMS))
                .hasToString("derived from serverWorkerThreads");
    }

    @Test
    void system_properties_of_apaches_name_server_override_defaults() throws Exception {
        LoadedConfig loaded = new ConfigLoader(
                        with(
                                properties(home),
                                "com.rocketmq.remoting.frameMaxLength",
                                "1000",
                                "com.rocketmq.remoting.socket.sndbuf.size",
                                "2000",
                                "com.rocketmq.remoting.socket.rcvbuf.size",
                                "3000"),
                        Map.of())
                .load(file(home, "given.properties", "serverSocketRcvBufSize=4000"));

        assertThat(loaded.config().get(LimitKeys.FRAME_MAX_LENGTH)).isEqualTo(1000);
        assertThat(loaded.config().get(ConfigKeys.SERVER_SOCKET_SND_BUF_SIZE)).isEqualTo(2000);
        assertThat(loaded.config().get(ConfigKeys.SERVER_SOCKET_RCV_BUF_SIZE)).isEqualTo(4000);
    }

    @Test
    void water_marks_need_both_values_and_the_right_order() throws Exception {
        NamesrvConfig both = loaded(home, "writeBufferHighWaterMark=10", "writeBufferLowWaterMark=5")
                .config();
        NamesrvConfig one = loaded(home, "writeBufferLowWaterMark=5").config();

        assertThat(both.writeBufferWaterMark().high()).isEqualTo(10);
        assertThat(both.writeBufferWaterMark().low()).isEqualTo(5);
        assertThat(one.writeBufferWaterMark().high()).isEqualTo(1 << 20);
        assertThat(one.writeBufferWaterMark().low()).isEqualTo(256 << 10);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> loaded(home, "writeBufferHighWaterMark=5", "writeBufferLowWaterMark=10"))
                .withMessageContaining("writeBufferLowWaterMark: 10 (expected: at most writeBufferHighWaterMark");
    }

    @Test
    void shutdown_wait_applies_only_if_graceful_shutdown_is_enabled() throws Exception {
        assertThat(loaded(home, "shutdownWaitTimeSeconds=7").config().shutdownWait())
                .isZero();
        assertThat(loaded(home, "shutdownWaitTimeSeconds=7", "enableShutdownGracefully=true")
                        .config()
                        .shutdownWait())
                .isEqualTo(Duration.ofSeconds(7));
    }

    @Test
    void empty_pid_file_setting_disables_the_file() throws Exception {
        assertThat(loaded(home, "pidFile=").config().get(ConfigKeys.PID_FILE)).isEmpty();
    }

    @Test
    void second_load_does_not_see_the_file_of_the_first() throws Exception {
        ConfigLoader loader = loader(home);
        assertThat(loader.load(file(home, "first.properties", "listenPort=7", "colour=red"))
                        .warnings())
                .hasSize(1);

        LoadedConfig second = loader.load();

        assertThat(second.config().get(ConfigKeys.LISTEN_PORT)).isEqualTo(9876);
        assertThat(second.warnings()).isEmpty();
    }
}
