package io.namesrv.remoting;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.BROKER_HEARTBEAT;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_MEMBER_GROUP;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS;
import static io.namesrv.remoting.protocol.RequestCode.GET_TOPICS_BY_CLUSTER;
import static io.namesrv.remoting.protocol.RequestCode.GET_UNIT_TOPIC_LIST;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.QUERY_DATA_VERSION;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.UNREGISTER_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.RequestCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerTypeTest {
    private static PeerType after(String codes) {
        PeerType kind = PeerType.UNKNOWN;
        for (String code : codes.strip().split(" ", -1)) {
            kind = kind.after(Integer.parseInt(code));
        }
        return kind;
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                REGISTER_BROKER,
                UNREGISTER_BROKER,
                REGISTER_TOPIC_IN_NAMESRV,
                QUERY_DATA_VERSION,
                GET_BROKER_MEMBER_GROUP,
                BROKER_HEARTBEAT
            })
    void broker_requests_identify_a_broker(int code) {
        assertThat(PeerType.UNKNOWN.after(code)).isEqualTo(PeerType.BROKER);
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                PUT_KV_CONFIG,
                DELETE_KV_CONFIG,
                GET_BROKER_CLUSTER_INFO,
                WIPE_WRITE_PERM_OF_BROKER,
                GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                DELETE_TOPIC_IN_NAMESRV,
                GET_KVLIST_BY_NAMESPACE,
                GET_TOPICS_BY_CLUSTER,
                GET_SYSTEM_TOPIC_LIST_FROM_NS,
                GET_UNIT_TOPIC_LIST,
                GET_HAS_UNIT_SUB_TOPIC_LIST,
                GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST,
                UPDATE_NAMESRV_CONFIG,
                GET_NAMESRV_CONFIG,
                ADD_WRITE_PERM_OF_BROKER
            })
    void admin_requests_identify_an_admin_tool(int code) {
        assertThat(PeerType.UNKNOWN.after(code)).isEqualTo(PeerType.ADMIN);
    }

    @ParameterizedTest
    @ValueSource(ints = {GET_KV_CONFIG, GET_ROUTEINFO_BY_TOPIC})
    void route_queries_identify_a_client(int code) {
        assertThat(PeerType.UNKNOWN.after(code)).isEqualTo(PeerType.CLIENT);
    }

    @ParameterizedTest
    @CsvSource({
        "105 103, BROKER",
        "103 105, BROKER",
        "106 103, BROKER",
        "103 106 318 105, BROKER",
        "105 106, ADMIN",
        "106 105, ADMIN",
        "4711, UNKNOWN",
        "4711 105 4711, CLIENT",
        "106 4711, ADMIN",
        "905, UNKNOWN"
    })
    void highest_type_wins_in_any_order(String codes, PeerType kind) {
        assertThat(after(codes)).isEqualTo(kind);
    }

    @Test
    void every_supported_request_identifies_a_type() throws Exception {
        for (Field code : RequestCode.class.getFields()) {
            if (Modifier.isStatic(code.getModifiers())
                    && code.getInt(null) != RequestCode.NOTIFY_MIN_BROKER_ID_CHANGE) {
                assertThat(PeerType.of(code.getInt(null))).as(code.getName()).isNotEqualTo(PeerType.UNKNOWN);
            }
        }
    }
}
