package io.namesrv.system.field;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real producer and real consumer groups, which show the messages that each group has skipped. */
final class OffsetClients {
    static final String PRODUCER = "producer";
    static final String BROADCASTING = "broadcasting";

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Pattern LINE = Pattern.compile("queue=(\\S+) offset=(\\d+)\n");

    /** A stored message. Its queue has the form {@code TOPIC/BROKER/ID}. */
    record Message(String queue, long offset) {}

    private final ApachePeers programs;
    private final Processes processes;
    private final List<String> topics;
    private final Map<String, List<ChildProcess>> runsByGroup = new HashMap<>();
    private long ignoredMessages;

    OffsetClients(ApachePeers programs, Processes processes, List<String> topics) {
        this.programs = programs;
        this.processes = processes;
        this.topics = topics;
    }

    void start(String group, String... jvmOptions) throws IOException {
        List<ChildProcess> runs = runsByGroup.computeIfAbsent(group, name -> new ArrayList<>());
        String[] arguments = Stream.concat(Stream.of(programs.namesrvAddresses(), group), topics.stream())
                .toArray(String[]::new);
        runs.add(processes.add(
                programs.withJvmOptions(jvmOptions).startClient(group + "-" + runs.size(), "OffsetClient", arguments)));
    }

    /** Returns the latest process of a group. */
    ChildProcess process(String group) {
        List<ChildProcess> runs = Objects.requireNonNull(runsByGroup.get(group));
        return runs.getLast();
    }

    /** Waits until a group has used this number of queues, in all topics together. */
    void awaitQueues(String group, int count) throws InterruptedException {
        process(group)
                .awaitCondition(
                        count + " queues",
                        LIMIT,
                        () -> lastOffsets(messages(group)).size() == count);
    }

    /** Ignores the messages that were sent so far, because a new consumer group need not receive them. */
    void startCounting() {
        ignoredMessages = messages(PRODUCER).count();
    }

    List<Message> sent(String topic) {
        return messages(PRODUCER)
                .skip(ignoredMessages)
                .filter(message -> message.queue().startsWith(topic + "/"))
                .toList();
    }

    /** Waits until a group has passed these messages in each queue, and returns those that it has not received. */
    List<Message> awaitSkipped(String group, List<Message> sent) throws InterruptedException {
        process(group).awaitCondition("the end of each queue", LIMIT, () -> {
            Map<String, Long> offsets = lastOffsets(messages(group));
            return sent.stream().allMatch(message -> message.offset() <= offsets.getOrDefault(message.queue(), -1L));
        });
        Set<Message> received = messages(group).collect(Collectors.toSet());
        return sent.stream().filter(message -> !received.contains(message)).toList();
    }

    /** Returns the messages that all processes of a group have sent or received. */
    Stream<Message> messages(String group) {
        return Objects.requireNonNull(runsByGroup.get(group)).stream()
                .flatMap(run -> LINE.matcher(run.output()).results())
                .map(line -> new Message(line.group(1), Long.parseLong(line.group(2))));
    }

    private static Map<String, Long> lastOffsets(Stream<Message> messages) {
        return messages.collect(Collectors.toMap(Message::queue, Message::offset, Math::max));
    }
}
