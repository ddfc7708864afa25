package io.namesrv.server.request.registration;

import io.namesrv.core.data.TopicConfig;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.remoting.json.JsonStrings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Caches topic templates while one registration body is parsed. A template is the text of a topic without the topic's
 * name: a JSON object, or a line of a compressed body. A broker writes all topics in the same way, and they have only a
 * few different settings. So nearly every topic matches a template, and only its name must be found. The cache creates
 * its templates from earlier topics of the same body, so it does not depend on a certain order of the JSON members.
 *
 * <p>A broker sends its topics in the order of a hash table, which mixes their settings. Each match therefore moves its
 * template one place forward, so that frequent templates are tried first, and rare ones are replaced.
 */
final class TopicTemplateCache {
    /** The maximum number of cached templates. When the cache is full, a new template replaces the last one. */
    private static final int TEMPLATES_MAX = 32;

    /** A topic is not cached as a template if its text has more than this number of bytes. */
    private static final int TEMPLATE_BYTES_MAX = 1024;

    /** Receives the topics that match a template. */
    @FunctionalInterface
    interface Sink {
        /** Adds a topic with an ASCII name and the settings of {@code template}. The text is valid only during the call. */
        void add(byte[] text, int nameStart, int nameEnd, TopicConfig template);
    }

    /**
     * The text of a topic without its name.
     *
     * @param prefix the bytes before the name, including an opening quote
     * @param suffix the bytes after the name, including a closing quote
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Template(byte[] prefix, byte[] suffix, TopicConfig topic) {}

    private final List<Template> templates = new ArrayList<>();

    /**
     * Reads the topic at the current position if it matches a template and its name consists of unescaped ASCII
     * characters. Otherwise, returns false and does not move the reader.
     */
    boolean read(JsonReader json, Sink sink) {
        if (!json.atObject()) {
            return false;
        }
        int start = json.position();
        for (int i = 0; i < templates.size(); i++) {
            Template template = templates.get(i);
            int nameEnd = nameEnd(json.text(), start, json.limit(), template);
            if (nameEnd >= 0) {
                json.skipTo(nameEnd + template.suffix.length);
                sink.add(json.text(), start + template.prefix.length, nameEnd, template.topic);
                moveForward(i);
                return true;
            }
        }
        return false;
    }

    /** Reads a line of a compressed body if it matches a template and its name is ASCII. Otherwise, returns false. */
    boolean readLine(byte[] text, int start, int end, Sink sink) {
        int nameEnd = lineNameEnd(text, start, end);
        for (int i = 0; i < templates.size(); i++) {
            Template template = templates.get(i);
            if (Arrays.equals(text, nameEnd, end, template.suffix, 0, template.suffix.length)) {
                sink.add(text, start, nameEnd, template.topic);
                moveForward(i);
                return true;
            }
        }
        return false;
    }

    /** Returns the position of the first byte that is a blank or not ASCII. The suffix of a line begins with a blank. */
    private static int lineNameEnd(byte[] text, int start, int end) {
        int index = start;
        while (index < end && text[index] >= 0 && text[index] != ' ') {
            index++;
        }
        return index;
    }

    private void moveForward(int index) {
        if (index > 0) {
            Collections.swap(templates, index, index - 1);
        }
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

    /** Caches the template of a topic that was parsed from JSON. */
    void remember(byte[] text, int start, int end, TopicConfig topic) {
        byte[] quoted = ('"' + topic.topicName() + '"').getBytes(StandardCharsets.UTF_8);
        int nameStart = end - start > TEMPLATE_BYTES_MAX || topic.topicName().isEmpty()
                ? -1
                : uniqueOccurrence(text, start, end, quoted);
        if (nameStart < 0) {
            return;
        }
        add(new Template(
                Arrays.copyOfRange(text, start, nameStart + 1),
                Arrays.copyOfRange(text, nameStart + quoted.length - 1, end),
                topic));
    }

    /** Caches the template of a topic that was parsed from a line of a compressed body. */
    void rememberLine(byte[] text, int start, int end, TopicConfig topic) {
        int nameEnd = lineNameEnd(text, start, end);
        if (end - start <= TEMPLATE_BYTES_MAX && nameEnd < end && text[nameEnd] == ' ') {
            add(new Template(new byte[0], Arrays.copyOfRange(text, nameEnd, end), topic));
        }
    }

    private void add(Template template) {
        if (templates.size() == TEMPLATES_MAX) {
            templates.removeLast();
        }
        templates.add(template);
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
