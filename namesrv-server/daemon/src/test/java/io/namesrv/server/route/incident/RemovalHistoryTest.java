package io.namesrv.server.route.incident;

import static io.namesrv.core.testing.TestRoutes.over;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.ActingMasterSupport;
import io.namesrv.core.data.ConnectionId;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.RegisterBrokerResult.Registered;
import io.namesrv.core.data.Registration;
import io.namesrv.core.data.Registration.Broker;
import io.namesrv.core.data.Registration.FilterServers;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.RouteChange;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.TopicAttributes;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.route.RouteInfoManager;
import io.namesrv.core.testing.TestRoutes;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.EventLog;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.route.change.ChangeOrigin;
import io.namesrv.server.route.change.RemovalReason;
import io.namesrv.server.route.change.RouteEventRecorder;
import io.namesrv.server.route.incident.LostBrokers.LostBroker;
import io.namesrv.server.route.incident.RemovedTopics.RemovedQueues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

class RemovalHistoryTest {
    private static final Duration REGISTRATION_WAIT = Duration.ofSeconds(65);
    private static final QueueData QUEUES = new QueueData("a", 4, 8, 6, 0);

    private static final int BYTES_MAX = 100_000;

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final Clock clock = Mockito.mock(Clock.class);
    private RouteInfoManager routes;
    private EventLog events;
    private RemovalHistory history;

    @BeforeEach
    void start() {
        Mockito.when(clock.instant()).thenAnswer(call -> now);
        routes = TestRoutes.create(() -> 0);
        events = new EventLog(1000, clock);
        history = new RemovalHistory(routes, events, clock, () -> now.toEpochMilli(), BYTES_MAX);
    }

    private void restart() {
        List<Event> earlier = events.after(-1, 1000);
        start();
        history.restore(earlier, Optional.empty());
        history.waitingTime().begin();
    }

    private RouteChange registration(String group, long id, int port, String... topics) {
        return registration(
                group,
                id,
                port,
                Stream.of(topics).map(name -> new TopicConfig(name, 4, 8, 6, 0)).toList());
    }

    private RouteChange registration(String group, long id, int port, List<TopicConfig> configs) {
        Broker broker = new Broker("c", group, id, "h:" + port, "", ActingMasterSupport.UNSPECIFIED, "", 120_000);
        TopicTable table = new TopicTable(new DataVersion(0, 0, 1), 9, configs, Set.of(), List.of());
        Registration registration = new Registration(broker, table, FilterServers.NONE);
        return ((Registered) routes.registerBroker(registration, over(new ConnectionId(port)), false, null)).change();
    }

    private void register(String group, long id, int port, String... topics) {
        publish(registration(group, id, port, topics));
    }

    private void kill(int port) {
        publish(routes.connectionClosed(Set.of(new ConnectionId(port)), Lease.Close.BY_BROKER)
                .change());
    }

    private void publish(RouteChange change) {
        history.changed(change, new ChangeOrigin("alice"));
        new RouteEventRecorder(events, routes, history.plannedWork(), () -> 0)
                .changed(change, new ChangeOrigin("alice"));
    }

    private List<String> lost() {
        return history.brokers().list().stream().map(LostBroker::address).toList();
    }

    private List<String> topicsOfLostGroups() {
        return List.copyOf(history.topicsOfAbsentGroups());
    }

    @Test
    void broker_is_lost_for_a_day() {
        register("a", 0, 1, "t");
        kill(1);
        long version = history.version();

        assertThat(history.brokers().list())
                .containsExactly(
                        new LostBroker("c", "a", 0, "h:1", "", RemovalReason.CONNECTION_CLOSED, now, now, false));
        assertThat(topicsOfLostGroups()).containsExactly("t");
        assertThat(history.version()).isEqualTo(version);

        now = now.plus(Duration.ofDays(1));

        assertThat(history.version()).isGreaterThan(version);
        assertThat(lost()).isEmpty();
        assertThat(topicsOfLostGroups()).isEmpty();
    }

    @Test
    void slave_that_takes_over_does_not_hide_the_master_which_returns_as_slave() {
        register("a", 0, 1);
        register("a", 1, 2);
        kill(1);
        register("a", 0, 2);
        assertThat(lost()).containsExactly("h:1");

        register("a", 2, 1);
        assertThat(lost()).isEmpty();
    }

    @Test
    void new_address_replaces_a_broker_with_its_id_or_one_whose_id_is_taken() {
        register("a", 0, 1);
        register("a", 1, 2);
        kill(1);
        register("a", 5, 9);
        assertThat(lost()).containsExactly("h:1");
        register("a", 0, 3);
        assertThat(lost()).isEmpty();

        kill(3);
        register("a", 0, 2);
        register("a", 1, 4);
        assertThat(lost()).isEmpty();
    }

    @Test
    void master_that_loses_its_id_is_lost_only_if_it_does_not_register_again() {
        register("a", 0, 1);
        register("a", 1, 2);
        register("a", 0, 2);
        assertThat(lost()).isEmpty();

        now = now.plus(REGISTRATION_WAIT);
        assertThat(lost()).containsExactly("h:1");
    }

    @Test
    void replaced_or_renamed_broker_is_no_loss() {
        register("a", 0, 1);
        register("a", 0, 2);
        register("b", 0, 2);
        now = now.plus(REGISTRATION_WAIT);

        assertThat(lost()).isEmpty();
    }

    @Test
    void changes_that_are_published_out_of_order_have_the_same_result() {
        RouteChange lateRegistration = registration("a", 0, 1);
        kill(1);
        publish(lateRegistration);
        register("b", 0, 2);
        RouteChange lateRemoval = routes.connectionClosed(Set.of(new ConnectionId(2)), Lease.Close.BY_BROKER)
                .change();
        register("b", 0, 2);
        publish(lateRemoval);

        assertThat(lost()).containsExactly("h:1");
    }

    @Test
    void group_or_one_member_can_be_dismissed() {
        register("a", 0, 1, "t");
        register("a", 1, 2);
        kill(1);
        kill(2);

        assertThat(history.brokers().dismiss("a/1", "bob")).hasSize(1);
        assertThat(lost()).containsExactly("h:1");
        assertThat(history.brokers().dismiss("a", "bob")).hasSize(1);
        assertThat(history.brokers().dismiss("a", "bob")).isEmpty();
        assertThat(topicsOfLostGroups()).isEmpty();
    }

    @Test
    void deleted_topic_is_remembered_as_declared_until_it_returns() {
        register("a", 0, 1, "t");
        publish(routes.wipeWritePermOfBroker("a", ConnectionId.NONE).change());
        publish(routes.deleteTopic("t", ConnectionId.NONE));
        assertThat(history.topics().find("t"))
                .containsExactly(
                        new RemovedQueues("c", QUEUES, TopicAttributes.NONE, RemovalReason.DELETED, "alice", now));

        kill(1);
        register("a", 0, 1, "t");
        assertThat(history.topics().find("t")).isEmpty();
    }

    @Test
    void topic_with_which_its_group_does_not_return_is_no_longer_registered() {
        register("a", 0, 1, "t", "u");
        kill(1);
        assertThat(history.topics().find("t"))
                .containsExactly(new RemovedQueues(
                        "c", QUEUES, TopicAttributes.NONE, RemovalReason.CONNECTION_CLOSED, "alice", now));

        register("a", 0, 1, "u");
        assertThat(history.topics().find("u")).isEmpty();
        assertThat(history.topics().find("t"))
                .extracting(RemovedQueues::reason)
                .containsExactly(RemovalReason.NO_LONGER_REGISTERED);
    }

    @Test
    void limit_cuts_the_oldest_group_first_and_counts_shared_names_once() {
        register("old", 0, 1, names("old-", 800));
        kill(1);
        now = now.plusSeconds(1);
        for (int port = 2; port <= 5; port++) {
            register("g" + port, 0, port, names("shared-", 1000));
        }
        IntStream.rangeClosed(2, 5).forEach(this::kill);

        assertThat(topicsOfLostGroups()).contains(names("shared-", 1000)).hasSizeBetween(1001, 1799);
        assertThat(history.incompleteGroups()).containsExactly("old");
    }

    private static String[] names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toArray(String[]::new);
    }

    @Test
    void file_omits_attributes_before_topics() {
        history = new RemovalHistory(routes, events, clock, () -> now.toEpochMilli(), 12 << 20);
        List<TopicConfig> topics = IntStream.range(0, 240)
                .mapToObj(i ->
                        new TopicConfig("t" + i, 4, 8, 6, 0, TopicAttributes.of(Map.of("reserve.time", "" + i % 60))))
                .toList();
        for (int port = 1; port <= 200; port++) {
            publish(registration("g" + port, 0, port, topics));
            kill(port);
        }

        byte[] file = RecordJson.encode(history.toStored(2 << 20));

        assertThat(file.length).isLessThan((2 << 20) + 200 * 1024);
        List<RememberedGroup> groups =
                StoredLosses.read(RecordJson.decode(file)).groups();
        assertThat(groups).hasSize(200).allSatisfy(group -> {
            assertThat(group.topics().count(_ -> true)).isEqualTo(240);
            assertThat(group.topics().complete()).isTrue();
        });
        assertThat(groups)
                .filteredOn(group -> group.topics().names().size() == 60)
                .as("groups with their attributes")
                .hasSizeBetween(100, 199);
    }

    @Test
    void file_that_is_too_small_for_all_groups_has_some_of_them_whole() {
        history = new RemovalHistory(routes, events, clock, () -> now.toEpochMilli(), 12 << 20);
        for (int port = 1; port <= 100; port++) {
            register("g" + port, 0, port, names("of-" + port + "-", 5));
            kill(port);
        }

        StoredLosses file = history.toStored(14_000);

        assertThat(file.groups()).filteredOn(StoredLosses.Group::complete).hasSizeBetween(45, 55);
    }

    @Test
    void restart_keeps_the_losses_of_brokers_that_do_not_register_in_time() {
        register("a", 0, 1, "t");
        register("returns", 0, 2, "r");
        register("dismissed", 0, 3, "d");
        register("switched", 0, 4);
        register("switched", 1, 5);
        register("live", 0, 6, "deleted");
        publish(routes.deleteTopic("deleted", ConnectionId.NONE));
        Stream.of(1, 2, 3, 4).forEach(this::kill);
        register("switched", 0, 5);
        history.brokers().dismiss("dismissed", "bob");

        restart();
        assertThat(history.brokers().losses().confirmed()).isEmpty();
        assertThat(history.brokers().losses().beforeStart())
                .extracting(LostBroker::address)
                .containsExactly("h:4", "h:2", "h:1");
        register("returns", 0, 2, "r");
        register("switched", 0, 5);
        now = now.plus(REGISTRATION_WAIT);

        assertThat(lost()).containsExactly("h:4", "h:1");
        assertThat(topicsOfLostGroups()).containsExactly("t");
        assertThat(history.topics().find("deleted"))
                .extracting(RemovedQueues::reason)
                .containsExactly(RemovalReason.DELETED);
    }

    @Test
    void retired_group_is_no_cause_after_the_deletion_of_its_topic_is_forgotten() {
        register("retired", 0, 1, "t");
        register("a", 0, 2, "t");
        kill(1);
        now = now.plus(Duration.ofDays(200));

        publish(routes.deleteTopic("t", ConnectionId.NONE));
        assertThat(history.topics().find("t")).extracting(RemovedQueues::reason).containsExactly(RemovalReason.DELETED);

        String[] others = IntStream.range(0, 10_000).mapToObj(i -> "other" + i).toArray(String[]::new);
        register("b", 0, 3, others);
        Stream.of(others).forEach(topic -> publish(routes.deleteTopic(topic, ConnectionId.NONE)));
        assertThat(history.topics().find("t")).isEmpty();
    }

    @Test
    void limit_forgets_retry_topics_before_those_of_applications() {
        register("a", 0, 1, names("a-", 500));
        kill(1);
        now = now.plusSeconds(1);
        register("b", 0, 2, names("%RETRY%", 5000));
        kill(2);

        assertThat(topicsOfLostGroups()).contains(names("a-", 500)).hasSizeLessThan(2000);
        assertThat(history.incompleteGroups()).isEmpty();
    }

    @Test
    void only_a_new_group_ends_the_losses_at_its_address() {
        register("renamed", 0, 1, "t");
        register("dead", 0, 2, "t");
        register("moved", 0, 3, "t");
        Stream.of(1, 2, 3).forEach(this::kill);
        restart();
        register("new", 0, 1, "t");
        register("moved", 0, 2, "t");
        now = now.plus(REGISTRATION_WAIT);

        assertThat(history.brokers().list()).map(LostBroker::name).containsExactly("dead");
    }

    @Test
    void broker_is_lost_if_a_known_group_takes_its_address_before_its_eviction() {
        register("dead", 0, 1, "t");
        register("moved", 0, 2, "t");
        register("moved", 0, 1, "t");
        now = now.plus(REGISTRATION_WAIT);

        assertThat(history.brokers().list()).map(LostBroker::name).containsExactly("dead");
    }

    @Test
    void restart_remembers_which_groups_were_out_of_service() {
        register("drained", 0, 1, "t");
        register("sticky", 0, 2, "t");
        register("unused", 0, 3, "TBW102", "unused", "c");
        register("working", 0, 4, "t");
        register("frozen", 0, 5, "t");
        history.plannedWork().masterFailed("frozen");
        drain("drained");
        drain("frozen");
        routes.withholdWritePerm(Set.of("sticky"));
        Stream.of(1, 2, 3, 4).forEach(this::kill);
        RouteSnapshot snapshot = routes.snapshot();
        restart();
        routes.restore(snapshot, 120_000);

        assertThat(Stream.of("drained", "sticky", "unused", "working", "frozen")
                        .filter(group -> history.plannedWork().isOutOfService(group, false)))
                .containsExactly("drained", "sticky", "unused");
    }

    private void drain(String group) {
        publish(routes.wipeWritePermOfBroker(group, ConnectionId.NONE).change());
    }

    @Test
    void master_that_returns_as_a_slave_is_lost_until_its_group_has_a_master() {
        register("a", 0, 1, "t");
        kill(1);
        register("a", 2, 1, "t");
        assertThat(history.brokers().list()).map(LostBroker::reason).containsExactly(RemovalReason.DEMOTED);
        assertThat(history.brokers().events()).isEmpty();

        register("a", 0, 2, "t");
        assertThat(lost()).isEmpty();
    }
}
