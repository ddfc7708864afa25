package io.namesrv.server.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.TopicKind;
import io.namesrv.server.observe.doctor.Inspector;
import io.namesrv.server.observe.doctor.finding.ProblemList;
import io.namesrv.server.route.view.AddressView;
import io.namesrv.server.simulation.ClusterSettings.Peers;
import io.namesrv.server.simulation.SimulatedGroup.Kind;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the verdicts and the suggested commands of each server with what the brokers really do. */
final class AdviceCheck {

    /** The time after which the heartbeat of any broker is late, and one poll of the peers. */
    private static final long NOTICE_MILLIS = 70_000 + SimulatedCluster.POLL_MILLIS;

    private static final Pattern DRAIN = Pattern.compile("mqnamesrv drain ([\\w ]+) -n (?!.*--undo).*");

    private final SimulatedCluster cluster;

    /** The last time at which the broker at an address ran, or one of its requests arrived. */
    private final Map<String, Long> lastSigns = new HashMap<>();

    AdviceCheck(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void verify(long now) throws IOException {
        for (SimulatedBroker broker : cluster.brokers()) {
            long heardAt = cluster.servers().stream()
                    .mapToLong(server -> server.traceOf(broker).heardAt)
                    .max()
                    .orElseThrow();
            lastSigns.merge(broker.address(), broker.isLive() ? now : heardAt, Math::max);
        }
        for (SimulatedServer server : cluster.running()) {
            if (server.daemon().isPresent()) {
                verify(server, server.daemon().get().inspector(), new Responses(server.client()), now);
            }
        }
    }

    private void verify(SimulatedServer server, Inspector inspector, Responses actual, long now) {
        // The addresses of the masters that the routes offer to producers, by topic and group.
        Map<String, Map<String, String>> writers = new TreeMap<>();
        for (Kind group : Kind.values()) {
            actual.routes(group).forEach((topic, route) -> {
                Map<String, String> masters = writers.computeIfAbsent(topic, first -> new TreeMap<>());
                String master = route.addresses().get(SimulatedBroker.MASTER_ID);
                boolean ordered = topic.equals(Key.ORDER.name())
                        && actual.valueOf(Key.ORDER).isPresent();
                if (master != null && (route.isWritable() || ordered)) {
                    masters.put(group.name(), master);
                }
            });
        }
        writers.forEach((topic, masters) -> {
            if (masters.values().stream().noneMatch(address -> now <= noticedBy(server, address))) {
                assertThat(inspector
                                .verdict(topic, server.daemon().orElseThrow().routeOf(topic), AddressView.NONE, null)
                                .join()
                                .sentences()
                                .get(0)
                                .text())
                        .as("verdict of %s after %d s, with the masters %s", server, cluster.seconds(), masters)
                        .doesNotStartWith("Producers can send");
            }
        });
        ProblemList problems = inspector.withReport(ProblemList::of).join();
        Stream.concat(
                        problems.items().stream().flatMap(problem -> problem.repair().commands().stream()),
                        problems.outage().stream().flatMap(outage -> outage.commands().stream()))
                .map(DRAIN::matcher)
                .filter(Matcher::matches)
                .map(command -> Set.of(command.group(1).split(" ")))
                .forEach(groups -> assertThat(writers)
                        .as("topics that lose their last group if %s is drained, as %s suggests", groups, server)
                        .noneSatisfy((topic, masters) -> {
                            assertThat(TopicKind.of(topic, groups::contains)).isEqualTo(TopicKind.NORMAL);
                            assertThat(masters.keySet()).isNotEmpty().isSubsetOf(groups);
                        }));
    }

    /** A broker can be borrowed from Apache NameServer, which reports no heartbeats, until it expires there. */
    private long noticedBy(SimulatedServer server, String address) {
        long since = Math.max(server.startedAt(), lastSigns.getOrDefault(address, 0L));
        boolean weakPeer = server.settings().peers() == Peers.WITH_APACHE;
        return server.postpone(since, NOTICE_MILLIS + (weakPeer ? SimulatedGroup.DEFAULT_TIMEOUT_MILLIS : 0));
    }
}
