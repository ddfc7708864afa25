package io.namesrv.server.support;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A client that queries a route in a loop, to check that other load on the server does not block or break queries. */
public final class RouteQueryLoop {
    private final DaemonConnection peer;
    private final Request request;
    private final AtomicLong responses = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final Thread thread = new Thread(this::run, "route-query-loop");
    private volatile boolean closed;

    public RouteQueryLoop(TestDaemon daemon, String topic) throws IOException {
        peer = daemon.connect();
        request = Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", topic);
        thread.start();
    }

    private void run() {
        try {
            while (!closed) {
                Reply reply = peer.request(request);
                assertThat(reply.code()).isZero();
                responses.incrementAndGet();
            }
        } catch (IOException | AssertionError e) {
            failure.set(e);
        }
    }

    /** Waits for one more response, then stops. Fails if any query failed or got no response. */
    public void stopAndVerify() throws IOException, InterruptedException {
        long responsesBefore = responses.get();
        await().until(() -> responses.get() > responsesBefore || failure.get() != null);
        closed = true;
        thread.join();
        peer.close();
        assertThat(failure.get()).isNull();
    }
}
