package io.namesrv.server.daemon.observe;

import static io.namesrv.remoting.protocol.RequestCode.PUT_KV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.remoting.tls.TlsMode;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.remoting.tls.TlsOptions.Identity;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestAuthority;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import io.netty.pkitesting.CertificateBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the standing checks, the impact of losing brokers, and their commands. */
class ChecksDaemonTest {
    private static final String ORDER = "ORDER_TOPIC_CONFIG";

    private final int port = FreePorts.forServer();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("adminPort", port);

    private static TestBroker broker(int number, String... topics) {
        Stream<String> all = Stream.concat(Stream.of("TBW102", "c1", "b" + number), Stream.of(topics));
        return numbered(number).topics(all.map(Topic::new).toArray(Topic[]::new));
    }

    private void put(String namespace, String key, String value) throws IOException {
        Request request = Request.of(PUT_KV_CONFIG)
                .with("namespace", namespace)
                .with("key", key)
                .with("value", value);
        assertThat(daemon.request(request).code()).isZero();
    }

    private CliInvocation.Result run(String... arguments) {
        return new CliInvocation(daemon.home()).with("adminPort", port).run(arguments);
    }

    /** Returns one line for each finding, and one for each command without the address of the name server. */
    private List<String> findings() {
        List<String> lines = new ArrayList<>();
        for (JSONObject check : JSON.parseObject(run("doctor", "--json").out()).getList("checks", JSONObject.class)) {
            for (JSONObject finding : check.getList("findings", JSONObject.class)) {
                lines.add(check.get("name") + ": " + finding.get("cause") + " "
                        + finding.getList("affected", String.class));
                finding.getList("commands", String.class)
                        .forEach(command -> lines.add(command.replaceFirst(" -n (127\\S+|\".*\")", "")));
            }
        }
        return lines;
    }

    private void awaitFindings(String... lines) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(findings()).containsExactly(lines));
    }

    @Test
    void doctor_and_the_metric_report_a_topic_on_one_broker_until_it_is_spread() throws Exception {
        daemon.register(broker(1, "t1", "t2"), broker(2, "t1"));

        CliInvocation.Result result = run("doctor");
        assertThat(result.exitCode()).isOne();
        assertThat(result.out())
                .startsWith("""
                RISK topic_on_one_broker
                  t2 is only on b1, although cluster c1 has more broker groups. (new)
                    affected: b1
                  Effect: The topic fails with its broker. Automatically created topics often end up like this.
                  Action: Create the topic on more groups. More queues change the queue of a message key, so \
                silence topics that need a strict order. If the topic has attributes such as message.type, add them with -a.
                    mqadmin updateTopic -n 127.0.0.1:%d -t t2 -r 4 -w 4 -p 6 -c c1

                CHECK                 RESULT
                """.formatted(daemon.port()))
                .contains(
                        "\ntopic_on_one_broker   1 finding\n",
                        " checks passed\n",
                        "\npeer_brokers_differ   skipped: comparePeers contains no other name server\n");
        assertThat(new Http(port).get("/metrics").body())
                .contains("rocketmq_namesrv_check_findings{check=\"topic_on_one_broker\"} 1.0");

        daemon.register(broker(2, "t1", "t2").counter(2));
        awaitFindings();
        assertThat(run("doctor").exitCode()).isZero();
    }

    @Test
    void commands_address_the_name_servers_of_the_served_file() throws Exception {
        daemon.with("nsaddrFile", Files.writeString(daemon.home().resolve("nsaddr"), "ns1:9876\nns2:9876\n"))
                .restart();
        daemon.register(broker(1, "t1", "t2"), broker(2, "t1"));

        assertThat(findings()).endsWith("mqadmin updateTopic -n 'ns1:9876;ns2:9876' -t t2 -r 4 -w 4 -p 6 -c c1");
    }

    @Test
    void internal_topics_order_topics_and_distributed_topics_are_no_findings() throws Exception {
        daemon.register(
                broker(1, "ab", "ac", "ordered", "%RETRY%g", "%DLQ%g", "rmq_sys_SYNC_BROKER_MEMBER_b1"),
                broker(2, "ab", "bc", "c1_REPLY_TOPIC", "TRANS_CHECK_MAX_TIME_TOPIC"),
                broker(3, "ac", "bc", "RMQ_SYS_TRACE_TOPIC"),
                broker(4, "alone").cluster("c2"));
        put(ORDER, "ordered", "b1:4");

        awaitFindings();
    }

    @Test
    void new_brokers_are_reported_even_if_they_are_the_majority() throws Exception {
        daemon.register(broker(1, "t1"), broker(2, "t1"), broker(3), broker(4), broker(5));

        assertThat(findings())
                .hasSize(6)
                .startsWith(
                        "broker_without_topics: b3 lacks 1 of the topics of cluster c1. [t1]",
                        "mqadmin updateTopic -t t1 -r 4 -w 4 -p 6 -b 10.1.0.4:10911");
    }

    @Test
    void broker_that_lacks_one_common_topic_is_reported_unless_the_topic_is_silenced() throws Exception {
        daemon.register(broker(1, "t1", "t2"), broker(2, "t1", "t2"), broker(3, "t1"));
        awaitFindings(
                "broker_without_topics: b3 lacks 1 of the topics of cluster c1. [t2]",
                "mqadmin updateTopic -t t2 -r 4 -w 4 -p 6 -b 10.1.0.4:10911");

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("checksSilenced=broker_without_topics:t2"));
        awaitFindings();
    }

    @Test
    void commands_do_not_change_a_drained_broker() throws Exception {
        daemon.register(broker(1, "t1", "t2"), broker(2, "t1"), broker(3));
        daemon.request(Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b3"));

        awaitFindings(
                "topic_on_one_broker: t2 is only on b1, although cluster c1 has more broker groups. [b1]",
                "mqadmin updateTopic -t t2 -r 4 -w 4 -p 6 -b 10.1.0.3:10911",
                "group_drained: b3 is drained. []",
                "mqnamesrv drain b3 --undo");
    }

    @Test
    void uneven_queues_are_raised_and_read_only_queues_are_ignored() throws Exception {
        daemon.register(
                broker(1, "t1", "t2"),
                numbered(2)
                        .topics(
                                new Topic("t1").queues(8),
                                new Topic("t2").queues(8).perm(4)));

        awaitFindings(
                "uneven_queues: t1 has fewer than 8 read and 8 write queues on 1 of 2 broker groups. [b1]",
                "mqadmin updateTopic -t t1 -r 8 -w 8 -p 6 -b 10.1.0.2:10911");
    }

    @Test
    void commands_for_order_configurations_retain_the_usable_entries() throws Exception {
        daemon.register(broker(1, "t1", "t2"), broker(2, "t1", "t2"));
        put(ORDER, "t1", "b2:2;gone:4;b1:3");
        put(ORDER, "t2", "b1: 2;b2:x;");
        put(ORDER, "t3", "gone:4");
        put(ORDER, "planned", "b1:4");

        String missing =
                "order_conf_broken: The order configuration of %s names a broker or queues that are not in the route.";
        awaitFindings(
                missing.formatted("t1") + " [gone]",
                "mqadmin updateOrderConf -t t1 -m put -v 'b2:2;b1:3'",
                "order_conf_broken: The order configuration of t2 does not have the form name:number;name:number. []",
                "mqadmin updateOrderConf -t t2 -m put -v 'b1:2;b2:4'",
                missing.formatted("t3") + " If the topic was deleted, use updateOrderConf -m delete. [gone]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"b2:2,b1:3 | b2:2;b1:3", "b1:4 b2:4 | b1:4;b2:4;b3:4", "b1:8;b2:2 | b1:4;b2:2"})
    void corrected_order_configuration_loses_no_broker(String value, String corrected) throws Exception {
        daemon.register(broker(1, "t1"), broker(2, "t1"), broker(3, "t1"));
        put(ORDER, "t1", value);

        assertThat(findings()).hasSize(2).endsWith("mqadmin updateOrderConf -t t1 -m put -v '" + corrected + "'");
    }

    @Test
    void new_brokers_are_reported_until_they_have_all_topics() throws Exception {
        String[] topics = IntStream.range(0, 150).mapToObj(i -> "t" + i).toArray(String[]::new);
        daemon.register(broker(1, topics), broker(2, topics), broker(3, "t0"), broker(4, "t0"));
        assertThat(findings()).hasSize(202).first().asString().startsWith("broker_without_topics: b3 lacks 149 ");

        String[] most = Arrays.copyOf(topics, 149);
        daemon.register(broker(3, most).counter(2), broker(4, most).counter(2));
        assertThat(findings())
                .hasSize(4)
                .startsWith("broker_without_topics: b3 lacks 1 of the topics of cluster c1. [t149]");
    }

    @Test
    void order_configuration_is_a_loss_only_if_producers_use_it() throws Exception {
        daemon.register(broker(1, "t1"), broker(2, "t1"), broker(3, "t1"));
        put(ORDER, "t1", "b1:4;b2:4");
        put(ORDER, "deleted", "b3:4");
        assertThat(run("impact", "b1").exitCode()).isZero();

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=true"));
        assertThat(run("impact", "b1").exitCode()).isEqualTo(1);
        assertThat(run("impact", "b3").exitCode()).isZero();
        assertThat(run("drain", "b1", "--on", "127.0.0.1:" + daemon.port()).err())
                .endsWith("warning: producers of order topics ignore the drain and continue to send to b1\n");
    }

    @Test
    void incomplete_tables_do_not_count_as_healthy() throws Exception {
        assertThat(run("doctor").out()).containsPattern("topic_on_one_broker +skipped: no broker is registered\n");

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("needWaitForService=true\nwaitSecondsForService=600"));
        assertThat(run("doctor").err()).isEqualTo("the name server is starting or stopping (retry later)\n");
        assertThat(new Http(port).get("/api/v1/discovery/brokers").statusCode()).isEqualTo(503);
    }

    @Test
    void missing_master_and_old_drain_are_reported() throws Exception {
        daemon.register(slave());
        put("WRITE_PERM_WIPED", "b2", "by=10.0.0.9:1 at=2020-01-01T00:00:00Z");
        put("WRITE_PERM_WIPED", "b3", "no time");

        awaitFindings(
                "group_without_master: b1 has no master. [10.0.0.2:10911]",
                "write_perm_withheld: b2 has been drained for more than a day. []",
                "mqnamesrv drain b2 --undo",
                "group_drained: b3 is drained. []",
                "mqnamesrv drain b3 --undo");
    }

    @Test
    void limit_is_reported_above_80_percent() throws Exception {
        daemon.with("topicsPerBrokerMax", 5).with("kvKeysMax", 1).restart();
        daemon.register(broker(1, "t1"));
        awaitFindings();

        daemon.register(broker(1, "t1", "t2").counter(2));
        put("n", "k", "v");
        awaitFindings(
                "limit_nearly_reached: kvKeysMax is nearly reached: 1 of 1 are used. []",
                "limit_nearly_reached: topicsPerBrokerMax is nearly reached: 5 of 5 are used. [b1]");
    }

    @Test
    void expiring_certificate_is_reported_until_it_is_replaced() throws Exception {
        Instant expiry = writeCertificate(29);
        Path home = daemon.home();
        Identity identity = new Identity(
                Optional.of(home.resolve("ns.key")), "", Optional.of(home.resolve("ns.pem")), false, Optional.empty());
        daemon.with(new TlsOptions(
                        TlsMode.PERMISSIVE, false, TlsOptions.ClientAuth.NONE, identity, false, Identity.NONE))
                .restart();
        awaitFindings(
                "certificate_expiring: The certificate in tls.server.certPath expires at " + expiry + ". [CN=ns]");

        writeCertificate(31);
        awaitFindings();
    }

    private Instant writeCertificate(int days) throws Exception {
        Instant expiry = Instant.now().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS);
        CertificateBuilder certificate = new CertificateBuilder()
                .subject("CN=ns")
                .setIsCertificateAuthority(true)
                .notAfter(expiry);
        TestAuthority.write(certificate.buildSelfSigned(), daemon.home(), "ns");
        return expiry;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "uneven_queues | 150 findings",
                "topic_on_one_broker:t1 | 149 findings, 1 silenced",
                "topic_on_one_broker:t2, topic_on_one_broker:t14* | 138 findings, 12 silenced",
                "topic_on_one_broker:*7, topic_on_one_broker:t*1*1 | 129 findings, 21 silenced",
                "topic_on_one_broker | ok, 150 silenced"
            })
    void findings_are_silenced_by_check_and_object(String silences, String result) throws Exception {
        daemon.register(
                broker(1, IntStream.rangeClosed(0, 150).mapToObj(i -> "t" + i).toArray(String[]::new)),
                broker(2, "t0"));

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("checksSilenced=" + silences));

        assertThat(run("doctor").out()).contains("\ntopic_on_one_broker   " + result + "\n");
    }

    @Test
    void entry_that_silences_nothing_is_only_a_note() throws Exception {
        daemon.register(broker(1, "t1", "pay-test"), broker(2, "t1"));
        daemon.request(
                Request.of(UPDATE_NAMESRV_CONFIG)
                        .body(
                                "checksSilenced=topic_on_one_broker:*-test,topic_on_one_broker:pay-test,topic_on_one_broker:audti,uneven_queues,peer_brokers_differ"));

        CliInvocation.Result result = run("doctor");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out().lines().filter(line -> line.startsWith("note")))
                .containsExactly(
                        "note: checksSilenced: topic_on_one_broker:audti matches no finding",
                        "note: checksSilenced: uneven_queues matches no finding");
    }

    @Test
    void unknown_check_cannot_be_silenced() throws Exception {
        assertThat(daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("checksSilenced=uneven:t1"))
                        .remark())
                .contains(
                        "checksSilenced: uneven:t1: unknown check uneven (expected: CHECK or CHECK:OBJECT, with one of");
    }

    @Test
    void impact_lists_each_kind_of_loss() throws Exception {
        daemon.register(
                broker(1, "only1", "all", "half", "%RETRY%g"),
                broker(2, "only2", "all"),
                broker(2, "only2", "all").id(1).addr("10.2.0.1:10911"),
                broker(3, "all", "half"));
        put(ORDER, "half", "b1:4;b3:4");

        assertThat(run("impact", "b1", "b2/0", "--limit", "1")).isEqualTo(new CliInvocation.Result(1, """
                Without b1/0, b2/0:
                  2 topics would have no writable queue
                    only1
                    and 1 more
                  1 topic would have no readable queue
                    only1
                  1 topic would remain only on slaves, which can reject reads (slaveReadEnable)
                    only2
                  1 topic would lose more than half of the queues
                    all
                  1 order configuration would name a stopped broker
                    half
                  1 broker group would have no master
                    b2
                Clients notice a stop within 30 s, a failed machine within 2m 35s.
                """, ""));
    }

    @Test
    void impact_names_groups_that_lose_all_slaves_or_their_majority() throws Exception {
        daemon.register(broker(1, "t1"), member(1, 2), member(1, 3));
        // Two of the five members of this group are down.
        daemon.register(broker(2, "t1"), member(2, 4), member(2, 5));

        assertThat(run("impact", "b1/2", "b1/3")).isEqualTo(new CliInvocation.Result(1, """
                Without b1/2, b1/3:
                  1 broker group would have no slave: sends fail if they wait for a replica
                    b1
                  1 broker group would lose the majority: sends fail with DLedger
                    b1
                Clients notice a stop within 30 s, a failed machine within 2m 35s.
                """, ""));
        assertThat(run("impact", "b1/3").exitCode()).isZero();
        assertThat(run("impact", "b2/4").out())
                .contains("would lose the majority: sends fail with DLedger\n    b2\n")
                .doesNotContain("no slave");
    }

    private static TestBroker member(int group, int id) {
        return broker(group, "t1").id(id).addr("10.2." + group + "." + id + ":10911");
    }

    @Test
    void impact_reads_typed_lists_and_compares_addresses_by_value() throws Exception {
        daemon.register(
                broker(1).addr("[2001:db8:0:0:0:0:0:7%eth0]:10911"), broker(2).addr("MQ-2.example.com:10911"));

        for (String names : List.of(
                "b1\uFF0Cb2",
                "\u00A0b1 b2\u200B",
                "2001:db8::7;mq-2.EXAMPLE.com",
                "[2001:DB8::7]\u3001b2/0",
                "[2001:db8::7]:10911,mq-2.example.com\uFF1A10911")) {
            assertThat(run("impact", names).out()).as(names).startsWith("Without b1/0, b2/0:\n");
        }
        for (String name : List.of("", ",", "B2", "2001:db8::8", "[2001:db8::7]:10912")) {
            assertThat(run("impact", "b1", name).err()).startsWith("broker \"" + name + "\" matches no registered");
        }
    }

    @Test
    void impact_ignores_repeated_names_and_names_the_limit_for_distinct_ones() throws Exception {
        daemon.register(broker(1));

        assertThat(run(("impact" + " 10.1.0.2:10911".repeat(100)).split(" ")).out())
                .startsWith("Without b1/0:\n");
        assertThat(run("impact", "b".repeat(2_003)).err()).contains("matches no registered broker");
        assertThat(run("impact", "b".repeat(2_004)).err())
                .isEqualTo("too many names: the request has 2049 bytes (expected: at most 2048); name groups,"
                        + " machines or zones instead of addresses\n");
    }

    @Test
    void impact_counts_only_the_queues_that_producers_use() throws Exception {
        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("orderMessageEnable=true"));
        daemon.register(broker(1, "ordered", "drained", "safe"), broker(2, "ordered", "safe"), broker(3, "drained"));
        put(ORDER, "ordered", "b1:4");
        put("WRITE_PERM_WIPED", "b3", "maintenance");

        assertThat(new Http(port)
                        .json("/api/v1/impact?broker=b1")
                        .getJSONObject("unwritable")
                        .getJSONArray("items"))
                .containsExactly("drained", "ordered");
    }

    @Test
    void impact_selects_brokers_by_address_host_and_zone_and_rejects_unknown_names() throws Exception {
        daemon.register(
                broker(1).addr("10.0.0.1:1"),
                broker(2).addr("10.0.0.1:2"),
                broker(3).with("__ZONE_NAME", "z1"));

        assertThat(run("impact", "10.0.0.1").out()).startsWith("Without b1/0, b2/0:\n");
        assertThat(run("impact", "b1, b3,").out()).startsWith("Without b1/0, b3/0:\n");
        assertThat(run("impact", "10.0.0.1:2", "--zone", "z1").out()).startsWith("Without b2/0, b3/0:\n");
        assertThat(run("impact", "b1", "b9"))
                .isEqualTo(new CliInvocation.Result(
                        1, "", "broker \"b9\" matches no registered broker (see mqnamesrv brokers for all brokers)\n"));
        assertThat(new Http(port).get("/api/v1/impact?broker=b1;b2").statusCode())
                .isEqualTo(400);
        assertThat(new Http(port).get("/api/v1/impact").statusCode()).isEqualTo(400);
    }
}
