package io.namesrv.core.route;

import static io.namesrv.core.route.SampleBrokers.BROKER;
import static io.namesrv.core.route.SampleBrokers.CLUSTER;
import static io.namesrv.core.route.SampleBrokers.CONNECTION;
import static io.namesrv.core.route.SampleBrokers.MASTER_ADDR;
import static io.namesrv.core.route.SampleBrokers.NEXT_VERSION;
import static io.namesrv.core.route.SampleBrokers.OPERATOR;
import static io.namesrv.core.route.SampleBrokers.OTHER_CONNECTION;
import static io.namesrv.core.route.SampleBrokers.SLAVE_ADDR;
import static io.namesrv.core.route.SampleBrokers.master;
import static io.namesrv.core.route.SampleBrokers.otherMaster;
import static io.namesrv.core.route.SampleBrokers.slave;
import static io.namesrv.core.route.SampleBrokers.stateVersion;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.BorrowResult;
import io.namesrv.core.data.BrokerLiveInfo;
import io.namesrv.core.data.BrokerOffer;
import io.namesrv.core.data.RestoreResult;
import io.namesrv.core.data.RouteTableLimits;
import io.namesrv.core.internal.Lease;
import io.namesrv.core.route.SampleBrokers.TestTables;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how one server's tables take brokers from those of a peer. */
class BorrowTest {
    private static final RouteTableLimits ONE_BROKER = new RouteTableLimits(100, 100, 1, 100, 100, 100, Long.MAX_VALUE);

    private final TestTables peer = new TestTables();
    private TestTables own = new TestTables();

    private BorrowResult borrow() {
        return own.routes.borrow("ns2", peer.routes.offers(), peer.routes.snapshot(), false);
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
        own.routes.connectionClosed(Set.of(CONNECTION));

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
        List<BrokerOffer> registered =
                peer.routes.offers().stream().filter(BrokerOffer::isRegistered).toList();
        own.routes.borrow("ns2", registered, peer.routes.snapshot(), false);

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
            peer.routes.connectionClosed(Set.of(CONNECTION));
        }

        assertThat(peer.routes.offers())
                .extracting(offer -> offer.broker().brokerName())
                .hasSize(2_000)
                .startsWith("broker-1");
    }

    @Test
    void removal_at_the_peer_removes_a_borrowed_broker_and_everything_about_its_drain() {
        peer.register(master());
        peer.routes.wipeWritePermOfBroker(BROKER, OPERATOR);
        borrow();
        assertThat(own.routes.tables.restoredPermOverrides).containsExactly(BROKER);

        own.routes.removedAtPeer(offer().member());

        assertThat(own.topics()).isEmpty();
        assertThat(own.routes.tables.restoredPermOverrides).isEmpty();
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
        own.routes.registerBroker(master().build(), CONNECTION, "10.0.0.1", false, null);
        own.routes.registerBroker(slave().build(), CONNECTION, "10.0.0.2", false, null);
        own.routes.connectionClosed(Set.of(CONNECTION), Lease.Close.BY_SERVER);

        assertThat(own.routes.brokersWaitingOn(OTHER_CONNECTION, "10.0.0.2"))
                .extracting(BrokerLiveInfo::brokerAddr)
                .containsExactly(SLAVE_ADDR);
    }
}
