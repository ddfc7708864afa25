package io.namesrv.server.daemon.registration;

import static io.namesrv.remoting.protocol.RequestCode.NOTIFY_MIN_BROKER_ID_CHANGE;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static io.namesrv.server.support.TestBroker.master;
import static io.namesrv.server.support.TestBroker.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.server.support.BrokerListener;
import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Frame;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.server.support.UnresponsiveListener;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the notifications (code 905) that brokers get when the smallest id of their group changes. All notifications to
 * one address use one connection, so their order is fixed. To prove that a broker was not notified of a change, the
 * tests check that its next notification is about a later one.
 */
final class MinBrokerIdDaemonTest {
    private static final int ONEWAY = 2;

    private final FakeMonotonicClock ticker = new FakeMonotonicClock();

    @RegisterExtension
    final TestDaemon daemon = new TestDaemon().with(ticker).with("notifyMinBrokerIdChanged", true);

    private BrokerListener listener0;
    private BrokerListener listener1;
    private BrokerListener listener2;
    private TestBroker broker0;
    private TestBroker broker1;
    private TestBroker broker2;

    @BeforeEach
    void start_listeners() throws Exception {
        listener0 = new BrokerListener();
        listener1 = new BrokerListener();
        listener2 = new BrokerListener();
        broker0 = acting(0, listener0);
        broker1 = acting(1, listener1);
        broker2 = acting(2, listener2);
    }

    private static TestBroker acting(int id, BrokerListener listener) {
        return master().id(id)
                .addr(listener.address())
                .with("enableActingMaster", true)
                .with("haServerAddr", "10.0.0.9:" + (1 + id));
    }

    @AfterEach
    void close_listeners() throws Exception {
        listener0.close();
        listener1.close();
        listener2.close();
    }

    @Test
    void brokers_are_notified_when_the_smallest_id_joins_or_leaves() throws Exception {
        daemon.register(broker2, broker1);
        assertThat(listener2.nextFrame()).isEqualTo(joined(1, broker1));

        DaemonConnection connection = daemon.connect();
        TestDaemon.register(connection, broker0);
        assertThat(listener2.nextFrame()).isEqualTo(joined(0, broker0));
        assertThat(listener1.nextFrame()).isEqualTo(joined(0, broker0));

        connection.close();
        assertThat(listener2.nextFrame()).isEqualTo(removed(1, broker1, broker0));
        assertThat(listener1.nextFrame()).isEqualTo(removed(1, broker1, broker0));
    }

    @Test
    void notification_that_a_later_one_has_overtaken_is_not_sent() throws Exception {
        daemon.register(broker1);
        DaemonConnection previous = daemon.connect();
        TestDaemon.register(previous, broker0);
        assertThat(listener1.nextFrame()).isEqualTo(joined(0, broker0));
        // The master returns after its removal from the tables, and before the removal is published.
        AtomicBoolean returned = new AtomicBoolean();
        daemon.internals().onRouteChange(() -> {
            if (!returned.getAndSet(true)) {
                assertThatNoException().isThrownBy(() -> daemon.register(broker0));
            }
        });

        assertThat(previous.request(broker0.unregister())).isEqualTo(Reply.SUCCESS);
        previous.close();
        daemon.request(broker0.unregister());
        daemon.register(broker0);

        assertThat(List.of(listener1.nextFrame(), listener1.nextFrame(), listener1.nextFrame()))
                .containsExactly(joined(0, broker0), removed(1, broker1, broker0), joined(0, broker0));
    }

    @Test
    void brokers_are_notified_after_an_unregistration_and_an_expiry() throws Exception {
        daemon.register(broker1, broker2, broker0);
        assertThat(listener1.nextFrame()).isEqualTo(joined(0, broker0));
        assertThat(listener2.nextFrame()).isEqualTo(joined(0, broker0));

        daemon.request(broker0.unregister());
        assertThat(listener1.nextFrame()).isEqualTo(removed(1, broker1, broker0));
        assertThat(listener2.nextFrame()).isEqualTo(removed(1, broker1, broker0));

        ticker.advance(119_000);
        daemon.request(broker2.heartbeat());
        ticker.advance(2_000);
        daemon.internals().scanNow();
        assertThat(listener2.nextFrame()).isEqualTo(removed(2, broker2, broker1));
    }

    @Test
    void notification_omits_a_missing_replication_address() throws Exception {
        daemon.register(broker1);
        daemon.request(broker0.register().without("haServerAddr"));

        assertThat(listener1.nextFrame().fields())
                .isEqualTo(Map.of("brokerName", "b1", "minBrokerId", "0", "minBrokerAddr", broker0.addr()));
    }

    @Test
    void no_broker_is_notified_until_notifications_are_enabled() throws Exception {
        daemon.with("notifyMinBrokerIdChanged", false).restart();
        daemon.register(broker2, broker1);

        daemon.request(Request.of(UPDATE_NAMESRV_CONFIG).body("notifyMinBrokerIdChanged=true"));
        daemon.register(broker0);

        assertThat(listener2.nextFrame()).isEqualTo(joined(0, broker0));
        assertThat(listener1.nextFrame()).isEqualTo(joined(0, broker0));
    }

    @Test
    void fault_17_unreachable_brokers_do_not_delay_notifications_to_others() throws Exception {
        String closedAddress = listener0.address();
        listener0.close();
        try (UnresponsiveListener unresponsive = new UnresponsiveListener()) {
            TestBroker unreachable = broker2.addr(unresponsive.address());
            daemon.register(acting(3, listener2), unreachable, broker1.addr(closedAddress));
            assertThat(listener2.nextFrame().fields()).containsEntry("minBrokerId", "2");
            assertThat(listener2.nextFrame().fields()).containsEntry("minBrokerId", "1");

            daemon.request(broker1.addr(closedAddress).unregister());
            daemon.register(numbered(9));

            assertThat(listener2.nextFrame()).isEqualTo(removed(2, unreachable, broker1.addr(closedAddress)));
            assertThat(daemon.brokerGroups()).containsExactly("b1", "b9");
        }
    }

    private static Frame joined(long minBrokerId, TestBroker smallest) {
        return notice(
                minBrokerId, smallest, Map.of("haBrokerAddr", smallest.fields().get("haServerAddr")));
    }

    private static Frame removed(long minBrokerId, TestBroker smallest, TestBroker removedBroker) {
        return notice(minBrokerId, smallest, Map.of("offlineBrokerAddr", removedBroker.addr()));
    }

    private static Frame notice(long minBrokerId, TestBroker smallest, Map<String, String> extraFields) {
        Map<String, String> fields = new TreeMap<>(extraFields);
        fields.put("brokerName", "b1");
        fields.put("minBrokerId", Long.toString(minBrokerId));
        fields.put("minBrokerAddr", smallest.addr());
        return new Frame(
                SerializeType.JSON, NOTIFY_MIN_BROKER_ID_CHANGE, "JAVA", Request.V5_3_3, 0, ONEWAY, "", fields, "");
    }
}
