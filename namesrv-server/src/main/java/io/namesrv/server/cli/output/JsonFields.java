package io.namesrv.server.cli.output;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads fields of JSON responses. Fields can be missing, null or of an unexpected type, because the server can have
 * another version than this command.
 */
public final class JsonFields {
    private JsonFields() {}

    /** Returns a field as text; empty if it is missing or null. */
    public static Optional<String> optionalText(JSONObject object, String name) {
        return Optional.ofNullable(object.get(name)).map(Object::toString);
    }

    /** Returns a field as text; a dash if it is missing or null. */
    public static String text(JSONObject object, String name) {
        return optionalText(object, name).orElse("-");
    }

    public static StyledText cell(JSONObject object, String name) {
        return optionalText(object, name).map(StyledText::of).orElse(StyledText.NONE);
    }

    /** Returns a field as a number; 0 if it is not a number. */
    public static long number(JSONObject object, String name) {
        return object.get(name) instanceof Number number ? number.longValue() : 0;
    }

    /** Formats a duration that is given in milliseconds. Returns a dash if the value is not a number. */
    public static StyledText millis(JSONObject object, String name) {
        return object.get(name) instanceof Number number
                ? StyledText.of(HumanReadable.millis(number.longValue()))
                : StyledText.NONE;
    }

    /** Formats the duration since a time. Returns a dash if the field contains no valid time. */
    public static StyledText since(JSONObject object, String name, Instant now) {
        try {
            Duration age = Duration.between(Instant.parse(text(object, name)), now);
            return StyledText.of(HumanReadable.millis(Math.max(0, age.toMillis())));
        } catch (DateTimeParseException ignored) {
            return StyledText.NONE;
        }
    }

    /** Formats a size in bytes; a dash if it is not a number. */
    public static StyledText bytes(JSONObject object, String name) {
        return object.get(name) instanceof Number number
                ? StyledText.of(HumanReadable.bytes(number.longValue()))
                : StyledText.NONE;
    }

    public static boolean flag(JSONObject object, String name) {
        return Boolean.TRUE.equals(object.get(name));
    }

    /** Returns a field as an array; an empty array if it has another type. */
    public static JSONArray array(JSONObject object, String name) {
        return object.get(name) instanceof JSONArray array ? array : new JSONArray();
    }

    /** Returns a field as an object; an empty object if it has another type. */
    public static JSONObject object(JSONObject object, String name) {
        return object.get(name) instanceof JSONObject inner ? inner : new JSONObject();
    }

    /** Returns the objects in an array field. */
    public static List<JSONObject> objects(JSONObject object, String name) {
        return array(object, name).stream()
                .filter(JSONObject.class::isInstance)
                .map(JSONObject.class::cast)
                .toList();
    }

    /** Returns whether one of the fields contains {@code text}, ignoring case; true if {@code text} is absent. */
    public static boolean anyContains(JSONObject object, Optional<String> text, String... names) {
        String searched = text.orElse("").toLowerCase(Locale.ROOT);
        return Stream.of(names)
                .anyMatch(name -> text(object, name).toLowerCase(Locale.ROOT).contains(searched));
    }

    /** Returns the elements separated by commas; a dash if there are none. */
    public static StyledText joined(JSONArray array) {
        List<String> texts = array.stream().map(String::valueOf).toList();
        return texts.isEmpty() ? StyledText.NONE : StyledText.of(String.join(", ", texts));
    }

    /** Parses a JSON object. Returns an empty value if the text is not a JSON object. */
    public static Optional<JSONObject> parseObject(String text) {
        try {
            return Optional.ofNullable(JSONObject.parseObject(text));
        } catch (RuntimeException ignored) {
            // fastjson2 throws exceptions of many types for invalid text.
            return Optional.empty();
        }
    }
}
