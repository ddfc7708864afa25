package io.namesrv.server.daemon.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.support.ProblemsFixture;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that findings with the same object stay apart, and that each appears at all of its groups. */
class FindingSubjectsDaemonTest extends ProblemsFixture {
    private void lose(TestBroker... brokers) throws Exception {
        daemon.register(brokers);
        for (TestBroker broker : brokers) {
            daemon.request(broker.unregister());
            daemon.awaitGroupRemoved(broker.name());
        }
    }

    private static List<JSONObject> unavailableIn(JSONObject problems) {
        return problems.getList("items", JSONObject.class).stream()
                .filter(problem -> problem.get("check").equals("topic_unavailable"))
                .toList();
    }

    private int affectedBy(String parameter, String value) throws Exception {
        return http.json("/api/v1/checks/topic_unavailable/affected?" + parameter + "="
                        + URLEncoder.encode(value, StandardCharsets.UTF_8))
                .getIntValue("total");
    }

    @Test
    void writable_and_read_only_topics_of_a_lost_group_are_two_findings() throws Exception {
        Stream<Topic> writable = IntStream.range(0, 300).mapToObj(i -> new Topic("t" + i));
        Stream<Topic> readOnly = Stream.of(new Topic("old1").perm(4), new Topic("old2").perm(4));
        lose(TestBroker.numbered(1).topics(Stream.concat(writable, readOnly).toArray(Topic[]::new)));

        JSONObject problems = http.json("/api/v1/problems");
        List<JSONObject> findings = unavailableIn(problems);

        assertThat(findings).map(finding -> finding.get("object")).containsExactly("b1", "b1");
        assertThat(findings)
                .map(finding -> affectedBy("id", finding.getString("id")))
                .containsExactly(2, 300);
        assertThat(affectedBy("object", "b1")).isEqualTo(302).isEqualTo(problems.getIntValue("unavailableTopics"));
    }

    @Test
    void cluster_and_group_with_one_name_have_a_finding_each() throws Exception {
        daemon.register(
                broker(1).name("x").cluster("c1"),
                broker(2).name("x ").cluster("c1"),
                broker(3).cluster("x"),
                broker(4).cluster("x "));

        JSONObject page = http.json("/api/v1/checks/broker_identity_contested");

        assertThat(page.getList("items", JSONObject.class))
                .map(finding -> finding.get("id") + " " + finding.getList("groups", String.class))
                .containsExactly("x [b3, b4]", "x#2 [x, x ]");
    }

    @Test
    void page_of_a_group_counts_only_its_own_topics() throws Exception {
        lose(broker(1, "a1", "a2", "shared"), broker(2, "x1", "x2", "x3", "x4", "shared"));

        assertThat(http.json("/api/v1/problems")).containsEntry("unavailableTopics", 7);
        assertThat(http.json("/api/v1/problems?broker=b1")).containsEntry("unavailableTopics", 3);
        assertThat(http.json("/api/v1/problems?broker=b2")).containsEntry("unavailableTopics", 5);
    }

    @Test
    void topic_that_has_lost_many_groups_appears_at_each() throws Exception {
        lose(IntStream.rangeClosed(1, 5)
                .mapToObj(number -> broker(number, "orders"))
                .toArray(TestBroker[]::new));

        for (int number = 1; number <= 5; number++) {
            assertThat(unavailableIn(http.json("/api/v1/problems?broker=b" + number)))
                    .map(finding -> finding.get("object"))
                    .containsExactly("orders");
        }
    }

    @Test
    void page_of_a_group_has_its_finding_that_is_not_among_the_first_hundred() throws Exception {
        daemon.with("brokersPerChannelMax", 200).restart();
        lose(IntStream.rangeClosed(100, 220)
                .mapToObj(number -> broker(number, "t" + number))
                .toArray(TestBroker[]::new));

        JSONObject problems = http.json("/api/v1/problems?broker=b220");

        assertThat(unavailableIn(problems)).singleElement().satisfies(finding -> {
            assertThat(finding).containsEntry("object", "t220");
            assertThat(finding.getString("since")).doesNotStartWith("+");
        });
        assertThat(problems).containsEntry("unavailableTopics", 1);
    }
}
