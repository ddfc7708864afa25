package io.namesrv.server.request.registration;

import io.namesrv.core.data.TopicConfig;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.json.JsonStrings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Caches topic templates while one registration body is parsed. A template is the JSON of a topic without the topic's
 * name. A broker writes the members of all topics in the same order, and most topics have the same numbers of queues
 * and the same permission. So nearly every topic matches a template, and only its name must be decoded. The cache
 * creates its templates from earlier topics of the same body, so it does not depend on a certain order of the JSON
 * members.
 */
final class TopicTemplateCache {
    /** The maximum number of cached templates. When the cache is full, a new template replaces the oldest template. */
    private static final int TEMPLATES_MAX = 8;

    /** A topic is not cached as a template if its JSON has more than this number of bytes. */
    private static final int TEMPLATE_BYTES_MAX = 1024;

    /**
     * The JSON of a topic without its name.
     *
     * @param prefix the bytes from the opening brace to the opening quote of the name
     * @param suffix the bytes from the closing quote of the name to the closing brace
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Template(byte[] prefix, byte[] suffix, TopicConfig topic) {}

    private final @Nullable Template[] templates = new @Nullable Template[TEMPLATES_MAX];
    private int lastMatch;
    private int nextSlot;

    /**
     * Reads the topic at the current position if it matches a template and its name consists of unescaped ASCII
     * characters. Otherwise, returns null and does not move the reader.
     */
    @Nullable
    TopicConfig read(JsonReader json) {
        if (!json.atObject()) {
            return null;
        }
        for (int i = 0; i < TEMPLATES_MAX; i++) {
            int slot = (lastMatch + i) % TEMPLATES_MAX;
            Template template = templates[slot];
            if (template == null) {
                continue;
            }
            int nameStart = json.position() + template.prefix.length;
            int nameEnd = nameEnd(json.text(), json.position(), json.limit(), template);
            if (nameEnd >= 0) {
                String name = new String(json.text(), nameStart, nameEnd - nameStart, StandardCharsets.ISO_8859_1);
                json.skipTo(nameEnd + template.suffix.length);
                lastMatch = slot;
                return template.topic.withName(name);
            }
        }
        return null;
    }

    /** Returns the position after the name if the bytes at {@code start} match the template, otherwise -1. */
    private static int nameEnd(byte[] text, int start, int limit, Template template) {
        int nameStart = start + template.prefix.length;
        if (nameStart > limit || !Arrays.equals(text, start, nameStart, template.prefix, 0, template.prefix.length)) {
            return -1;
        }
        int end = JsonStrings.plainEnd(text, nameStart, limit);
        boolean matches = end >= 0
                && end + template.suffix.length <= limit
                && Arrays.equals(text, end, end + template.suffix.length, template.suffix, 0, template.suffix.length);
        return matches ? end : -1;
    }

    /** Caches the template of a topic that was parsed from the given bytes. */
    void remember(byte[] text, int start, int end, TopicConfig topic) {
        byte[] quoted = ('"' + topic.topicName() + '"').getBytes(StandardCharsets.UTF_8);
        int nameStart = end - start > TEMPLATE_BYTES_MAX || topic.topicName().isEmpty()
                ? -1
                : uniqueOccurrence(text, start, end, quoted);
        if (nameStart < 0) {
            return;
        }
        templates[nextSlot] = new Template(
                Arrays.copyOfRange(text, start, nameStart + 1),
                Arrays.copyOfRange(text, nameStart + quoted.length - 1, end),
                topic);
        lastMatch = nextSlot;
        nextSlot = (nextSlot + 1) % TEMPLATES_MAX;
    }

    /**
     * Returns the position of the quoted name in the JSON of a topic, or -1 if the position is ambiguous. The position
     * is unambiguous if the JSON has no escapes, has only one member {@code topicName}, and contains the quoted name
     * only as the value of this member.
     */
    private static int uniqueOccurrence(byte[] text, int start, int end, byte[] quoted) {
        String topicJson = new String(text, start, end - start, StandardCharsets.ISO_8859_1);
        String value = new String(quoted, StandardCharsets.ISO_8859_1);
        int valueStart = topicJson.indexOf(value);
        int member = topicJson.indexOf("\"topicName\"");
        int memberEnd = member + "\"topicName\"".length();
        boolean unique = valueStart >= memberEnd
                && valueStart == topicJson.lastIndexOf(value)
                && member >= 0
                && member == topicJson.lastIndexOf("\"topicName\"")
                && topicJson.indexOf('\\') < 0
                && topicJson.substring(memberEnd, valueStart).trim().equals(":");
        return unique ? start + valueStart : -1;
    }
}
