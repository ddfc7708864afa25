package io.namesrv.remoting;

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
    @ValueSource(ints = {103, 104, 217, 322, 901, 904})
    void broker_requests_identify_a_broker(int code) {
        assertThat(PeerType.UNKNOWN.after(code)).isEqualTo(PeerType.BROKER);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 102, 106, 205, 206, 216, 219, 224, 304, 311, 312, 313, 318, 319, 327})
    void admin_requests_identify_an_admin_tool(int code) {
        assertThat(PeerType.UNKNOWN.after(code)).isEqualTo(PeerType.ADMIN);
    }

    @ParameterizedTest
    @ValueSource(ints = {101, 105})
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
