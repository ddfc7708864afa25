package io.namesrv.server.peer.repair;

import static io.namesrv.remoting.protocol.RequestCode.ADD_WRITE_PERM_OF_BROKER;
import static io.namesrv.remoting.protocol.RequestCode.WIPE_WRITE_PERM_OF_BROKER;

import io.namesrv.core.testing.FakeMonotonicClock;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.server.support.TestDaemon;
import java.io.IOException;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A server and two peers with one clock, for the tests of the automatic repair and of {@code mqnamesrv sync}. */
public abstract class PeerRepairFixture {
    protected static final TestBroker BROKER = TestBroker.master().topics(new Topic("t1"), new Topic("t2"));
    protected static final String TOKEN = "a-token-of-sufficient-length";
    protected static final Request DRAIN = Request.of(WIPE_WRITE_PERM_OF_BROKER).with("brokerName", "b1");
    protected static final Request UNDO = Request.of(ADD_WRITE_PERM_OF_BROKER).with("brokerName", "b1");

    protected final FakeMonotonicClock clock = new FakeMonotonicClock();
    protected final int adminPort = FreePorts.forServer();

    @RegisterExtension
    protected final TestDaemon peer = new TestDaemon().with(clock);

    @RegisterExtension
    protected final TestDaemon secondPeer = new TestDaemon().with(clock);

    @RegisterExtension
    protected final TestDaemon daemon = new TestDaemon()
            .with(clock)
            .with("adminPort", adminPort)
            .with("adminWriteEnable", true)
            .with("adminToken", TOKEN);

    protected String peerAddress() {
        return "127.0.0.1:" + peer.port();
    }

    protected void startBeside(String address, boolean automatic) throws Exception {
        daemon.with("bootstrapPeers", address)
                .with("repairFromPeers", automatic)
                .restart();
    }

    /** Lets time pass, with a registration of these brokers at the peer, a poll and a scan every four seconds. */
    protected void pass(int seconds, TestBroker... atPeer) throws IOException {
        for (int second = 0; second < seconds; second += 4) {
            clock.advance(4_000);
            peer.internals().tick();
            daemon.internals().tick();
            peer.register(atPeer);
            peer.internals().scanNow();
            daemon.internals().repairNow();
            daemon.internals().scanNow();
        }
    }

    protected int perm() {
        return daemon.controller().route("t1").orElseThrow().queueDatas().get(0).perm();
    }

    /** Drains the broker as mqadmin does, with this server as the last one. */
    protected void drainEverywhere() throws Exception {
        startBeside(peerAddress(), true);
        peer.register(BROKER);
        daemon.register(BROKER);
        peer.request(DRAIN);
        clock.advance(10);
        daemon.request(DRAIN);
    }
}
