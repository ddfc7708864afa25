package io.namesrv.server.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.protocol.FrameEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.ResponseCode;
import io.namesrv.remoting.protocol.SerializeType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;

/** Route queries (105). All queries use one frame, in which only the topic number and the opaque change. */
final class RouteQueries implements Requests {
    /** Accepts either revision in a response. Used for a broker that registers while the queries run. */
    static final int ANY_REVISION = -1;

    private static final int OPAQUE_DIGITS = 10;

    /** In a binary header, the opaque follows the code, the language and the version. */
    private static final int BINARY_OPAQUE_START = FrameEncoder.PREFIX_BYTES + 5;

    private static final int DEPTH_MAX = 16;

    private final Names names;
    private final Layout layout;
    private final ToIntFunction<LoadConnection> topics;
    private final IntUnaryOperator revisions;
    private final boolean binary;
    private final byte[] frame;
    private final ByteBuffer frameView;
    private final int topicStart;
    private final int opaqueStart;

    /** The last correct body of each route, for constant and for changing topics. An equal body is not parsed again. */
    private final byte[][] correctBodies;

    /** Creates route queries. {@code revisions} maps a broker's number to the revision that responses must show. */
    RouteQueries(
            Names names,
            Layout layout,
            ToIntFunction<LoadConnection> topics,
            IntUnaryOperator revisions,
            SerializeType type) {
        this.names = names;
        this.layout = layout;
        this.topics = topics;
        this.revisions = revisions;
        binary = type == SerializeType.ROCKETMQ;
        correctBodies = new byte[2 * layout.brokers()][];
        String topic = names.topic(0);
        frame = Requests.encode(request(topic).withSerializeType(type).withOpaque(Integer.MAX_VALUE));
        frameView = ByteBuffer.wrap(frame);
        String text = new String(frame, ISO_8859_1);
        topicStart = text.indexOf(topic) + topic.length() - Names.TOPIC_DIGITS;
        opaqueStart = binary ? BINARY_OPAQUE_START : text.indexOf(Integer.toString(Integer.MAX_VALUE));
    }

    static RemotingCommand request(String topic) {
        return RemotingCommand.request(RequestCode.GET_ROUTEINFO_BY_TOPIC, Map.of("topic", topic));
    }

    @Override
    public int write(LoadConnection connection, int opaque) {
        int topic = topics.applyAsInt(connection);
        putDigits(topicStart, Names.TOPIC_DIGITS, topic);
        if (binary) {
            frameView.putInt(opaqueStart, opaque);
        } else {
            putDigits(opaqueStart, OPAQUE_DIGITS, opaque);
        }
        connection.write(frame);
        return topic;
    }

    private void putDigits(int start, int count, int value) {
        int remaining = value;
        for (int i = start + count - 1; i >= start; i--) {
            frame[i] = (byte) ('0' + remaining % 10);
            remaining /= 10;
        }
    }

    @Override
    public void check(int topic, FrameReader response) throws IOException {
        if (topic >= layout.topics()) {
            response.expectCode(ResponseCode.TOPIC_NOT_EXIST);
            return;
        }
        response.expectCode(ResponseCode.SUCCESS);
        int route = 2 * layout.routeOf(topic) + (RegistrationBody.changes(topic) ? 1 : 0);
        if (correctBodies[route] == null || !response.hasBody(correctBodies[route])) {
            byte[] body = response.body();
            checkRoute(topic, body);
            correctBodies[route] = body;
        }
    }

    private void checkRoute(int topic, byte[] body) throws IOException {
        List<String> found = new ArrayList<>();
        try {
            JsonReader check = new JsonReader(body, DEPTH_MAX); // fastjson2 is recursive, and can overflow the stack
            check.skip();
            check.end();
            JSONObject route = JSON.parseObject(body);
            for (JSONObject broker : route.getList("brokerDatas", JSONObject.class)) {
                found.add(broker.get("brokerName") + " at " + new HashMap<>(broker.getJSONObject("brokerAddrs")));
            }
            for (JSONObject queues : route.getList("queueDatas", JSONObject.class)) {
                found.add(queues.get("brokerName") + " perm=" + queues.get("perm") + " read="
                        + queues.get("readQueueNums") + " write=" + queues.get("writeQueueNums"));
            }
        } catch (RuntimeException e) {
            throw new IOException("the response for " + names.topic(topic) + " is not a route", e);
        }
        List<String> expected = new ArrayList<>();
        layout.brokersOf(topic).forEach(broker -> {
            int revision = revisions.applyAsInt(broker);
            if (revision == ANY_REVISION) {
                revision = found.contains(expectedQueues(topic, broker, 1)) ? 1 : 0;
            }
            expected.add(names.broker(broker) + " at {0=" + Names.address(broker) + "}");
            expected.add(expectedQueues(topic, broker, revision));
        });
        if (found.size() != expected.size() || !found.containsAll(expected)) {
            throw new IOException(
                    "the route of " + names.topic(topic) + " has " + found + " (expected: " + expected + ")");
        }
    }

    private String expectedQueues(int topic, int broker, int revision) {
        int queues = RegistrationBody.queues(topic, revision);
        return names.broker(broker) + " perm=6 read=" + queues + " write=" + queues;
    }
}
