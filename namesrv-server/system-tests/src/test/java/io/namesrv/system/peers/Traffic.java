package io.namesrv.system.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A real producer and a real consumer that run while a test disturbs the cluster. */
public final class Traffic implements AutoCloseable {
    private static final Pattern PROGRESS = Pattern.compile("progress acked=(\\d+) received=(\\d+) failed=(\\d+)");
    private static final Pattern RESULT = Pattern.compile(
            "result sent=(\\d+) acked=(\\d+) received=(\\d+) duplicates=(\\d+) lost=(\\d+) longestGapMillis=(\\d+) late=(true|false)");

    /** The clients refresh their routes every second and wait two seconds for the response of a broker. */
    private static final Duration FLOW_LIMIT = Duration.ofSeconds(60);

    private static final int FLOW_MESSAGES = 100;

    /** The client waits up to 45 seconds for missing messages, twice. */
    private static final Duration DRAIN_LIMIT = Duration.ofMinutes(2);

    /**
     * The result of the producer and the consumer. With RocketMQ 5.5.0, a consumer sometimes stops reading from a
     * restarted broker. If a message does not arrive within 45 seconds, a second consumer therefore tries for another
     * 45 seconds. The message counts as lost only if both consumers miss it.
     *
     * @param acked the number of messages that a broker acknowledged
     * @param received the number of distinct messages that the consumer received
     * @param lost the number of acknowledged messages that were not received
     * @param longestGap the longest time between two acknowledged messages
     * @param late whether some messages were missing after 45 seconds, so that a second consumer read them
     */
    public record Result(
            long sent, long acked, long received, long duplicates, long lost, Duration longestGap, boolean late) {}

    private final ChildProcess client;
    private final Path stopFile;

    private Traffic(ChildProcess client, Path stopFile) {
        this.client = client;
        this.stopFile = stopFile;
    }

    /** Starts both clients and waits until messages flow. The name must be unique for the topic. */
    public static Traffic start(ApachePeers peers, String name) throws IOException, InterruptedException {
        return start(peers, name, peers.namesrvAddresses());
    }

    /** Starts the clients with another name server address than the one of the brokers. */
    public static Traffic start(ApachePeers peers, String name, String namesrv)
            throws IOException, InterruptedException {
        Path stopFile = peers.createHome(name).resolve("stop");
        Files.deleteIfExists(stopFile);
        ChildProcess client = peers.withJvmOptions(ApachePeers.QUICK_REBALANCE)
                .startClient(name, "TrafficClient", namesrv, Clusters.TOPIC, name, stopFile.toString());
        Traffic traffic = new Traffic(client, stopFile);
        try {
            traffic.awaitFlow();
            return traffic;
        } catch (AssertionError | InterruptedException e) {
            traffic.close();
            throw e;
        }
    }

    /** Waits until {@value #FLOW_MESSAGES} more messages have been acknowledged and received. */
    public void awaitFlow() throws InterruptedException {
        long acked = progress(1);
        long received = progress(2);
        client.awaitCondition(
                "flow of messages",
                FLOW_LIMIT,
                () -> progress(1) >= acked + FLOW_MESSAGES && progress(2) >= received + FLOW_MESSAGES);
    }

    /** Returns the number of sends that have thrown an exception so far. */
    public long failedSends() {
        return progress(3);
    }

    private long progress(int group) {
        List<MatchResult> matches = PROGRESS.matcher(client.output()).results().toList();
        return matches.isEmpty() ? 0 : Long.parseLong(matches.getLast().group(group));
    }

    /** Stops the producer, waits for the remaining messages and returns the result. */
    public Result finish() throws IOException, InterruptedException {
        Files.createFile(stopFile);
        MatchResult result = client.awaitOutput(RESULT, DRAIN_LIMIT);
        client.awaitExit(FLOW_LIMIT);
        return new Result(
                Long.parseLong(result.group(1)),
                Long.parseLong(result.group(2)),
                Long.parseLong(result.group(3)),
                Long.parseLong(result.group(4)),
                Long.parseLong(result.group(5)),
                Duration.ofMillis(Long.parseLong(result.group(6))),
                Boolean.parseBoolean(result.group(7)));
    }

    /** Like {@link #finish}, but fails unless the first consumer has received all acknowledged messages. */
    public Result finishWithoutLateMessages() throws IOException, InterruptedException {
        Result result = finish();
        if (result.late()) {
            throw client.failure("has not received all messages with its first consumer: " + result);
        }
        return result;
    }

    @Override
    public void close() {
        client.close();
    }
}
