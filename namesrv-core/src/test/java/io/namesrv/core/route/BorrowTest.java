package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.THIRD_ADDR;
import static io.namesrv.core.route.SampleBrokers.VERSION;
import static io.namesrv.core.route.SampleBrokers.addrs;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.stateVersion;
import static io.namesrv.core.route.SampleBrokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.PauseAwareClock;
import io.namesrv.core.data.BorrowResult;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Lease;
import io.namesrv.core.data.RestoreResult;
import io.namesrv.core.data.RouteSnapshot;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how one server's tables take brokers from those of a peer. */
class BorrowTest {
    private static final RouteTableLimits ONE_BROKER = new RouteTableLimits(100, 100, 1, 100, 100, 100, Long.MAX_VALUE);

    private final TestTables peer = new TestTables();
    private TestTables own = new TestTables();

    private BorrowResult borrow() {
        return own.routes.borrow("ns2", registeredOffers(), peer.routes.snapshot(), false);
    }

    private List<BrokerOffer> registeredOffers() {
        return peer.routes.offers().stream().filter(BrokerOffer::isRegistered).toList();
    }

    /** Returns the offer without the data version and the heartbeat time, which Apache's server does not report. */
    private BrokerOffer apacheOffer() {
        return new BrokerOffer(
                new RouteSnapshot.Member(offer().broker(), DataVersion.NONE, List.of()), OptionalLong.empty());
    }

    private void borrowFromApache() {
        own.routes.borrow("ns2", List.of(apacheOffer()), peer.routes.snapshot(), false);
    }

    private BrokerOffer offer() {
        return peer.routes.offers().get(0);
    }

    private void pass(long millis) {
        peer.ticker.advance(millis);
        own.ticker.advance(millis);
    }

    @Test
    void borrowed_broker_is_visible_to_clients_but_not_to_brokers_or_peers() {
        peer.register(master());

        borrow();

        assertThat(own.route("orders")).isEqualTo(peer.route("orders"));
        assertThat(own.members(BROKER)).isEmpty();
        assertThat(own.routes.offers()).extracting(BrokerOffer::isRegistered).containsExactly(false);
    }

    @Test
    void broker_above_the_limit_is_not_borrowed() {
        own = new TestTables(ONE_BROKER);
        own.register(otherMaster());
        peer.register(master());

        assertThat(borrow().skipped()).isOne();
        assertThat(own.routes.borrowedBrokers()).isEmpty();
    }

    @Test
    void broker_above_the_limit_is_not_restored() {
        own = new TestTables(ONE_BROKER);
        peer.register(master());
        peer.register(slave());

        assertThat(own.routes.restore(peer.routes.snapshot(), 120_000)).isEqualTo(new RestoreResult(1, 2, 1));
    }

    @Test
    void drain_of_a_borrowed_broker_lasts_until_its_data_version_changes() {
        peer.register(master());
        borrow();
        own.routes.wipeWritePermOfBroker(BROKER, OPERATOR);

        borrow();
        assertThat(own.perm("orders")).contains(4);

        peer.register(master().version(NEXT_VERSION));
        borrow();
        assertThat(own.perm("orders")).contains(6);
    }

    @Test
    void broker_is_lacking_only_within_its_timeout() {
        peer.register(master());
        BrokerOffer offer = offer();

        pass(120_000);
        assertThat(own.routes.lacks(offer, false)).isTrue();
        pass(1);
        assertThat(own.routes.lacks(offer, false)).isFalse();
    }

    @Test
    void removed_broker_is_lacking_only_after_a_later_heartbeat_at_the_peer() {
        own.register(master());
        own.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        pass(1_000);
        peer.register(master());
        assertThat(own.routes.lacks(offer(), false)).isFalse();

        pass(1);
        peer.register(master());
        assertThat(own.routes.lacks(offer(), false)).isTrue();
    }

    @Test
    void deposed_master_does_not_replace_a_borrowed_one() {
        peer.register(master().version(stateVersion(1)));
        BrokerOffer deposed = offer();
        peer.register(slave().id(0).version(stateVersion(2)));
        borrow();

        own.routes.borrow("ns3", List.of(deposed), peer.routes.snapshot(), false);

        assertThat(own.routes.brokers()).extracting(BrokerLiveInfo::brokerAddr).containsExactly(SLAVE_ADDR);
    }

    @Test
    void removal_is_reported_until_the_broker_returns() {
        peer.register(master());
        peer.routes.unregisterBroker(CLUSTER, BROKER, MASTER_ADDR, CONNECTION);
        assertThat(peer.routes.offers()).extracting(BrokerOffer::isRemoved).containsExactly(true);

        peer.register(master());
        assertThat(peer.routes.offers()).extracting(BrokerOffer::isRemoved).containsExactly(false);
    }

    @Test
    void only_the_last_2000_removals_are_reported() {
        for (int number = 0; number <= 2_000; number++) {
            peer.register(master().name("broker-" + number));
            peer.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);
        }

        assertThat(peer.routes.offers())
                .extracting(offer -> offer.broker().brokerName())
                .hasSize(2_000)
                .startsWith("broker-1");
    }

    @Test
    void removal_at_the_peer_removes_a_borrowed_broker_with_its_drained_topics() {
        peer.register(master());
        peer.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        borrow();

        own.routes.removedAtPeer(offer().member());

        assertThat(own.topics()).isEmpty();
    }

    @Test
    void removal_at_the_peer_keeps_a_broker_that_registers_here() {
        peer.register(master());
        own.register(master());

        own.routes.removedAtPeer(offer().member());

        assertThat(own.members(BROKER)).containsValue(MASTER_ADDR);
    }

    @Test
    void new_connection_counts_only_for_the_disconnected_brokers_of_its_host() {
        own.routes.registerBroker(master().build(), new RequestOrigin(CONNECTION, "10.0.0.1", 0), false, null);
        own.routes.registerBroker(slave().build(), new RequestOrigin(CONNECTION, "10.0.0.2", 0), false, null);
        own.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_SERVER);

        assertThat(own.routes.brokersWaitingOn(OTHER_CONNECTION, "10.0.0.2"))
                .extracting(BrokerLiveInfo::brokerAddr)
                .containsExactly(SLAVE_ADDR);
    }

    @Test
    void removed_broker_is_lacking_only_if_apache_lists_it_beyond_its_own_eviction_time() {
        own.register(master());
        peer.register(master());
        own.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_BROKER);

        pass(1_000 + Lease.APACHE_EVICTION_MILLIS);
        assertThat(own.routes.lacks(apacheOffer(), false)).isFalse();
        pass(1);
        assertThat(own.routes.lacks(apacheOffer(), false)).isTrue();
    }

    @Test
    void restored_broker_is_lacking_only_on_request_and_a_borrowed_one_always() {
        peer.register(master());
        own.routes.restoreGroup(registeredOffers(), peer.routes.snapshot(), false);
        assertThat(own.routes.lacks(offer(), false)).isFalse();
        assertThat(own.routes.lacks(offer(), true)).isTrue();

        assertThat(borrow().added()).hasSize(1);

        assertThat(own.routes.lacks(offer(), false)).isTrue();
    }

    @Test
    void repeated_borrow_changes_nothing() {
        peer.register(master());
        borrow();

        BorrowResult result = borrow();

        assertThat(result.added()).isEmpty();
        assertThat(result.change().edits()).isEmpty();
    }

    @Test
    void master_at_a_new_address_replaces_the_borrowed_one() {
        peer.register(master());
        borrow();
        BrokerOffer replaced = offer();
        peer.register(master().addr(THIRD_ADDR));

        borrow();

        assertThat(own.route("orders")).isEqualTo(peer.route("orders"));
        assertThat(own.routes.brokers()).extracting(BrokerLiveInfo::brokerAddr).containsExactly(THIRD_ADDR);
        // This server has not seen the previous master fail, so a peer can bring it back.
        assertThat(own.routes.lacks(replaced, false)).isTrue();
    }

    @Test
    void slave_is_borrowed_beside_a_registered_master_without_changing_its_topics() {
        own.register(master());
        peer.register(slave().topics(topic("first"), topic("second")));

        borrow();

        assertThat(own.route("orders").brokerDatas().get(0).brokerAddrs())
                .isEqualTo(addrs(0, MASTER_ADDR, 1, SLAVE_ADDR));
        assertThat(own.topics()).containsExactly("TBW102", "orders");
    }

    @Test
    void promotion_at_apache_changes_the_id_of_a_borrowed_broker() {
        peer.register(slave());
        borrowFromApache();
        peer.register(slave().id(0));

        borrowFromApache();

        assertThat(own.route("orders")).isEqualTo(peer.route("orders"));
    }

    @Test
    void borrow_from_apache_keeps_the_known_data_version() {
        peer.register(master());
        borrow();

        borrowFromApache();

        assertThat(own.routes.brokers()).extracting(BrokerLiveInfo::dataVersion).containsExactly(VERSION);
    }

    @Test
    void removal_at_the_peer_is_passed_on_even_for_an_unknown_broker() {
        peer.register(master());

        assertThat(own.routes.removedAtPeer(offer().member()).brokers()).isEmpty();

        assertThat(own.routes.offers()).extracting(BrokerOffer::isRemoved).containsExactly(true);
    }

    @Test
    void witnessed_drain_of_a_broker_from_apache_survives_its_first_registration() {
        peer.register(master());
        borrowFromApache();
        own.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        own.routes.setWitnessedDrains(Set.of(BROKER));

        own.register(master());

        assertThat(own.perm("orders")).contains(4);
    }

    @Test
    void new_connection_does_not_count_for_a_broker_that_is_still_connected() {
        own.routes.registerBroker(master().build(), new RequestOrigin(CONNECTION, "10.0.0.1", 0), false, null);

        assertThat(own.routes.brokersWaitingOn(OTHER_CONNECTION, "10.0.0.1")).isEmpty();
    }

    @Test
    void broker_is_offered_as_registered_only_within_its_timeout() {
        peer.register(master());

        pass(120_000);
        assertThat(offer().isRegistered()).isTrue();
        pass(1);
        assertThat(offer().isRegistered()).isFalse();
    }

    @Test
    void restored_broker_is_offered_with_its_remaining_time() {
        peer.register(master());
        peer.restart();

        pass(20_000);

        assertThat(offer().member().remainingMillis()).isEqualTo(100_000);
    }

    @Test
    void heartbeat_that_may_have_waited_during_a_pause_is_not_offered() {
        long resumedAt = peer.ticker.millis();
        PauseAwareClock.Reading now = new PauseAwareClock.Reading(resumedAt + 20_000, 1, resumedAt, 60_000);

        pass(PauseAwareClock.GAP_MILLIS);
        peer.register(master());
        pass(1);
        peer.register(slave());

        assertThat(TableQueries.offers(peer.routes.tables, now))
                .extracting(BrokerOffer::isRegistered)
                .containsExactly(false, true);
    }
}
