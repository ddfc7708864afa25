package io.namesrv.server.request.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.data.TopicConfig;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.server.client.wire.TopicJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TopicTemplateCacheTest {
    private static final TopicConfig T1 = new TopicConfig("t1", 4, 8, 6, 1);

    private final TopicTemplateCache templates = new TopicTemplateCache();

    private void remember(String json, TopicConfig topic) {
        byte[] text = json.getBytes(StandardCharsets.UTF_8);
        templates.remember(text, 0, text.length, topic);
    }

    /** Reads a topic and checks the position of the reader. Returns null if no template matches. */
    private @Nullable TopicConfig read(String json) {
        byte[] text = json.getBytes(StandardCharsets.UTF_8);
        JsonReader reader = new JsonReader(text, 8);
        TopicConfig topic = read(reader);
        assertThat(reader.position()).isEqualTo(topic == null ? 0 : text.length);
        return topic;
    }

    private @Nullable TopicConfig read(JsonReader reader) {
        List<TopicConfig> topics = new ArrayList<>();
        boolean matched = templates.read(
                reader,
                (text, start, end, template) ->
                        topics.add(template.withName(new String(text, start, end - start, StandardCharsets.UTF_8))));
        assertThat(topics).hasSize(matched ? 1 : 0);
        return matched ? topics.getFirst() : null;
    }

    @Test
    void topic_that_matches_a_template_is_read() {
        remember("{\"perm\":6,\"topicName\" : \"t1\",\"more\":[1]}", T1);

        assertThat(read("{\"perm\":6,\"topicName\" : \"another\",\"more\":[1]}"))
                .isEqualTo(T1.withName("another"));
        assertThat(read("{\"perm\":6,\"topicName\" : \"\",\"more\":[1]}")).isEqualTo(T1.withName(""));
        assertThat(read("{\"perm\":7,\"topicName\" : \"another\",\"more\":[1]}"))
                .isNull();
        assertThat(read("{\"perm\":6,\"topicName\":\"another\",\"more\":[1]}")).isNull();
        assertThat(read("{\"perm\":6,\"topicName\" : \"an\\u0041\",\"more\":[1]}"))
                .isNull();
        assertThat(read("{\"perm\":6,\"topicName\" : \"\u4e2d\",\"more\":[1]}")).isNull();
        assertThat(read("{\"perm\":6,\"topicName\" : \"another\",\"more\":[1]")).isNull();
        assertThat(read("{\"perm\":6,\"topicName\" : \"anoth")).isNull();
    }

    @Test
    void bytes_after_the_end_of_the_input_do_not_complete_a_topic() {
        remember("{\"topicName\":\"t1\"}", T1);
        byte[] text = "{\"topicName\":\"t2\"}".getBytes(StandardCharsets.UTF_8);

        for (int length = 1; length < text.length; length++) {
            assertThat(read(new JsonReader(text, 0, length, 8))).isNull();
        }
    }

    @Test
    void topic_with_an_ambiguous_name_is_not_cached() {
        remember("{\"topicName\":\"t1\",\"other\":\"t1\"}", T1);
        assertThat(read("{\"topicName\":\"t2\",\"other\":\"t1\"}")).isNull();
        remember("{\"topicName\":\"x\",\"topicName\":\"t1\"}", T1);
        assertThat(read("{\"topicName\":\"x\",\"topicName\":\"t2\"}")).isNull();
        remember("{\"a\":{\"topicName\":\"t1\"},\"topicNam\\u0065\":\"t1\"}", T1);
        assertThat(read("{\"a\":{\"topicName\":\"t2\"},\"topicNam\\u0065\":\"t1\"}"))
                .isNull();
        remember("{\"topicName\":[\"t1\"]}", T1);
        assertThat(read("{\"topicName\":[\"t2\"]}")).isNull();
    }

    /** Compares topics that are read from random JSON with and without templates. */
    @Test
    void templates_do_not_change_the_result() {
        Random random = new Random(20_261_130);
        int hits = 0;
        for (int round = 0; round < 30_000; round++) {
            String json = topic(random);
            TopicConfig expected = TopicJson.readTopic(new JsonReader(json.getBytes(StandardCharsets.UTF_8), 8));
            TopicConfig cached = read(json);
            if (cached == null) {
                remember(json, expected);
            } else {
                hits++;
                assertThat(cached).as(json).isEqualTo(expected);
            }
        }
        assertThat(hits).isGreaterThan(1_000);
    }

    private static String topic(Random random) {
        String name = List.of("t1", "t2", "a-longer-name", "6", "perm", "topicName", "x\\n", "")
                .get(random.nextInt(8));
        List<String> members = new ArrayList<>(List.of(
                "\"topicName\":\"" + name + "\"",
                "\"perm\":" + (6 + random.nextInt(2)),
                "\"readQueueNums\":" + (random.nextBoolean() ? "4" : "\"4\"")));
        if (random.nextInt(4) == 0) {
            members.add("\"order\":{\"topicName\":\"" + name + "\"}");
        }
        if (random.nextInt(4) == 0) {
            members.add("\"topicName\":" + List.of("null", "\"t2\"", "7").get(random.nextInt(3)));
        }
        if (random.nextInt(3) == 0) {
            Collections.shuffle(members, random);
        }
        return "{" + String.join(random.nextInt(5) == 0 ? " , " : ",", members) + "}";
    }
}
