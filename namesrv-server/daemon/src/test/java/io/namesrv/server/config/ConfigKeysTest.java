package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConfigKeysTest {
    @Test
    void every_declared_key_is_listed_once() throws IllegalAccessException {
        Set<Object> declared = new HashSet<>();
        for (Class<?> declaring : List.of(ConfigKeys.class, LimitKeys.class)) {
            for (Field field : declaring.getDeclaredFields()) {
                if (field.getType() == ConfigKey.class) {
                    declared.add(field.get(null));
                }
            }
        }
        List<Object> listed = new ArrayList<>(ConfigKeys.ALL);

        assertThat(listed).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(declared);
    }

    @Test
    void every_key_has_a_valid_default_and_a_description() throws ConfigException {
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            assertThat(key.normalize(key.defaultText())).isEqualTo(key.defaultText());
            assertThat(key.doc()).as(key.name()).endsWith(".").doesNotContain("\n");
        }
    }

    @Test
    void all_keys_of_apaches_name_server_exist_with_the_same_defaults() {
        List<String> defaults = List.of(
                "kvConfigPath=${user.home}/namesrv/kvConfig.json",
                "configStorePath=${user.home}/namesrv/namesrv.properties",
                "productEnvName=center",
                "clusterTest=false",
                "orderMessageEnable=false",
                "returnOrderTopicConfigToBroker=true",
                "clientRequestThreadPoolNums=8",
                "defaultThreadPoolNums=16",
                "clientRequestThreadPoolQueueCapacity=50000",
                "defaultThreadPoolQueueCapacity=10000",
                "scanNotActiveBrokerInterval=5000",
                "unRegisterBrokerQueueCapacity=3000",
                "supportActingMaster=false",
                "enableAllTopicList=true",
                "enableTopicList=true",
                "notifyMinBrokerIdChanged=false",
                "enableControllerInNamesrv=false",
                "needWaitForService=false",
                "waitSecondsForService=45",
                "deleteTopicWithBrokerRegistration=false",
                "configBlackList=configBlackList;configStorePath;kvConfigPath",
                "listenPort=9876",
                "bindAddress=0.0.0.0",
                "serverWorkerThreads=8",
                "serverCallbackExecutorThreads=0",
                "serverSelectorThreads=3",
                "serverOnewaySemaphoreValue=256",
                "serverAsyncSemaphoreValue=64",
                "serverChannelMaxIdleTimeSeconds=120",
                "serverSocketSndBufSize=0",
                "serverSocketRcvBufSize=0",
                "writeBufferHighWaterMark=0",
                "writeBufferLowWaterMark=0",
                "serverSocketBacklog=1024",
                "serverNettyWorkerGroupEnable=true",
                "serverPooledByteBufAllocatorEnable=true",
                "enableShutdownGracefully=false",
                "shutdownWaitTimeSeconds=30",
                "useEpollNativeSelector=false");

        List<String> declared = new ArrayList<>();
        ConfigKeys.ALL.forEach(key -> declared.add(key.name() + "=" + key.defaultText()));

        assertThat(declared).containsAll(defaults).contains("rocketmqHome=");
    }

    @Test
    void only_keys_that_take_effect_immediately_are_updatable() {
        List<String> updatable = ConfigKeys.ALL.stream()
                .filter(ConfigKey::isUpdatable)
                .map(ConfigKey::name)
                .toList();

        assertThat(updatable)
                .containsExactly(
                        "checksSilenced",
                        "deleteTopicWithBrokerRegistration",
                        "enableAllTopicList",
                        "enableTopicList",
                        "evictionBrake",
                        "evictionMisses",
                        "logLevel",
                        "needWaitForService",
                        "notifyMinBrokerIdChanged",
                        "nsaddrList",
                        "orderConfCheck",
                        "orderMessageEnable",
                        "permWipeSticky",
                        "productEnvName",
                        "repairFromPeers",
                        "returnOrderTopicConfigToBroker",
                        "routeDiffEnable",
                        "routeOrder",
                        "silentBrokerWriteStop",
                        "slowRequestMillis",
                        "supportActingMaster",
                        "waitSecondsForService");
    }

    @Test
    void environment_variable_is_the_key_in_upper_snake_case() {
        assertThat(ConfigKeys.LISTEN_PORT.environmentName()).isEqualTo("NAMESRV_CONF_LISTEN_PORT");
        assertThat(ConfigKeys.UN_REGISTER_BROKER_QUEUE_CAPACITY.environmentName())
                .isEqualTo("NAMESRV_CONF_UN_REGISTER_BROKER_QUEUE_CAPACITY");
    }

    @Test
    void numbers_must_be_decimal_and_within_their_range() throws ConfigException {
        assertThat(parse(ConfigKeys.LISTEN_PORT, "0")).isZero();
        assertThat(parse(ConfigKeys.LISTEN_PORT, " 65535 ")).isEqualTo(65535);
        for (String bad :
                List.of("", "65536", "-1", "99999", "0x10", "1e3", "9_876", "+1", "1.0", "٣", "abc", "9".repeat(30))) {
            assertThatExceptionOfType(ConfigException.class)
                    .isThrownBy(() -> parse(ConfigKeys.LISTEN_PORT, bad))
                    .withMessage("listenPort: " + bad + " (expected: 0..65535)");
        }
    }

    @Test
    void long_values_are_accepted_up_to_their_maximum() throws ConfigException {
        ConfigKey<Long> key = LimitKeys.KV_TOTAL_MAX;

        assertThat(parse(key, "9223372036854775807")).isEqualTo(Long.MAX_VALUE);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> parse(key, "9223372036854775808"))
                .withMessage("kvTotalMax: 9223372036854775808 (expected: 0..9223372036854775807)");
    }

    @Test
    void booleans_are_case_insensitive() throws ConfigException {
        assertThat(parse(ConfigKeys.ENABLE_TOPIC_LIST, "TRUE")).isTrue();
        assertThat(parse(ConfigKeys.ENABLE_TOPIC_LIST, "False ")).isFalse();
        for (String bad : List.of("", "yes", "1", "truE!")) {
            assertThatExceptionOfType(ConfigException.class)
                    .isThrownBy(() -> parse(ConfigKeys.ENABLE_TOPIC_LIST, bad))
                    .withMessage("enableTopicList: " + bad + " (expected: true or false)");
        }
    }

    @Test
    void choices_are_case_insensitive() throws ConfigException {
        assertThat(parse(ConfigKeys.NAME_CHECK, "STRICT")).isEqualTo(Strictness.STRICT);
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> parse(ConfigKeys.NAME_CHECK, "lax"))
                .withMessage("nameCheck: lax (expected: warn or strict)");
    }

    @Test
    void only_optional_paths_can_be_empty() throws ConfigException {
        assertThat(parse(ConfigKeys.PID_FILE, "")).isEmpty();
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> parse(ConfigKeys.KV_CONFIG_PATH, " "))
                .withMessage("kvConfigPath:   (expected: a path)");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> parse(ConfigKeys.PID_FILE, "a\0b"))
                .withMessage("pidFile: a\\u0000b (expected: a path)");
    }

    @Test
    void unsupported_features_are_rejected_with_a_reason() throws ConfigException {
        assertThat(parse(ConfigKeys.ENABLE_CONTROLLER_IN_NAMESRV, "false")).isFalse();
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> parse(ConfigKeys.ENABLE_CONTROLLER_IN_NAMESRV, "true"))
                .withMessageContaining("bin/mqcontroller");
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> parse(ConfigKeys.CLUSTER_TEST, "true"))
                .withMessageContaining("not supported");
    }

    @Test
    void error_message_hides_a_secret_value() {
        ConfigKey<Integer> pin =
                new ConfigKey<>("pin", ValueType.NON_NEGATIVE, 0).secret().doc("A secret.");

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> parse(pin, "hunter2"))
                .withMessage("pin: *** (expected: 0..2147483647)");
    }

    private static <T> T parse(ConfigKey<T> key, String text) throws ConfigException {
        return ConfigValue.parse(key, text, ConfigSource.DEFAULT).value();
    }
}
