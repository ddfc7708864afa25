package io.namesrv.system.chaos;

import static io.namesrv.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static io.namesrv.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.Reply;
import io.namesrv.server.support.Request;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs brokers that register, change and disappear, and clients that query their routes at the same time, and records
 * everything in a {@link History}. Each broker and each client has its own thread and connection.
 *
 * <p>A broker has two topics: {@code shared}, which all brokers have, and one of its own. Their number of queues is the
 * number of the registration, so that a route shows which registration it contains.
 */
final class ClusterTraffic implements AutoCloseable {
    /** The actions of a broker. */
    enum Action {
        REGISTER,
        UNREGISTER,
        /** Closes the connection and opens a new one. */
        DISCONNECT,
        /** Sends nothing for longer than the broker's timeout. */
        EXPIRE
    }

    /**
     * The amount and kind of traffic.
     *
     * @param brokers the number of brokers
     * @param clients the number of clients
     * @param pauseMillis the longest pause of a broker between two actions; clients pause a tenth of it
     * @param rareActions the actions that brokers take from time to time instead of a registration
     */
    record Load(int brokers, int clients, int pauseMillis, Set<Action> rareActions) {}

    /** The shortest timeout that the server applies to a broker. */
    static final Duration TIMEOUT = Duration.ofSeconds(1);

    /**
     * The longest time until a broker that disconnected or expired is removed. It includes the 30 seconds in which the
     * server removes no brokers after a pause of its process.
     */
    private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(45);

    private static final int MAX_QUEUES = 65_000;
    private static final int BUSY = 2;
    private static final int NO_ROUTE = 17;
    private static final String SHARED = "shared";
    private static final Pattern QUEUES =
            Pattern.compile("\"brokerName\":\"(h\\d+)\",\"perm\":6,\"readQueueNums\":(\\d+),"
                    + "\"topicSysFlag\":0,\"writeQueueNums\":\\2}");
    private static final Pattern GROUP = Pattern.compile("\"brokerName\":\"(h\\d+)\",\"cluster\"");

    private final int port;
    private final Load load;
    private final History history = new History();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger rejectedQueries = new AtomicInteger();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;
    private volatile boolean allowDaemonExit;

    private ClusterTraffic(int port, Load load) {
        this.port = port;
        this.load = load;
    }

    /** Starts all brokers and clients. */
    static ClusterTraffic start(int port, long seed, Load load) {
        ClusterTraffic traffic = new ClusterTraffic(port, load);
        for (int i = 0; i < load.brokers(); i++) {
            traffic.run("broker-" + i, traffic.new Broker(i, new Random(seed + i)));
        }
        for (int i = 0; i < load.clients(); i++) {
            traffic.run("client-" + i, traffic.new Client(new Random(seed - 1 - i)));
        }
        return traffic;
    }

    private void run(String name, Member member) {
        Thread thread = new Thread(
                () -> {
                    try {
                        member.run();
                    } catch (IOException e) {
                        if (!allowDaemonExit) {
                            failures.add(new AssertionError(name + " lost its connection", e));
                        }
                    } catch (Throwable e) {
                        failures.add(new AssertionError(name + " failed", e));
                    }
                },
                name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    /** Accepts from now on that the server closes connections because it exits. */
    void allowDaemonExit() {
        allowDaemonExit = true;
    }

    /** Returns the changes and responses so far. */
    History history() {
        return history;
    }

    /** Returns the number of client queries that were rejected with code 2 (system busy). */
    int rejectedQueries() {
        return rejectedQueries.get();
    }

    /** Stops the traffic and asserts that nothing failed and that the recorded history is consistent. */
    History stopAndVerify() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join(120_000);
            assertThat(thread.isAlive()).as(thread + " is alive").isFalse();
        }
        assertThat(failures).isEmpty();
        assertThat(history.violations()).isEmpty();
        return history;
    }

    @Override
    public void close() {
        stopping = true;
        allowDaemonExit = true;
        threads.forEach(Thread::interrupt);
    }

    @FunctionalInterface
    private interface Member {
        void run() throws IOException, InterruptedException;
    }

    private static String ownTopicName(int broker) {
        return "own-h" + broker;
    }

    /**
     * Returns the end time of a removal that no response confirms. In half of the cases, chosen at random, this method
     * polls the broker's own topic until the removal is visible. In the other cases it returns {@code deadline}
     * immediately.
     */
    private long awaitRemoval(Random random, int broker, long deadline) throws IOException, InterruptedException {
        if (random.nextBoolean()) {
            return deadline;
        }
        try (DaemonConnection peer = new DaemonConnection(port)) {
            while (true) {
                Reply reply = peer.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", ownTopicName(broker)));
                long now = System.nanoTime();
                if (reply.code() == NO_ROUTE) {
                    return now;
                }
                assertThat(now).as("h" + broker + " is removed in time").isLessThan(deadline);
                Thread.sleep(5);
            }
        }
    }

    private final class Broker implements Member {
        private final int index;
        private final String name;
        private final TestBroker broker;
        private final Topic ownTopic;
        private final Random random;
        private final List<Action> rareActions;
        private int number;

        Broker(int index, Random random) {
            this.index = index;
            this.name = "h" + index;
            this.broker =
                    TestBroker.numbered(index).cluster("traffic").name(name).with("heartbeatTimeoutMillis", 600_000);
            this.ownTopic = new Topic(ownTopicName(index));
            this.random = random;
            this.rareActions = List.copyOf(load.rareActions());
        }

        @Override
        public void run() throws IOException, InterruptedException {
            DaemonConnection peer = new DaemonConnection(port);
            try {
                while (!stopping && number < MAX_QUEUES) {
                    Thread.sleep(random.nextInt(1 + load.pauseMillis()));
                    boolean register = rareActions.isEmpty() || number == 0 || random.nextInt(10) < 7;
                    switch (register ? Action.REGISTER : rareActions.get(random.nextInt(rareActions.size()))) {
                        case REGISTER -> register(peer, broker);
                        case UNREGISTER -> requestAndRecord(peer, broker.unregister(), History.ABSENT);
                        case EXPIRE -> {
                            expire(peer);
                            peer.close(); // the server may not have closed it yet
                            peer = new DaemonConnection(port);
                        }
                        case DISCONNECT -> {
                            disconnect(peer);
                            peer = new DaemonConnection(port);
                        }
                    }
                }
            } finally {
                disconnect(peer);
            }
        }

        private void disconnect(DaemonConnection peer) throws IOException, InterruptedException {
            long start = System.nanoTime();
            peer.close();
            long end = start + REMOVAL_LIMIT.toNanos();
            try {
                end = awaitRemoval(random, index, end);
            } finally {
                history.recordChange(name, History.ABSENT, start, end);
            }
        }

        private void register(DaemonConnection peer, TestBroker settings) throws IOException {
            number++;
            TestBroker changed =
                    settings.counter(number).topics(new Topic(SHARED).queues(number), ownTopic.queues(number));
            requestAndRecord(peer, changed.register(), number);
        }

        /** Sends a request that must succeed under any load, and records the broker's new state. */
        private void requestAndRecord(DaemonConnection peer, Request request, int state) throws IOException {
            long start = System.nanoTime();
            Reply reply;
            try {
                reply = peer.request(request);
            } catch (IOException e) {
                history.recordChange(name, state, start, History.NEVER);
                throw e;
            }
            assertThat(reply.code()).as(reply.remark()).isZero();
            history.recordChange(name, state, start, System.nanoTime());
        }

        private void expire(DaemonConnection peer) throws IOException, InterruptedException {
            long start = System.nanoTime();
            register(peer, broker.with("heartbeatTimeoutMillis", TIMEOUT.toMillis()));
            long end = System.nanoTime() + TIMEOUT.plus(REMOVAL_LIMIT).toNanos();
            Thread.sleep(TIMEOUT.toMillis() + random.nextInt(500));
            try {
                end = awaitRemoval(random, index, end);
            } finally {
                history.recordChange(name, History.ABSENT, start + TIMEOUT.toNanos(), end);
            }
        }
    }

    private final class Client implements Member {
        private final Random random;

        Client(Random random) {
            this.random = random;
        }

        @Override
        public void run() throws IOException, InterruptedException {
            try (DaemonConnection peer = new DaemonConnection(port)) {
                while (!stopping) {
                    Thread.sleep(random.nextInt(1 + load.pauseMillis() / 10));
                    switch (random.nextInt(3)) {
                        case 0 -> querySharedTopic(peer);
                        case 1 -> queryOwnTopic(peer, random.nextInt(load.brokers()));
                        default -> queryClusters(peer);
                    }
                }
            }
        }

        private void querySharedTopic(DaemonConnection peer) throws IOException {
            Map<String, Integer> all = new HashMap<>();
            for (int i = 0; i < load.brokers(); i++) {
                all.put("h" + i, History.ABSENT);
            }
            queryRoute(peer, SHARED, all);
        }

        private void queryOwnTopic(DaemonConnection peer, int broker) throws IOException {
            queryRoute(peer, ownTopicName(broker), Map.of("h" + broker, History.ABSENT));
        }

        private void queryRoute(DaemonConnection peer, String topic, Map<String, Integer> allAbsent)
                throws IOException {
            long start = System.nanoTime();
            Reply reply = peer.request(Request.of(GET_ROUTEINFO_BY_TOPIC).with("topic", topic));
            long end = System.nanoTime();
            Map<String, Integer> states = new HashMap<>(allAbsent);
            if (reply.code() == BUSY) {
                rejectedQueries.incrementAndGet();
                return;
            }
            if (reply.code() != NO_ROUTE) {
                assertThat(reply.code()).as(reply.remark()).isZero();
                Matcher queues = QUEUES.matcher(reply.body());
                while (queues.find()) {
                    states.put(queues.group(1), Integer.parseInt(queues.group(2)));
                }
                assertThat(names(GROUP, reply)).isEqualTo(names(QUEUES, reply)).isNotEmpty();
            }
            history.recordResponse("the route of " + topic, start, end, states);
        }

        private void queryClusters(DaemonConnection peer) throws IOException {
            long start = System.nanoTime();
            Reply reply = peer.request(Request.of(GET_BROKER_CLUSTER_INFO));
            long end = System.nanoTime();
            if (reply.code() == BUSY) {
                rejectedQueries.incrementAndGet();
                return;
            }
            assertThat(reply.code()).as(reply.remark()).isZero();
            Set<String> present = names(GROUP, reply);
            Map<String, Integer> states = new HashMap<>();
            for (int i = 0; i < load.brokers(); i++) {
                states.put("h" + i, present.contains("h" + i) ? History.PRESENT : History.ABSENT);
            }
            history.recordResponse("the cluster list", start, end, states);
        }
    }

    private static Set<String> names(Pattern pattern, Reply reply) {
        Matcher matcher = pattern.matcher(reply.body());
        Set<String> names = new HashSet<>();
        while (matcher.find()) {
            assertThat(names.add(matcher.group(1)))
                    .as(matcher.group(1) + " occurs once in " + reply)
                    .isTrue();
        }
        return Collections.unmodifiableSet(names);
    }
}
