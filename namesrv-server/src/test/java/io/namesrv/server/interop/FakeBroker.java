package io.namesrv.server.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A broker without a process. It sends the same registration as a real 5.x broker, and is removed when its
 * connection closes. It sends no heartbeats, so it requests the longest timeout that our name server allows. Apache's
 * 4.x name server ignores the request and evicts the broker after 120 s. Every name server also closes a connection
 * that is idle for 120 s, so a longer test must register again.
 *
 * @param topics topic name → number of queues
 */
record FakeBroker(String name, String addr, Map<String, Integer> topics) {
    private static final int PERM = 6;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Creates a broker with the topics {@code topic(0)} to {@code topic(count - 1)}. */
    static FakeBroker withTopics(String name, int count) {
        return new FakeBroker(
                name,
                "127.0.0.1:1",
                IntStream.range(0, count).boxed().collect(Collectors.toMap(FakeBroker::topic, number -> 4)));
    }

    static String topic(int number) {
        return "numbered-topic-%05d".formatted(number);
    }

    /** Registers over a new connection, which the caller must close. */
    Socket register(NamesrvAddress namesrv, long counter) throws IOException {
        Socket socket = namesrv.connect();
        socket.setSoTimeout(60_000);
        register(socket, counter);
        return socket;
    }

    /** Registers over this connection. Can be called repeatedly. */
    void register(Socket socket, long counter) throws IOException {
        byte[] header = JSON.toJSONBytes(Map.of(
                "code",
                103,
                "extFields",
                Map.of(
                        "brokerName", name,
                        "brokerAddr", addr,
                        "clusterName", "AnnouncedCluster",
                        "haServerAddr", addr,
                        "brokerId", "0",
                        "enableActingMaster", "false",
                        "heartbeatTimeoutMillis", Long.toString(TIMEOUT.toMillis()),
                        "compressed", "false",
                        "bodyCrc32", "0"),
                "flag",
                0,
                "language",
                "JAVA",
                "opaque",
                1,
                "version",
                479));
        byte[] body = body(counter);
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeInt(4 + header.length + body.length);
        out.writeInt(header.length);
        out.write(header);
        out.write(body);
        out.flush();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        int headerLength = in.readInt() & 0xFFFFFF;
        String responseHeader = new String(in.readNBytes(headerLength), StandardCharsets.UTF_8);
        in.readNBytes(length - 4 - headerLength);
        assertThat(responseHeader).contains("\"code\":0");
    }

    private byte[] body(long counter) {
        Map<String, Object> table = new LinkedHashMap<>();
        topics.forEach((topic, queues) -> table.put(
                topic,
                Map.of(
                        "order",
                        false,
                        "perm",
                        PERM,
                        "readQueueNums",
                        queues,
                        "topicFilterType",
                        "SINGLE_TAG",
                        "topicName",
                        topic,
                        "topicSysFlag",
                        0,
                        "writeQueueNums",
                        queues)));
        return JSON.toJSONBytes(Map.of(
                "filterServerList",
                new String[0],
                "topicConfigSerializeWrapper",
                Map.of(
                        "dataVersion",
                        Map.of("counter", counter, "stateVersion", 0, "timestamp", 1_700_000_000_000L),
                        "topicConfigTable",
                        table)));
    }
}
