package io.namesrv.server.request.registration;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.namesrv.core.data.DataVersion;
import io.namesrv.core.data.Registration.TopicTable;
import io.namesrv.core.data.TopicConfig;
import io.namesrv.core.data.TopicQueueMappingInfo;
import io.namesrv.core.testing.ResourceAssertions;
import io.namesrv.remoting.GlobalInboundQuota;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.server.client.wire.TopicJson;
import io.namesrv.server.config.TestConfig;
import io.namesrv.server.protocol.NameValidator;
import io.namesrv.server.request.registration.RegistrationBodyParser.Body;
import io.namesrv.server.support.DeflatedBodies;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Parses arbitrary bytes as registration bodies. Each input is either rejected or gives the same result with every
 * parser.
 */
class RegistrationFuzzTest {
    private static final int V4_9_7 = 407;
    private static final int V5_3_3 = 479;
    private static final GlobalInboundQuota QUOTA = new GlobalInboundQuota(0, "");

    private final RegistrationBodyParser parser = new RegistrationBodyParser(
            new NameValidator(
                    TestConfig.of("topicNameMax=127", "brokerNameMax=127", "clusterNameMax=127", "addressMax=127")),
            32,
            64);
    private final CompressedRegistrationDecoder compressedDecoder = new CompressedRegistrationDecoder(parser, 4 << 20);

    private static Optional<Body> tryParse(Supplier<Body> parser) {
        try {
            return Optional.of(parser.get());
        } catch (JsonFormatException _) {
            return Optional.empty();
        }
    }

    // ---- JSON bodies

    /**
     * Compares the parsed body with its compressed form, and its topics with topics that are parsed without templates.
     */
    @FuzzTest
    void json(byte[] body) {
        ResourceAssertions.assertCheap(
                body.length, () -> tryParse(() -> parser.parseWrapped(ByteBuffer.wrap(body), QUOTA.newReservation())));
        tryParse(() -> parser.parseWrapped(ByteBuffer.wrap(body), QUOTA.newReservation()))
                .ifPresent(parsed -> {
                    assertReadsBack(parsed);
                    assertThat(parsed.table().topics())
                            .isEqualTo(parseTopicsSeparately(body).topics());
                    assertThat(parsed.table().skipped())
                            .isEqualTo(parseTopicsSeparately(body).skipped());
                });
        tryParse(() -> parser.parseUnwrapped(ByteBuffer.wrap(body), QUOTA.newReservation()))
                .ifPresent(this::assertReadsBack);
    }

    /** Parses the topics of a body without the {@link TopicTemplateCache}. */
    private TopicTable parseTopicsSeparately(byte[] body) {
        TopicTableBuilder table = parser.newTableBuilder(QUOTA.newReservation(), 0);
        JsonReader json = new JsonReader(body, 0, body.length, 32);
        forMember(
                json,
                "topicConfigSerializeWrapper",
                () -> forMember(json, "topicConfigTable", () -> {
                    json.beginObject();
                    while (json.nextMember()) {
                        if (json.tryNull()) {
                            table.skip();
                        } else {
                            table.add(TopicJson.readTopic(json));
                        }
                    }
                }));
        return table.build();
    }

    private static void forMember(JsonReader json, String name, Runnable action) {
        json.beginObject();
        while (json.nextMember()) {
            if (json.tryNull()) {
                continue;
            }
            if (json.name().equals(name)) {
                action.run();
            } else {
                json.skip();
            }
        }
    }

    // ---- compressed bodies

    @FuzzTest
    void compressed(byte[] body) {
        ResourceAssertions.assertCheap(
                1 << 20,
                () -> tryParse(() -> compressedDecoder.decode(ByteBuffer.wrap(body), V5_3_3, QUOTA.newReservation())));
    }

    /** Fuzzes the content before compression. */
    @FuzzTest
    void inflated(byte[] content) {
        byte[] body = DeflatedBodies.deflate(content);
        ResourceAssertions.assertCheap(
                content.length,
                () -> tryParse(() -> compressedDecoder.decode(ByteBuffer.wrap(body), V5_3_3, QUOTA.newReservation())));
        tryParse(() -> compressedDecoder.decode(ByteBuffer.wrap(body), V4_9_7, QUOTA.newReservation()))
                .ifPresent(this::assertReadsBack);
        tryParse(() -> compressedDecoder.decode(ByteBuffer.wrap(body), V5_3_3, QUOTA.newReservation()))
                .ifPresent(this::assertReadsBack);
    }

    /**
     * Encodes a body in the compressed form and checks that it is decoded to the same content. That form has no system
     * flags, and its topic names cannot contain blanks.
     */
    private void assertReadsBack(Body body) {
        TopicTable table = body.table();
        if (table.topics().stream().anyMatch(topic -> topic.topicName().indexOf(' ') >= 0)) {
            return;
        }
        byte[] content = DeflatedBodies.encode(
                encode(table.dataVersion()),
                table.topics().stream().map(RegistrationFuzzTest::encode).toList(),
                JSON.toJSONString(body.filterServers().addresses()),
                table.mappings().stream().map(RegistrationFuzzTest::encode).toList());
        Body decoded = compressedDecoder.decode(
                ByteBuffer.wrap(DeflatedBodies.deflate(content)), V5_3_3, QUOTA.newReservation());

        assertThat(decoded.table().dataVersion()).isEqualTo(table.dataVersion());
        assertThat(decoded.table().topics())
                .isEqualTo(table.topics().stream()
                        .map(topic -> new TopicConfig(
                                topic.topicName(), topic.readQueueNums(), topic.writeQueueNums(), topic.perm(), 0))
                        .toList());
        assertThat(decoded.table().mappings()).isEqualTo(table.mappings());
        assertThat(decoded.filterServers().addresses())
                .isEqualTo(body.filterServers().addresses());
    }

    private static String encode(DataVersion version) {
        return "{\"counter\":" + version.counter() + ",\"stateVersion\":" + version.stateVersion() + ",\"timestamp\":"
                + version.timestamp() + "}";
    }

    private static String encode(TopicConfig topic) {
        return topic.topicName() + " " + topic.readQueueNums() + " " + topic.writeQueueNums() + " " + topic.perm()
                + " SINGLE_TAG";
    }

    private static String encode(TopicQueueMappingInfo mapping) {
        return JSON.toJSONString(Map.of(
                "topic", mapping.topic(),
                "scope", mapping.scope(),
                "totalQueues", mapping.totalQueues(),
                "bname", mapping.bname(),
                "epoch", mapping.epoch(),
                "dirty", mapping.dirty(),
                "currIdMap", mapping.currIdMap()));
    }
}
