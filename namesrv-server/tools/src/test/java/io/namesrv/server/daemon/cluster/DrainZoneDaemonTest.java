package io.namesrv.server.daemon.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.testing.MostlyWaits;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.cli.CliInvocation.Result;
import io.namesrv.server.support.FakeNamesrv;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code mqnamesrv drain} with several groups. The zone east has the masters of b1 and b2, and the slave of b3. */
class DrainZoneDaemonTest {
    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with("permWipeSticky", true);

    private static TestBroker broker(int number, String zone) {
        return TestBroker.numbered(number)
                .with("__ZONE_NAME", zone)
                .topics(new Topic("orders"), new Topic("only-" + zone));
    }

    @BeforeEach
    void register() throws IOException {
        daemon.register(broker(1, "east"), broker(2, "east"), broker(3, "west"));
        daemon.register(broker(3, "west").with("__ZONE_NAME", "east").id(1).addr("10.2.0.1:10911"));
    }

    private Result drain(String input, String arguments) {
        return new CliInvocation(daemon.home())
                .typing(input)
                .maxPauses(0)
                .run(("drain -n " + daemon.address() + " " + arguments).split(" "));
    }

    private List<Integer> perms() {
        return daemon.routes().pickupTopicRouteData("orders", false).orElseThrow().queueDatas().stream()
                .sorted(Comparator.comparing(QueueData::brokerName))
                .map(QueueData::perm)
                .toList();
    }

    @Test
    void zone_is_drained_after_one_question_and_the_printed_undo_includes_a_lost_master() throws Exception {
        Result result = drain("y\n", "--zone east --wait");

        assertThat(result.exitCode()).isZero();
        assertThat(result.err())
                .contains("producers cannot send to 1 topic without 2 groups (b1, b2)\n")
                .containsOnlyOnce("anyway?");
        String undo = "drain b1 b2 --undo --on " + daemon.address();
        assertThat(result.out().lines())
                .hasSize(3)
                .startsWith(daemon.address() + ": write permission removed, 2 groups")
                .endsWith("To undo: mqnamesrv " + undo);
        assertThat(perms()).containsExactly(4, 4, 6);

        daemon.request(broker(2, "east").unregister());
        daemon.awaitGroupRemoved("b2");
        assertThat(new CliInvocation(daemon.home()).run(undo.split(" ")).exitCode())
                .isZero();
        daemon.register(broker(2, "east"));
        assertThat(perms()).containsExactly(6, 6, 6);
    }

    @Test
    void mistake_or_cancellation_changes_nothing() {
        assertThat(drain("y\n", "--zone east,north"))
                .isEqualTo(
                        new Result(
                                1,
                                "",
                                "no master is registered in zone \"north\", nothing was changed (zones with masters: east, west). Masters that have expired need no drain.\n"));
        assertThat(drain("y\n", "b1 typo"))
                .isEqualTo(new Result(1, "", "no name server knows a broker typo, nothing was changed\n"));
        assertThat(drain("n\n", "b1 b2").err()).endsWith("cancelled, nothing was changed\n");
        assertThat(perms()).containsExactly(6, 6, 6);
    }

    @Test
    void json_of_a_zone_lists_its_groups_even_if_it_has_only_one() {
        JSONObject json = JSON.parseObject(drain("", "--zone west --json --yes").out());

        assertThat(json)
                .containsEntry("well", true)
                .containsEntry("undoCommand", "mqnamesrv drain b3 --undo --on " + daemon.address());
        assertThat(json.getList("groups", JSONObject.class))
                .extracting(group -> group.getString("broker"))
                .containsExactly("b3");
        assertThat(drain("", "--zone west b1 --undo").out())
                .startsWith(daemon.address() + ": write permission restored, 1 group; 1 had nothing to restore\n");
    }

    @Test
    void limits_of_the_undo_of_a_zone_are_stated() {
        drain("", "b1");

        assertThat(drain("", "--zone east --yes").err()).contains("omit from the undo to keep an earlier drain: b1\n");
        assertThat(drain("", "--zone east --undo").err()).startsWith("note: --zone omits groups whose master is down");
    }

    @Test
    @MostlyWaits
    void dead_server_gets_only_one_request() throws Exception {
        try (FakeNamesrv dead = FakeNamesrv.unresponsive()) {
            Result result = drain("", "--zone east --yes -n " + dead.address());

            assertThat(result.exitCode()).isOne();
            assertThat(result.out())
                    .containsOnlyOnce(dead.address() + ": no response")
                    .contains("PARTIAL: 1 of 2 name servers");
            assertThat(dead.requests).hasSize(1);
            assertThat(perms()).containsExactly(4, 4, 6);
        }
    }
}
