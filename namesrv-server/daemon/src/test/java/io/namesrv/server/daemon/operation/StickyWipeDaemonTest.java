package io.namesrv.server.daemon.operation;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests codes 205 and 327 with permWipeSticky: a broker has no write permission until an operator restores it. */
final class StickyWipeDaemonTest {
    private static final Request WIPE = Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1");
    private static final Request ADD = Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1");
    private static final Request MARKS = Request.of(GET_KVLIST_BY_NAMESPACE).with("namespace", "WRITE_PERM_WIPED");
    private static final Reply NO_MARKS = Reply.error(22, "No config item, Namespace: WRITE_PERM_WIPED");
    private static final Request NOT_STICKY = Request.of(UPDATE_NAMESRV_CONFIG).body("permWipeSticky=false");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("permWipeSticky", true);

    @ParameterizedTest
    @EnumSource
    void wipe_removes_the_write_permission_and_records_the_time_and_the_operator(SerializeType serializeType)
            throws Exception {
        daemon.register(master(), TestBroker.numbered(2));

        Reply reply = daemon.request(WIPE.encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS.with("wipeTopicCount", "2"));
        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 4, "t2", 4));
        assertThat(daemon.dumpTables().perms("b2")).isEqualTo(Map.of("t2a", 6, "t2b", 6));
        assertThat(daemon.request(MARKS).body())
                .matches(
                        "\\{\"table\":\\{\"b1\":\"by=127\\.0\\.0\\.1:\\d+ at=\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ\"}}");
        assertThat(Files.readString(daemon.dataFile("kvConfig.json"))).contains("{\"WRITE_PERM_WIPED\":{\"b1\":\"by=");
    }

    @Test
    void wipe_survives_changed_registrations_and_covers_new_topics() throws Exception {
        daemon.register(master());
        daemon.request(WIPE);

        daemon.register(master().counter(2).topics(new Topic("t1"), new Topic("t3")));
        daemon.request(Request.of(REGISTER_TOPIC_IN_NAMESRV).with("topic", "t4").body("""
                {"queueDatas":[{"brokerName":"b1","perm":6,"readQueueNums":2,"topicSysFlag":0,"writeQueueNums":2}]}"""));

        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 4, "t2", 4, "t3", 4, "t4", 4));
    }

    @Test
    void wipe_survives_the_absence_of_the_broker_a_restart_and_a_kill() throws Exception {
        daemon.register(master());
        daemon.request(WIPE);
        daemon.request(master().unregister());

        daemon.register(master());
        Map<String, Integer> afterAbsence = daemon.dumpTables().perms("b1");
        daemon.restart();
        daemon.register(master());
        Map<String, Integer> afterRestart = daemon.dumpTables().perms("b1");
        daemon.restartAfterKill();
        daemon.register(master().counter(7));

        assertThat(List.of(afterAbsence, afterRestart, daemon.dumpTables().perms("b1")))
                .containsOnly(Map.of("t1", 4, "t2", 4));
    }

    @ParameterizedTest
    @EnumSource
    void restored_permission_is_the_one_that_the_broker_declares(SerializeType serializeType) throws Exception {
        daemon.register(master().topics(new Topic("none").perm(0), new Topic("read").perm(4), new Topic("both")));
        daemon.request(WIPE.encodedAs(serializeType));
        daemon.register(master().counter(2).topics(new Topic("read").perm(4), new Topic("inherit").perm(7)));

        Reply reply = daemon.request(ADD.encodedAs(serializeType));

        assertThat(reply).isEqualTo(Reply.SUCCESS.with("addTopicCount", "4"));
        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("none", 0, "read", 4, "both", 6, "inherit", 7));
        assertThat(daemon.request(MARKS)).isEqualTo(NO_MARKS);
        daemon.restart();
        daemon.register(master().counter(3));
        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 6, "t2", 6));
    }

    @Test
    void code_327_without_a_wipe_behaves_like_apaches() throws Exception {
        daemon.register(master().topics(new Topic("read").perm(4), new Topic("inherit").perm(7)));

        Reply reply = daemon.request(ADD);

        assertThat(reply).isEqualTo(Reply.SUCCESS.with("addTopicCount", "2"));
        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("read", 6, "inherit", 7));
    }

    @Test
    void wipe_of_an_absent_broker_applies_when_it_registers() throws Exception {
        Reply reply = daemon.request(WIPE);
        daemon.register(master());

        assertThat(reply).isEqualTo(Reply.SUCCESS.with("wipeTopicCount", "0"));
        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 4, "t2", 4));
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "b\n1"})
    void invalid_broker_name_is_rejected(String name) throws Exception {
        Reply reply = daemon.request(WIPE.with("brokerName", name));

        assertThat(reply.code()).isOne();
        assertThat(reply.remark()).startsWith("the custom field <brokerName> ");
        assertThat(daemon.request(MARKS)).isEqualTo(NO_MARKS);
    }

    @Test
    void change_that_cannot_be_saved_takes_effect_and_returns_code_1() throws Exception {
        daemon.register(master(), TestBroker.numbered(2));
        daemon.request(WIPE);
        Path backup = daemon.home().resolve("backup");
        Files.move(daemon.home().resolve("namesrv"), backup);
        Files.writeString(daemon.home().resolve("namesrv"), "a file where the directory was");

        Reply wiped = daemon.request(WIPE.with("brokerName", "b2"));
        Reply added = daemon.request(ADD);

        assertThat(List.of(wiped, added))
                .allMatch(reply -> reply.code() == 1 && reply.remark().contains("but the change is not saved"));
        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 6, "t2", 6));
        assertThat(daemon.dumpTables().perms("b2")).isEqualTo(Map.of("t2a", 4, "t2b", 4));

        Files.delete(daemon.home().resolve("namesrv"));
        Files.move(backup, daemon.home().resolve("namesrv"));
        assertThat(daemon.request(ADD)).isEqualTo(Reply.SUCCESS.with("addTopicCount", "2"));
    }

    @Test
    void daemon_without_the_file_lock_applies_the_changes_and_reports_why_they_are_not_saved() throws Exception {
        daemon.request(WIPE);
        daemon.restartAfterKill(); // the previous daemon holds the file lock until it is stopped
        daemon.register(master(), TestBroker.numbered(2));

        Reply wiped = daemon.request(WIPE.with("brokerName", "b2"));
        Reply added = daemon.request(ADD);

        assertThat(List.of(wiped.code(), added.code())).containsOnly(1);
        assertThat(List.of(wiped.remark(), added.remark()))
                .allMatch(remark -> remark.contains(": settings and key/value settings cannot be changed; "));
        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 6, "t2", 6));
        assertThat(daemon.dumpTables().perms("b2")).isEqualTo(Map.of("t2a", 4, "t2b", 4));
    }

    @Test
    void wipes_can_be_changed_as_key_value_settings() throws Exception {
        daemon.register(master(), TestBroker.numbered(2));
        daemon.request(WIPE);

        daemon.request(Request.of(DELETE_KV_CONFIG)
                .with("namespace", "WRITE_PERM_WIPED")
                .with("key", "b1"));
        daemon.request(Request.of(PUT_KV_CONFIG)
                .with("namespace", "WRITE_PERM_WIPED")
                .with("key", "b2")
                .with("value", "night shift"));

        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 6, "t2", 6));
        assertThat(daemon.dumpTables().perms("b2")).isEqualTo(Map.of("t2a", 4, "t2b", 4));
    }

    @Test
    void disabling_the_setting_keeps_existing_wipes_until_code_327_and_makes_new_ones_temporary() throws Exception {
        daemon.register(master(), TestBroker.numbered(2));
        daemon.request(WIPE);

        assertThat(daemon.request(NOT_STICKY)).isEqualTo(Reply.SUCCESS);
        daemon.request(WIPE.with("brokerName", "b2"));
        Map<String, Integer> temporarilyWiped = daemon.dumpTables().perms("b2");
        daemon.register(master().counter(2), TestBroker.numbered(2).counter(2));
        Map<String, Integer> marked = daemon.dumpTables().perms("b1");
        daemon.request(ADD);

        assertThat(temporarilyWiped).isEqualTo(Map.of("t2a", 4, "t2b", 4));
        assertThat(daemon.dumpTables().perms("b2")).isEqualTo(Map.of("t2a", 6, "t2b", 6));
        assertThat(marked).isEqualTo(Map.of("t1", 4, "t2", 4));
        assertThat(daemon.dumpTables().perms("b1")).isEqualTo(Map.of("t1", 6, "t2", 6));
    }

    @Test
    void wipe_and_restore_change_the_route_version_once_each() throws Exception {
        daemon.register(master());
        long before = daemon.routes().topicVersion("t1");

        daemon.request(WIPE);
        long wiped = daemon.routes().topicVersion("t1");
        daemon.request(WIPE);
        long again = daemon.routes().topicVersion("t1");
        daemon.request(ADD);

        assertThat(List.of(wiped, again, daemon.routes().topicVersion("t1")))
                .containsExactly(before + 1, before + 1, before + 2);
    }
}
