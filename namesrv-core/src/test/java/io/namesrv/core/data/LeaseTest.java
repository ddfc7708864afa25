package io.namesrv.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock.Reading;
import io.namesrv.core.data.Lease.Close;
import io.namesrv.core.data.Lease.State;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests each cell of the table of transitions. Each lease has its last heartbeat at 0 s and a timeout of 120 s. */
class LeaseTest {
    private static final long TIMEOUT = 120_000;
    private static final long NOW = 50_000;

    private static Lease leaseWith(State state) {
        Lease.Confirmation confirmation =
                state == State.BORROWED ? new Lease.Confirmation("ns2", true, 20_000, 140_000) : null;
        return new Lease(
                state,
                TIMEOUT,
                state != State.RESTORED,
                0,
                confirmation == null ? TIMEOUT : confirmation.deadlineMillis(),
                confirmation,
                false,
                0,
                false);
    }

    private static Reading at(long millis) {
        return new Reading(millis, 0, 0, 0);
    }

    private static Lease confirmed(Lease lease) {
        return lease.onPeerConfirmation("ns2", OptionalLong.of(45_000), NOW);
    }

    private static Optional<Lease> apply(String event, Lease lease) {
        return switch (event) {
            case "heartbeat" -> Optional.of(lease.onHeartbeat(NOW));
            case "broker closes" -> lease.onClose(Close.BY_BROKER, at(NOW));
            case "closes after waiting" -> lease.onClose(Close.AFTER_WAITING, at(NOW));
            case "closes after a pause" -> lease.onClose(Close.BY_BROKER, new Reading(NOW, 1, 40_000, 6_000));
            case "server closes" -> lease.onClose(Close.BY_SERVER, at(NOW));
            case "peer confirms" -> Optional.of(confirmed(lease));
            case "peer removes" -> confirmed(lease).onPeerRemoval();
            case "brake" -> Optional.of(lease.onBrake(100_000).onBrake(100_000));
            case "timeout in a pause" -> lease.onScan(new Reading(NOW, 1, NOW, 90_000), 1);
            case "deadline" -> lease.onScan(at(140_001), 1);
            case "deadline, confirmed" -> confirmed(lease).onScan(at(140_001), 1);
            default -> throw new IllegalArgumentException(event);
        };
    }

    /** Returns the state, the deadline in seconds, and a plus sign for a confirmation. */
    private static String describe(Optional<Lease> result) {
        return result.map(lease ->
                        lease.state() + " " + lease.deadlineMillis() / 1000 + (lease.confirmation() == null ? "" : "+"))
                .orElse("ends");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            heartbeat            | REGISTERED 170           | DETACHED 170             | AWAITING_REGISTRATION 170  | AWAITING_REGISTRATION 170 | DETACHED 170
            broker closes        | ends                     | ends                     | ends                       | RESTORED 120              | BORROWED 140+
            closes after waiting | AWAITING_REGISTRATION 80 | AWAITING_REGISTRATION 80 | AWAITING_REGISTRATION 80   | RESTORED 120              | BORROWED 140+
            closes after a pause | AWAITING_REGISTRATION 70 | AWAITING_REGISTRATION 70 | AWAITING_REGISTRATION 70   | RESTORED 120              | BORROWED 140+
            server closes        | DETACHED 120             | DETACHED 120             | AWAITING_REGISTRATION 120  | RESTORED 120              | BORROWED 140+
            peer confirms        | REGISTERED 120+          | DETACHED 120+            | AWAITING_REGISTRATION 120+ | RESTORED 120+             | BORROWED 165+
            peer removes         | REGISTERED 120           | DETACHED 120             | AWAITING_REGISTRATION 120  | ends                      | ends
            brake                | REGISTERED 150           | DETACHED 150             | AWAITING_REGISTRATION 120  | RESTORED 120              | BORROWED 140+
            timeout in a pause   | DETACHED 120             | DETACHED 120             | AWAITING_REGISTRATION 120  | RESTORED 120              | BORROWED 140+
            deadline             | ends                     | ends                     | ends                       | ends                      | ends
            deadline, confirmed  | BORROWED 165+            | BORROWED 165+            | BORROWED 165+              | BORROWED 165+             | BORROWED 165+
            """)
    void event_changes_each_kind_of_lease_as_documented(
            String event, String registered, String detached, String awaiting, String restored, String peer) {
        assertThat(Stream.of(State.values()).map(state -> describe(apply(event, leaseWith(state)))))
                .containsExactly(registered, detached, awaiting, restored, peer);
    }

    @Test
    void same_heartbeat_at_a_peer_is_no_confirmation() {
        Lease lease = leaseWith(State.REGISTERED);

        assertThat(lease.onPeerConfirmation("ns2", OptionalLong.of(12_000), NOW))
                .isEqualTo(lease);
    }

    @ParameterizedTest
    @CsvSource({"109000, ", "110000, 120000", "147000, 157000", "147001, 222001"})
    void apache_peer_extends_by_two_polls_until_it_would_have_evicted_a_dead_broker(long now, @Nullable Long deadline) {
        Lease.Confirmation confirmation = leaseWith(State.REGISTERED)
                .onPeerConfirmation("ns2", OptionalLong.empty(), now)
                .confirmation();

        assertThat(confirmation == null ? null : confirmation.deadlineMillis()).isEqualTo(deadline);
    }

    @Test
    void restored_broker_has_its_own_timeout_only_if_it_must_send_heartbeats() {
        assertThat(Lease.restored(10_000, TIMEOUT, 0).deadlineMillis()).isEqualTo(10_000);
        assertThat(Lease.restored(90_000, 600_000, 0).deadlineMillis()).isEqualTo(600_000);
        assertThat(Lease.restored(600_000, TIMEOUT, 0).deadlineMillis()).isEqualTo(TIMEOUT);
    }

    @Test
    void repeated_pauses_leave_a_broker_30_seconds_after_its_connection_has_closed() {
        Lease closed = leaseWith(State.REGISTERED)
                .onClose(Close.BY_BROKER, justResumedAt(NOW))
                .orElseThrow();

        assertThat(closed.onScan(justResumedAt(NOW + 30_000), 1)).contains(closed);
        assertThat(closed.onScan(justResumedAt(NOW + 30_001), 1)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(State.class)
    void repeated_pauses_extend_no_lease_by_more_than_30_seconds(State state) {
        Lease lease = leaseWith(state);

        assertThat(lease.onScan(justResumedAt(lease.deadlineMillis() + 30_001), 1))
                .isEmpty();
    }

    private static Reading justResumedAt(long millis) {
        return new Reading(millis, 1, millis, 6_000);
    }

    @Test
    void timeout_limits_a_restored_lease_only_below_a_minute() {
        assertThat(Lease.restored(59_999, TIMEOUT, 0).deadlineMillis()).isEqualTo(59_999);
        assertThat(Lease.restored(60_000, TIMEOUT, 0).deadlineMillis()).isEqualTo(TIMEOUT);
    }

    @Test
    void list_of_apache_renews_a_borrowed_broker_that_has_never_registered_here() {
        Lease lease = Lease.restored(TIMEOUT, TIMEOUT, 0)
                .borrowed(Lease.Confirmation.of("ns2", OptionalLong.empty(), TIMEOUT, 0));

        assertThat(lease.onPeerConfirmation("ns2", OptionalLong.empty(), NOW).deadlineMillis())
                .isEqualTo(NOW + 75_000);
    }

    @Test
    void list_of_apache_is_ignored_for_110_seconds_after_a_heartbeat() {
        Lease lease = Lease.registered(TIMEOUT, NOW);

        assertThat(lease.onPeerConfirmation("ns2", OptionalLong.empty(), NOW + 109_999))
                .isEqualTo(lease);
    }

    @Test
    void confirmation_is_replaced_unless_the_new_one_is_older() {
        Lease lease = confirmed(leaseWith(State.BORROWED));

        assertThat(lease.onPeerConfirmation("ns3", OptionalLong.of(44_999), NOW))
                .isEqualTo(lease);
        assertThat(lease.onPeerConfirmation("ns3", OptionalLong.of(45_000), NOW).confirmation())
                .isEqualTo(new Lease.Confirmation("ns3", true, 45_000, 165_000));
    }

    @Test
    void confirmation_counts_up_to_its_deadline() {
        Lease lease = confirmed(leaseWith(State.REGISTERED));

        assertThat(lease.onScan(at(165_000), 1)).map(Lease::state).contains(State.BORROWED);
        assertThat(lease.onScan(at(165_001), 1)).isEmpty();
    }

    @Test
    void scan_at_the_deadline_changes_nothing() {
        Lease lease = Lease.registered(TIMEOUT, NOW);

        assertThat(lease.onScan(at(NOW + TIMEOUT), 1)).contains(lease);
    }

    @Test
    void long_pause_right_after_a_heartbeat_detaches_the_broker() {
        assertThat(Lease.registered(TIMEOUT, NOW).onScan(new Reading(NOW, 1, NOW, TIMEOUT + 1), 1))
                .map(Lease::state)
                .contains(State.DETACHED);
    }

    @Test
    void broker_is_overdue_after_half_of_its_timeout() {
        Lease lease = Lease.registered(TIMEOUT, NOW);

        assertThat(lease.isOverdue(NOW + 60_000)).isFalse();
        assertThat(lease.isOverdue(NOW + 60_001)).isTrue();
    }
}
