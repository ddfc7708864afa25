package io.namesrv.server.daemon.query;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests route queries with a version (code 105 with routeVersion). */
final class RouteVersionDaemonTest {
    private static final Request ROUTE = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "t1");
    private static final Request WIPE = Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1");
    private static final Request ADD = Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1");

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon();

    /** A change that can affect a route. */
    @FunctionalInterface
    private interface Change {
        void apply() throws IOException;
    }

    private static String version(Reply reply) {
        String version = reply.fields().get("routeVersion");
        assertThat(version).matches("[0-9a-z]{8}--?\\d+");
        return version;
    }

    /** Returns the version of t1, which a caller without a version gets with the complete response. */
    private String version() throws IOException {
        Reply reply = daemon.request(ROUTE.with("routeVersion", "0"));
        assertThat(reply.body().isEmpty()).isEqualTo(reply.code() == 17);
        return version(reply);
    }

    private void assertVersionChanges(String description, Change change) throws IOException {
        String before = version();

        change.apply();

        Reply after = daemon.request(ROUTE.with("routeVersion", before));
        assertThat(version(after)).as(description).isNotEqualTo(before);
        assertThat(after.fields()).as(description).doesNotContainKey("routeUnchanged");
        assertThat(version()).as(description).isEqualTo(version(after));
        Reply plain = daemon.request(ROUTE);
        assertThat(after).as(description).isEqualTo(plain.with("routeVersion", version(after)));
    }

    @ParameterizedTest
    @EnumSource
    void caller_with_the_current_version_gets_no_body(SerializeType serializeType) throws Exception {
        daemon.register(master());
        Reply plain = daemon.request(ROUTE.encodedAs(serializeType));

        Reply first = daemon.request(ROUTE.encodedAs(serializeType).with("routeVersion", "0"));
        Reply second = daemon.request(ROUTE.encodedAs(serializeType).with("routeVersion", version(first)));

        assertThat(plain.fields()).isEmpty();
        assertThat(first).isEqualTo(plain.with("routeVersion", version(first)));
        assertThat(second)
                .isEqualTo(Reply.SUCCESS.with("routeVersion", version(first)).with("routeUnchanged", "true"));
    }

    @Test
    void empty_version_counts_as_none_in_a_json_header_and_as_missing_in_a_binary_one() throws Exception {
        daemon.register(master());

        Reply json = daemon.request(ROUTE.with("routeVersion", ""));
        Reply binary = daemon.request(ROUTE.encodedAs(SerializeType.ROCKETMQ).with("routeVersion", ""));

        assertThat(json.fields()).containsOnlyKeys("routeVersion");
        assertThat(binary.fields()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void code_17_has_a_version_and_is_always_complete(SerializeType serializeType) throws Exception {
        Reply plain = daemon.request(ROUTE.encodedAs(serializeType));

        Reply first = daemon.request(ROUTE.encodedAs(serializeType).with("routeVersion", "0"));
        Reply second = daemon.request(ROUTE.encodedAs(serializeType).with("routeVersion", version(first)));

        assertThat(plain.fields()).isEmpty();
        assertThat(first).isEqualTo(plain.with("routeVersion", version(first)));
        assertThat(second).isEqualTo(first);
    }

    @Test
    void every_change_of_the_route_changes_its_version() throws Exception {
        TestBroker member = slave().with("enableActingMaster", true);
        daemon.register(master().topics(new Topic("t2"), new Topic("t3")));

        assertVersionChanges("the topic appears", () -> daemon.register(master().counter(2)));
        assertVersionChanges(
                "the number of queues changes",
                () -> daemon.register(master().counter(3).topics(new Topic("t1").queues(8), new Topic("t2"))));
        assertVersionChanges("a slave joins", () -> daemon.register(member));
        assertVersionChanges("the master leaves", () -> daemon.request(master().unregister()));
        assertVersionChanges("the master returns", () -> daemon.register(master().counter(4)));
        assertVersionChanges("the slave leaves", () -> daemon.request(member.unregister()));
        assertVersionChanges(
                "another group joins",
                () -> daemon.register(TestBroker.numbered(2).topics(new Topic("t1"), new Topic("t4"))));
        assertVersionChanges("a zone", () -> daemon.register(master().counter(4).with("__ZONE_NAME", "z1")));
        assertVersionChanges(
                "filter servers come", () -> daemon.register(master().counter(4).filterServers("10.0.0.9:1")));
        assertVersionChanges(
                "filter servers change",
                () -> daemon.register(master().counter(4).filterServers("10.0.0.9:2")));
        assertVersionChanges("a wipe", () -> daemon.request(WIPE));
        assertVersionChanges("an add", () -> daemon.request(ADD));
        assertVersionChanges(
                "another address",
                () -> daemon.register(master().addr("10.0.0.7:10911").stateVersion(1)));
        assertVersionChanges(
                "the topic is deleted",
                () -> daemon.request(Request.of(DELETE_TOPIC_IN_NAMESRV).with("topic", "t1")));
        assertVersionChanges(
                "the topic returns",
                () -> daemon.register(master().addr("10.0.0.7:10911").stateVersion(2)));
    }

    @Test
    void unrelated_changes_keep_the_version() throws Exception {
        daemon.register(master());
        String before = version();

        daemon.register(master().counter(2));
        daemon.register(master().counter(3).topics(new Topic("t1"), new Topic("t2").queues(16)));
        daemon.register(TestBroker.numbered(2));
        daemon.request(master().heartbeat());

        assertThat(version()).isEqualTo(before);
    }

    @Test
    void order_configuration_is_part_of_the_version() throws Exception {
        daemon.register(master());
        Request put = Request.of(PUT_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t1");
        Request delete = Request.of(DELETE_KV_CONFIG)
                .with("namespace", "ORDER_TOPIC_CONFIG")
                .with("key", "t1");
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=true"));

        assertVersionChanges("put", () -> daemon.request(put.with("value", "b1:4")));
        assertVersionChanges("changed value", () -> daemon.request(put.with("value", "b1:8")));
        String before = version();
        daemon.request(put.with("key", "t2").with("value", "b1:8"));
        daemon.request(put.with("namespace", "another").with("value", "b1:8"));
        daemon.request(put.with("value", "b1:8"));
        assertThat(version()).isEqualTo(before);
        assertVersionChanges("delete", () -> daemon.request(delete));
    }

    @ParameterizedTest
    @ValueSource(strings = {"supportActingMaster=true", "orderMessageEnable=true"})
    void setting_that_affects_responses_changes_all_versions(String setting) throws Exception {
        daemon.register(master());
        Reply unknown = daemon.request(ROUTE.with("topic", "unknown").with("routeVersion", "0"));

        assertVersionChanges(
                setting, () -> daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body(setting)));

        assertThat(daemon.request(ROUTE.with("topic", "unknown").with("routeVersion", version(unknown))))
                .isNotEqualTo(unknown);
        String before = version();
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body(setting));
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("slowRequestMillis=7"));
        assertThat(version()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource
    void fields_are_ignored_if_the_feature_is_disabled(SerializeType serializeType) throws Exception {
        daemon.register(master());
        String before = version();
        Request query = ROUTE.encodedAs(serializeType).with("routeVersion", before);
        Reply plain = daemon.request(ROUTE.encodedAs(serializeType));

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("routeDiffEnable=false"));

        assertThat(daemon.request(query)).isEqualTo(plain);
        assertThat(daemon.request(query.with("routeWaitMillis", "30000"))).isEqualTo(plain);
        assertThat(daemon.request(query.with("routeWaitMillis", "soon"))).isEqualTo(plain);
        assertThat(daemon.request(query.with("topic", "unknown")).fields()).isEmpty();

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("routeDiffEnable=true"));
        assertThat(version()).isNotEqualTo(before);
    }

    @Test
    void version_covers_the_routes_of_all_zones() throws Exception {
        Request zone = ROUTE.with("__ZONE_MODE", "true").with("__ZONE_NAME", "z1");
        daemon.register(master().with("__ZONE_NAME", "z1"));
        String before = version();
        assertThat(daemon.request(zone.with("routeVersion", before)).fields()).containsKey("routeUnchanged");

        daemon.register(TestBroker.numbered(2).with("__ZONE_NAME", "z2").topics(new Topic("t1"), new Topic("t3")));

        Reply after = daemon.request(zone.with("routeVersion", before));
        assertThat(after).isEqualTo(daemon.request(zone).with("routeVersion", version()));
        assertThat(version()).isNotEqualTo(before);
    }

    @Test
    void invalid_wait_is_rejected_but_ignored_without_a_version() throws Exception {
        daemon.register(master());
        Reply plain = daemon.request(ROUTE);
        Request query = ROUTE.with("routeVersion", version());

        for (String garbage : List.of("soon", "", "1.5", "99999999999999999999")) {
            assertThat(daemon.request(query.with("routeWaitMillis", garbage)))
                    .isEqualTo(
                            Reply.error(1, "the custom field <routeWaitMillis> is not a 64-bit integer: " + garbage));
            assertThat(daemon.request(ROUTE.with("routeWaitMillis", garbage))).isEqualTo(plain);
        }
        for (String noWait : List.of("0", "-1", "-9223372036854775808")) {
            assertThat(daemon.request(query.with("routeWaitMillis", noWait)).fields())
                    .containsKey("routeUnchanged");
        }
    }

    @Test
    void versions_differ_after_a_restart() throws Exception {
        daemon.register(master());
        String before = version();

        daemon.restart();
        daemon.register(master());

        assertThat(daemon.request(ROUTE.with("routeVersion", before)).body()).isNotEmpty();
        assertThat(version()).isNotEqualTo(before);
    }
}
