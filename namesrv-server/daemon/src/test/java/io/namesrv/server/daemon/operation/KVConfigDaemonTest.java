package io.namesrv.server.daemon.operation;

import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.GET_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.server.support.Request.putKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the requests for the key/value configuration (100, 101, 102 and 219) and its file. */
final class KVConfigDaemonTest {
    private static final String ORDER_TOPICS = "ORDER_TOPIC_CONFIG";
    private static final Request LIST = Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", "ns");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    @ParameterizedTest
    @EnumSource
    void stored_value_is_returned_by_key_and_in_the_list_of_its_namespace(SerializeType serializeType)
            throws Exception {
        Reply put = daemon.request(putKey("ns", "k", "v\"1ü").encodedAs(serializeType));

        Reply value = daemon.request(get("ns", "k").encodedAs(serializeType));
        Reply list = daemon.request(LIST.encodedAs(serializeType));

        assertThat(put).isEqualTo(Reply.SUCCESS);
        assertThat(value).isEqualTo(Reply.SUCCESS.with("value", "v\"1ü"));
        assertThat(list).isEqualTo(Reply.json("{\"table\":{\"k\":\"v\\\"1ü\"}}"));
    }

    @ParameterizedTest
    @EnumSource
    void second_put_replaces_the_value(SerializeType serializeType) throws Exception {
        daemon.request(putKey("ns", "k", "v1").encodedAs(serializeType));
        daemon.request(putKey("ns", "k", "v2").encodedAs(serializeType));

        assertThat(daemon.request(get("ns", "k").encodedAs(serializeType)))
                .isEqualTo(Reply.SUCCESS.with("value", "v2"));
    }

    @ParameterizedTest
    @EnumSource
    void missing_entry_gets_code_22_and_a_remark_with_its_name(SerializeType serializeType) throws Exception {
        Reply noNamespace = daemon.request(get("ns", "k").encodedAs(serializeType));
        Reply noList = daemon.request(LIST.encodedAs(serializeType));
        daemon.request(putKey("ns", "other", "v"));

        Reply noKey = daemon.request(get("ns", "k").encodedAs(serializeType));

        assertThat(List.of(noNamespace, noKey)).containsOnly(Reply.error(22, "No config item, Namespace: ns Key: k"));
        assertThat(noList).isEqualTo(Reply.error(22, "No config item, Namespace: ns"));
    }

    @ParameterizedTest
    @EnumSource
    void put_without_namespace_key_or_value_is_rejected(SerializeType serializeType) throws Exception {
        for (String field : List.of("namespace", "key")) {
            assertThat(daemon.request(putKey("ns", "k", "v").without(field).encodedAs(serializeType)))
                    .isEqualTo(Reply.error(1, "namespace or key is null"));
        }
        assertThat(daemon.request(Request.of(PUT_KV_CONFIG).encodedAs(serializeType)))
                .isEqualTo(Reply.error(1, "namespace or key is null"));
        assertThat(daemon.request(putKey("ns", "k", "v").without("value").encodedAs(serializeType)))
                .isEqualTo(Reply.error(1, "value is null"));
        assertThat(daemon.request(LIST).code()).isEqualTo(22);
        assertThat(daemon.dataFile("kvConfig.json")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource
    void deleting_the_last_key_removes_the_namespace(SerializeType serializeType) throws Exception {
        daemon.request(putKey("ns", "k1", "v"));
        daemon.request(putKey("ns", "k2", "v"));

        Reply first = daemon.request(delete("ns", "k1").encodedAs(serializeType));
        Reply listBetween = daemon.request(LIST);
        Reply last = daemon.request(delete("ns", "k2").encodedAs(serializeType));

        assertThat(List.of(first, last)).containsOnly(Reply.SUCCESS);
        assertThat(listBetween).isEqualTo(Reply.json("{\"table\":{\"k2\":\"v\"}}"));
        assertThat(daemon.request(LIST)).isEqualTo(Reply.error(22, "No config item, Namespace: ns"));
    }

    @ParameterizedTest
    @EnumSource
    void deleting_a_missing_key_succeeds(SerializeType serializeType) throws Exception {
        assertThat(daemon.request(delete("ns", "k").encodedAs(serializeType))).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(LIST).code()).isEqualTo(22);
    }

    @Test
    void file_is_written_in_apaches_format_before_the_response() throws Exception {
        daemon.request(putKey(ORDER_TOPICS, "t1", "b1:4;b2:4"));

        assertThat(daemon.dataFile("kvConfig.json"))
                .hasContent("{\"configTable\":{\"ORDER_TOPIC_CONFIG\":{\"t1\":\"b1:4;b2:4\"}}}");
    }

    @Test
    void configuration_survives_a_restart() throws Exception {
        daemon.request(putKey("ns", "k", "v"));
        daemon.request(putKey(ORDER_TOPICS, "t1", "b1:4"));
        daemon.request(delete(ORDER_TOPICS, "t1"));

        daemon.restart();

        assertThat(daemon.request(LIST)).isEqualTo(Reply.json("{\"table\":{\"k\":\"v\"}}"));
        assertThat(daemon.request(LIST.with("namespace", ORDER_TOPICS))).isEqualTo(Reply.json("{\"table\":{}}"));
    }

    @Test
    void acknowledged_changes_survive_a_kill() throws Exception {
        List<Request> puts = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            puts.add(putKey("ns", "k" + i, "v" + i));
        }
        try (DaemonConnection peer = daemon.connect()) {
            assertThat(peer.requestAll(puts)).containsOnly(Reply.SUCCESS);
        }
        Reply listBefore = daemon.request(LIST);

        daemon.restartAfterKill();

        assertThat(daemon.request(LIST)).isEqualTo(listBefore);
    }

    @Test
    void truncated_file_is_quarantined_and_the_backup_is_loaded() throws Exception {
        daemon.request(putKey("ns", "k", "v1"));
        daemon.request(putKey("ns", "k", "v2"));
        Path file = daemon.dataFile("kvConfig.json");
        Files.writeString(file, Files.readString(file).substring(0, 20));

        daemon.restart();

        assertThat(daemon.request(get("ns", "k"))).isEqualTo(Reply.SUCCESS.with("value", "v1"));
        assertThat(file.getParent().toFile().list((dir, name) -> name.startsWith("kvConfig.json.bad-")))
                .hasSize(1);
    }

    @Test
    void change_that_cannot_be_written_is_rejected_and_has_no_effect() throws Exception {
        daemon.request(putKey("ns", "k", "v1"));
        Path movedDirectory = daemon.home().resolve("aside");
        Files.move(daemon.home().resolve("namesrv"), movedDirectory);
        Files.writeString(daemon.home().resolve("namesrv"), "a file where the directory was");

        Reply put = daemon.request(putKey("ns", "k", "v2"));
        Reply delete = daemon.request(delete("ns", "k"));
        Reply value = daemon.request(get("ns", "k"));

        assertThat(List.of(put, delete))
                .containsOnly(Reply.error(
                        1,
                        "cannot write the key/value configuration, nothing was changed: cannot write "
                                + daemon.dataFile("kvConfig.json") + ": "
                                + daemon.home().resolve("namesrv")
                                + " already exists"));
        assertThat(value).isEqualTo(Reply.SUCCESS.with("value", "v1"));

        Files.delete(daemon.home().resolve("namesrv"));
        Files.move(movedDirectory, daemon.home().resolve("namesrv"));
        assertThat(daemon.request(putKey("ns", "k", "v3"))).isEqualTo(Reply.SUCCESS);
        assertThat(daemon.request(get("ns", "k"))).isEqualTo(Reply.SUCCESS.with("value", "v3"));
    }

    private static Request get(String namespace, String key) {
        return Request.of(GET_KV_CONFIG).with("namespace", namespace).with("key", key);
    }

    private static Request delete(String namespace, String key) {
        return Request.of(DELETE_KV_CONFIG).with("namespace", namespace).with("key", key);
    }
}
