package io.namesrv.server.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.core.data.TopicQueueEntry.PermOverride;
import io.namesrv.server.observe.doctor.CommonCause.Location;
import io.namesrv.server.observe.doctor.finding.CommandSuggester;
import io.namesrv.server.observe.doctor.finding.OutageSummary;
import io.namesrv.server.observe.layout.ClusterLayout;
import io.namesrv.server.observe.layout.GroupStates;
import io.namesrv.server.observe.layout.Outage;
import io.namesrv.server.observe.layout.Outage.Evidence;
import io.namesrv.server.observe.layout.Outage.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Summarizes failures among 18 groups. The master of group N runs in zone N % 3, and its slave in the next zone. Each zone
 * has two machines with three masters, and two with three slaves. An address has the form {@code 10.ZONE.ID.MACHINE:1NN}.
 */
class OutageSummarizerTest {
    private static final int GROUPS = 18;
    private static final String ZONE = "10\\.1\\..*";
    private static final String MACHINE = "10.0.0.0:.*";
    private static final String OTHER_MACHINE = "10.2.0.0:.*";
    private static final String TWO_GROUPS = ".*:10[01]";
    private static final String ONE_MASTER = "10.2.0.0:102";
    private static final String UNRELATED = "10...0.0:10[012]";
    private static final String ALL = ".*";

    private static final String IN_ZONE = "The failures point to zone z1: 12 of 12 brokers there are affected.";
    private static final String ON_MACHINE =
            "The failures point to machine 10.0.0.0: 3 of 3 brokers there are affected.";
    private static final String NO_CAUSE =
            "No common cause was found: no single machine, zone or cluster explains the failures.";
    private static final String EVERYWHERE = "Brokers are down everywhere, and not only for this name server.";

    /** The failure of the brokers whose addresses match a pattern. */
    private record Loss(String addresses, Kind kind, int minute, Evidence evidence) {
        Loss(String addresses, Kind kind, int minute) {
            this(addresses, kind, minute, Evidence.DOWN);
        }
    }

    private final Set<String> drained = new HashSet<>();
    private final List<RouteSnapshot.Topic> topics =
            new ArrayList<>(List.of(topic("orders", IntStream.range(0, GROUPS))));
    private final Set<Set<String>> causes = new HashSet<>();

    private static Loss crash(String addresses, int minute) {
        return new Loss(addresses, Kind.DISCONNECTED, minute);
    }

    private static Loss shutdown(String addresses, int minute) {
        return new Loss(addresses, Kind.SHUT_DOWN, minute);
    }

    private static Loss hang(String addresses) {
        return new Loss(addresses, Kind.SILENT, 0);
    }

    private static Arguments row(String headline, String cause, int minute, Loss... losses) {
        return Arguments.of(losses, headline, cause, minute);
    }

    static Stream<Arguments> outages() {
        String routed = " brokers do not respond, and producers are still routed to ";
        return Stream.of(
                row("3 of 36 brokers are lost", ON_MACHINE, 0, crash(MACHINE, 0)),
                row("12 of 36 brokers are lost", IN_ZONE, 0, crash(ZONE, 0)),
                row("All 36 brokers are lost", EVERYWHERE, 0, crash(ALL, 0)),
                row("3 of 36 brokers are lost", NO_CAUSE, 0, crash(UNRELATED, 0)),
                row("3 of 36" + routed + "3 of them", ON_MACHINE, 0, hang(MACHINE)),
                row("12 of 36" + routed + "6 of them", IN_ZONE, 0, hang(ZONE)),
                row("All 36" + routed + "18 of them", EVERYWHERE, 0, hang(ALL)),
                row("3 of 36" + routed + "3 of them", NO_CAUSE, 0, hang(UNRELATED)),
                row(
                        "13 of 36 brokers are lost",
                        IN_ZONE + " Affected brokers elsewhere: 1.",
                        0,
                        crash(ZONE, 0),
                        crash(ONE_MASTER, 1)),
                // An older loss neither explains nor dates a newer one.
                row(
                        "6 of 36 brokers are lost",
                        ON_MACHINE + " Brokers that failed earlier: 3, mostly in machine 10.2.0.0.",
                        60,
                        crash(OTHER_MACHINE, 0),
                        crash(MACHINE, 60)),
                row(
                        "15 of 36 brokers are lost",
                        ON_MACHINE + " Brokers that failed earlier: 12, mostly in zone z1.",
                        3,
                        crash(ZONE, 0),
                        crash(MACHINE, 3)),
                row(
                        "13 of 36 brokers are lost",
                        IN_ZONE + " Brokers that failed earlier: 1.",
                        3,
                        crash(ONE_MASTER, 0),
                        crash(ZONE, 3)),
                // Neither one later crash nor planned work hides an outage.
                row(
                        "13 of 36 brokers are lost",
                        IN_ZONE + " Brokers that failed later: 1.",
                        0,
                        crash(ZONE, 0),
                        crash(ONE_MASTER, 60)),
                row("3 of 36" + routed + "3 of them", ON_MACHINE, 0, shutdown(ZONE, 0), hang(MACHINE)),
                row("3 of 36 brokers are lost", ON_MACHINE, 1, shutdown(ZONE, 0), crash(MACHINE, 1)),
                row("3 of 36 brokers are lost", ON_MACHINE, 0, crash(MACHINE, 0), shutdown(ZONE, 60)));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void summary_has_the_whole_size_and_the_latest_cause(Loss[] losses, String headline, String cause, int minute) {
        OutageSummary summary = summarize(losses).orElseThrow();

        assertThat(summary.headline().text()).isEqualTo(headline);
        assertThat(summary.diagnosis().cause().text()).isEqualTo(cause);
        assertThat(summary.since()).isEqualTo(Instant.ofEpochSecond(60L * minute));
        assertThat(summary.diagnosis().evidence().text())
                .matches("Other name servers miss (\\d+ of )?these brokers too \\(ns2\\).");
    }

    @Test
    void planned_work_and_single_failures_are_no_outage() {
        assertThat(summarize(shutdown(ZONE, 0))).isEmpty();
        assertThat(summarize(shutdown(TWO_GROUPS, 0), crash(ONE_MASTER, 1))).isEmpty();
        assertThat(summarize(crash(".*:100", 0), crash(ONE_MASTER, 60))).isEmpty();
    }

    @Test
    void shutdown_is_blamed_for_a_topic_only_if_it_removes_the_last_group() {
        causes.add(Set.of("g0", "g1", "g2"));

        assertThat(summarize(shutdown(TWO_GROUPS, 0), crash(ONE_MASTER, 60))).isEmpty();
        OutageSummary summary =
                summarize(crash(ONE_MASTER, 0), shutdown(TWO_GROUPS, 60)).orElseThrow();
        assertThat(summary.headline().text()).isEqualTo("5 of 36 brokers are lost, and 1 topic is unavailable");
        assertThat(summary.diagnosis().cause().text())
                .isEqualTo("The brokers were shut down. Brokers that failed earlier: 1.");
    }

    @ParameterizedTest
    @CsvSource({
        "SILENT, DOWN, error, Producers are still routed to 6 masters, mqnamesrv drain --zone z1 -n ns",
        "SILENT, UNDECIDED, warning, Producers are still routed to 6 masters, ''",
        "SILENT, HEARD, warning, This name server knows of no unresponsive master, ''",
        "WRITE_STOPPED, DOWN, warning, The masters that do not respond are read-only, ''",
        "EVICTED, DOWN, warning, This name server knows of no unresponsive master, ''"
    })
    void drain_is_advised_only_while_producers_use_masters_that_are_down(
            Kind kind, Evidence evidence, String severity, String routing, String command) {
        OutageSummary summary = summarize(new Loss(ZONE, kind, 0, evidence)).orElseThrow();

        assertThat(summary.severity()).isEqualTo(severity);
        assertThat(summary.routing().text()).startsWith(routing);
        assertThat(String.join("\n", summary.commands())).isEqualTo(command);
    }

    @Test
    void command_omits_working_groups_drained_groups_and_the_last_groups_of_a_topic() {
        assertThat(summarize(hang(MACHINE)).orElseThrow().commands()).containsExactly("mqnamesrv drain g0 g3 g6 -n ns");

        drained.add("g7");
        topics.add(topic("invoices", IntStream.of(1, 4)));

        assertThat(summarize(hang(ZONE)).orElseThrow().commands()).containsExactly("mqnamesrv drain g10 g13 g16 -n ns");
        assertThat(summarize(hang(ZONE)).orElseThrow().advice().text())
                .contains("No drain is suggested for 2 of the groups");
    }

    @ParameterizedTest
    @CsvSource({"SHUT_DOWN", "DISCONNECTED"})
    void groups_that_leave_one_by_one_are_an_outage_from_the_loss_of_a_topic(Kind kind) {
        causes.add(Set.of("g0", "g1"));

        OutageSummary summary = summarize(new Loss(".*:100", kind, 0), new Loss(".*:101", kind, 60))
                .orElseThrow();

        assertThat(summary.since()).isEqualTo(Instant.ofEpochSecond(3_600));
        assertThat(summary.advice().text()).contains("dismiss", "on each name server");
    }

    @Test
    void only_a_joint_failure_is_a_further_incident() {
        assertThat(Stream.of(ONE_MASTER, ZONE)
                        .map(later -> summarize(crash(MACHINE, 0), crash(later, 60))
                                .orElseThrow()
                                .diagnosis()
                                .incident()))
                .containsExactly(1L, 2L);
    }

    private static RouteSnapshot.Topic topic(String name, IntStream groups) {
        return new RouteSnapshot.Topic(
                name,
                groups.mapToObj(group -> new TopicQueueEntry(new QueueData("g" + group, 4, 4, 6, 0), PermOverride.NONE))
                        .toList());
    }

    private Optional<OutageSummary> summarize(Loss... losses) {
        List<Location> brokers = new ArrayList<>();
        List<BrokerFailure> failures = new ArrayList<>();
        TreeMap<String, BrokerData> groups = new TreeMap<>();
        for (int group = 0; group < GROUPS; group++) {
            String name = "g" + group;
            TreeMap<Long, String> members = new TreeMap<>();
            for (long id = 0; id < 2; id++) {
                long zone = (group + id) % 3;
                String address = "10." + zone + "." + id + "." + group / 9 + ":" + (100 + group);
                Location location = new Location(name, address, "z" + zone, "c");
                brokers.add(location);
                Loss loss = Stream.of(losses)
                        .filter(candidate -> address.matches(candidate.addresses()))
                        .findFirst()
                        .orElse(null);
                if (loss != null) {
                    Instant since = Instant.ofEpochSecond(60L * loss.minute());
                    failures.add(new BrokerFailure(
                            new Outage(
                                    name, id, address, loss.kind(), since, loss.evidence(), List.of("ns2"), "", null),
                            location,
                            since));
                }
                if (loss == null || !loss.kind().isRemoval()) {
                    members.put(id, address);
                }
            }
            if (!members.isEmpty()) {
                groups.put(name, new BrokerData("c", name, members, false, "z" + (group + members.firstKey()) % 3));
            }
        }
        List<Outage> outages = failures.stream().map(BrokerFailure::outage).toList();
        GroupStates states = new ClusterLayout(
                        new GroupStates(groups, drained, outages, Map.of()), topics, Set.of(), Map.of())
                .states();
        return OutageSummarizer.summarize(
                new BrokerFailures(failures, brokers),
                new OutageSummarizer.Topics(causes.size(), 0, false, causes),
                UnresponsiveMasters.of(outages, states, new CommandSuggester("ns", "ns", false, true, false)),
                OutageChecks.seemsIsolated(states));
    }
}
