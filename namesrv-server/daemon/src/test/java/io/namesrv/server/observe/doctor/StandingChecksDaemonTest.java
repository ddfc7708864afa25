package io.namesrv.server.observe.doctor;

import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static io.namesrv.server.support.TestBroker.numbered;
import static io.namesrv.server.support.TestBroker.slave;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.remoting.tls.TlsMode;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.remoting.tls.TlsOptions.Identity;
import io.namesrv.server.support.ChecksFixture;
import io.namesrv.server.support.Http;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestAuthority;
import io.namesrv.server.support.TestBroker.Topic;
import io.netty.pkitesting.CertificateBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the findings of the standing checks, and the commands that they suggest. */
class StandingChecksDaemonTest extends ChecksFixture {
    @Test
    void commands_address_the_name_servers_of_the_served_file() throws Exception {
        daemon.with("nsaddrFile", Files.writeString(daemon.home().resolve("nsaddr"), "ns1:9876\nns2:9876\n"))
                .restart();
        daemon.register(broker(1, "t1", "t2"), broker(2, "t1"));

        assertThat(findings())
                .endsWith("mqadmin updateTopic -n 'ns1:9876;ns2:9876' -t t2 -r 4 -w 4 -p 6 -b 10.1.0.3:10911");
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
                .hasSize(12)
                .startsWith(
                        "broker_without_topics: b3 lacks 1 of the topics of cluster c1. [t1]",
                        "mqadmin updateTopic -t t1 -r 4 -w 0 -p 4 -b 10.1.0.4:10911",
                        "sleep 120",
                        "mqadmin updateTopic -t t1 -r 4 -w 4 -p 6 -b 10.1.0.4:10911");
    }

    @Test
    void broker_that_lacks_one_common_topic_is_reported_unless_the_topic_is_silenced() throws Exception {
        daemon.register(broker(1, "t1", "t2"), broker(2, "t1", "t2"), broker(3, "t1"));
        awaitFindings(
                "broker_without_topics: b3 lacks 1 of the topics of cluster c1. [t2]",
                "mqadmin updateTopic -t t2 -r 4 -w 0 -p 4 -b 10.1.0.4:10911",
                "sleep 120",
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
                "mqadmin updateTopic -t t2 -r 4 -w 0 -p 4 -b 10.1.0.3:10911",
                "sleep 120",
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
                "uneven_queues: t1 has up to 8 read and 8 write queues on a broker group, but fewer on b1. [b1]",
                "mqadmin updateTopic -t t1 -r 8 -w 4 -p 6 -b 10.1.0.2:10911",
                "sleep 120",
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
        assertThat(findings()).hasSize(200).first().asString().startsWith("broker_without_topics: b3 lacks 149 ");

        String[] most = Arrays.copyOf(topics, 149);
        daemon.register(broker(3, most).counter(2), broker(4, most).counter(2));
        assertThat(findings())
                .hasSize(8)
                .startsWith("broker_without_topics: b3 lacks 1 of the topics of cluster c1. [t149]");
    }

    @Test
    void missing_master_and_old_drain_are_reported() throws Exception {
        daemon.register(slave());
        put("WRITE_PERM_WIPED", "b2", "by=10.0.0.9:1 at=2020-01-01T00:00:00Z");
        put("WRITE_PERM_WIPED", "b3", "no time");

        awaitFindings(
                "group_without_master: b1 has no master. This is not yet confirmed, because brokers still have time to register. []",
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

    @Test
    void unknown_check_cannot_be_silenced() throws Exception {
        assertThat(daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("checksSilenced=uneven:t1"))
                        .remark())
                .contains(
                        "checksSilenced: uneven:t1: unknown check uneven (expected: CHECK or CHECK:OBJECT, with one of");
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
}
