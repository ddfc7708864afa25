package io.namesrv.core.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicConfigListTest {
    private static final TopicConfig TEMPLATE = new TopicConfig("template", 4, 8, PermName.READ, 1);

    private final TopicConfigList.Builder builder = new TopicConfigList.Builder(0);

    /** Adds a name from a text that is then overwritten, as a pooled body is. */
    private void addEncoded(String name) {
        byte[] text = ("<<" + name + ">").getBytes(ISO_8859_1);
        builder.add(text, 2, text.length - 1, TEMPLATE);
        Arrays.fill(text, (byte) 0);
    }

    @Test
    void encoded_and_decoded_topics_keep_their_names_hashes_and_order() {
        List<TopicConfig> expected = new ArrayList<>();
        for (int length = 1; length <= 40; length++) {
            String name = "a\u00e4%-Z".repeat(8).substring(0, length);
            addEncoded(name);
            builder.add(TEMPLATE.withName("\u4e2d" + name));
            expected.addAll(List.of(TEMPLATE.withName(name), TEMPLATE.withName("\u4e2d" + name)));
        }

        TopicConfigList topics = builder.build();

        assertThat(topics).isEqualTo(expected);
        assertThat(IntStream.range(0, topics.size()).mapToObj(topics::hash))
                .isEqualTo(expected.stream()
                        .map(topic -> TopicNameHash.of(topic.topicName()))
                        .toList())
                .doesNotHaveDuplicates();
        assertThat(topics.nameCharacters()).isEqualTo(40 * 41 + 40);
    }

    @Test
    void list_does_not_change_with_its_builder() {
        addEncoded("orders");
        TopicConfigList first = builder.build();

        builder.add(new TopicConfig("payments", 4, 4, PermName.WRITE, 0));

        assertThat(first).containsExactly(TEMPLATE.withName("orders"));
        assertThatIndexOutOfBoundsException().isThrownBy(() -> first.get(1));
        assertThat(first.anyHasPermission(PermName.WRITE)).isFalse();
        assertThat(builder.build().anyHasPermission(PermName.WRITE)).isTrue();
    }
}
