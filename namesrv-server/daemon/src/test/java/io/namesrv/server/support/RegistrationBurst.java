package io.namesrv.server.support;

import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static io.namesrv.remoting.protocol.RequestCode.REGISTER_BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/**
 * Brokers with the same topics that register at the same time. Like a real broker, each of them closes its connection
 * if a registration times out, and uses a new connection for the next one.
 */
public final class RegistrationBurst implements AutoCloseable {
    /** The timeout of a registration in a 4.x broker. */
    public static final Duration BROKER_TIMEOUT = Duration.ofSeconds(6);

    private final int port;
    private final int topicCount;
    private final DaemonConnection[] connections;
    private final DaemonConnection client;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Registers the brokers one after another, with 4 queues per topic. */
    public RegistrationBurst(int port, int brokers, int topicCount) throws IOException {
        this.port = port;
        this.topicCount = topicCount;
        this.connections = new DaemonConnection[brokers];
        this.client = new DaemonConnection(port);
        String body = body(4);
        for (int i = 0; i < brokers; i++) {
            connections[i] = new DaemonConnection(port);
            assertThat(connections[i].requestCode(registration(i, body))).isZero();
        }
    }

    private String body(int queues) {
        Topic[] topics = new Topic[topicCount];
        Arrays.setAll(topics, i -> new Topic("topic-" + i).queues(queues));
        return TestBroker.master().counter(queues).topics(topics).register().body();
    }

    private static Request registration(int broker, String body) {
        Request empty = TestBroker.numbered(broker).register();
        return new Request(empty.serializeType(), empty.code(), empty.version(), 0, 0, empty.fields(), body);
    }

    /**
     * Lets all brokers register this number of queues at once, and checks the route until all of them have a response
     * or have given up.
     *
     * @return the number of brokers that got no response
     */
    public int register(int queues, Duration timeout) throws IOException, InterruptedException {
        String body = body(queues);
        List<byte[]> frames = IntStream.range(0, connections.length)
                .mapToObj(i -> registration(i, body).frame())
                .toList();
        List<Future<Integer>> codes = new ArrayList<>();
        for (int i = 0; i < connections.length; i++) {
            DaemonConnection connection = connections[i];
            byte[] frame = frames.get(i);
            connection.expectResponse(Request.of(REGISTER_BROKER));
            codes.add(threads.submit(() -> {
                connection.writeBytes(frame);
                return connection.nextReply().code();
            }));
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() - deadline < 0 && !codes.stream().allMatch(Future::isDone)) {
            assertAllGroupsAreRouted();
            Thread.sleep(10);
        }
        int failures = 0;
        for (int i = 0; i < connections.length; i++) {
            try {
                assertThat(codes.get(i).get(0, TimeUnit.SECONDS)).isZero();
            } catch (TimeoutException | ExecutionException e) {
                failures++;
                connections[i].close();
                connections[i] = new DaemonConnection(port);
            }
        }
        assertAllGroupsAreRouted();
        return failures;
    }

    void assertAllGroupsAreRouted() throws IOException {
        assertThat(occurrencesInRoute("\"writeQueueNums\":")).isEqualTo(connections.length);
    }

    /** Returns the number of groups that have this number of queues in the route. */
    public int groupsWithQueues(int queues) throws IOException {
        return occurrencesInRoute("\"writeQueueNums\":" + queues);
    }

    private int occurrencesInRoute(String text) throws IOException {
        Reply route = client.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", "topic-" + (topicCount - 1)));
        assertThat(route.code()).as(route.remark()).isZero();
        return route.body().split(text, -1).length - 1;
    }

    @Override
    public void close() throws IOException {
        for (DaemonConnection connection : connections) {
            connection.close();
        }
        client.close();
        threads.shutdownNow();
    }
}
