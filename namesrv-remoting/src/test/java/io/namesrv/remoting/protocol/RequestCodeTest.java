package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the numbers on the wire. The other tests use the constants, so they would not notice a wrong number. */
class RequestCodeTest {
    @ParameterizedTest
    @CsvSource({
        "PUT_KV_CONFIG, 100",
        "GET_KV_CONFIG, 101",
        "DELETE_KV_CONFIG, 102",
        "REGISTER_BROKER, 103",
        "UNREGISTER_BROKER, 104",
        "GET_ROUTEINFO_BY_TOPIC, 105",
        "GET_BROKER_CLUSTER_INFO, 106",
        "WIPE_WRITE_PERM_OF_BROKER, 205",
        "GET_ALL_TOPIC_LIST_FROM_NAMESERVER, 206",
        "DELETE_TOPIC_IN_NAMESRV, 216",
        "REGISTER_TOPIC_IN_NAMESRV, 217",
        "GET_KVLIST_BY_NAMESPACE, 219",
        "GET_TOPICS_BY_CLUSTER, 224",
        "GET_SYSTEM_TOPIC_LIST_FROM_NS, 304",
        "GET_UNIT_TOPIC_LIST, 311",
        "GET_HAS_UNIT_SUB_TOPIC_LIST, 312",
        "GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST, 313",
        "UPDATE_NAMESRV_CONFIG, 318",
        "GET_NAMESRV_CONFIG, 319",
        "QUERY_DATA_VERSION, 322",
        "ADD_WRITE_PERM_OF_BROKER, 327",
        "GET_BROKER_MEMBER_GROUP, 901",
        "BROKER_HEARTBEAT, 904",
        "NOTIFY_MIN_BROKER_ID_CHANGE, 905"
    })
    void constant_has_the_number_that_rocketmq_uses(String name, int code) throws ReflectiveOperationException {
        assertThat(RequestCode.class.getField(name).getInt(null)).isEqualTo(code);
    }

    @Test
    void every_code_has_the_name_of_its_constant() throws IllegalAccessException {
        for (Field constant : RequestCode.class.getFields()) {
            assertThat(RequestCode.name(constant.getInt(null))).isEqualTo(constant.getName());
        }
    }
}
