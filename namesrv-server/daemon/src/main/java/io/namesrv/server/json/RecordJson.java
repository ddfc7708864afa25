package io.namesrv.server.json;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import com.alibaba.fastjson2.JSONReader;
import com.alibaba.fastjson2.JSONWriter;
import com.alibaba.fastjson2.JSONWriter.Feature;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to JSON and back. A record is an object with its components in the order of their declaration. An
 * empty optional is null, and an {@link Instant} is an RFC 3339 text. A value without a JSON type is written as its
 * {@code toString()}. Thread-safe.
 *
 * <p>The reader and the writer can be different releases. Reading therefore ignores unknown members, and gives a
 * missing member its empty value: 0, false, an empty text, collection or optional.
 *
 * <p>fastjson2 gets only maps and lists, because it would generate a class for each record at run time.
 */
public final class RecordJson {
    /** The name of a member, if it is not the name of the component. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Name {
        String value();
    }

    /**
     * Marks a record whose members become members of the enclosing object. An optional record adds its members only
     * if it is present, and is not read.
     */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Inline {}

    /** Marks a component that is not written. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Omit {}

    /** Thrown if a JSON value does not fit the record that it is read into. */
    public static final class ShapeException extends RuntimeException {
        ShapeException(String member, String expected) {
            super(member + " is not " + expected);
        }
    }

    private record Component(String name, Type type, Method accessor, boolean inline, boolean omitted) {
        static Component of(RecordComponent component) {
            Name name = component.getAnnotation(Name.class);
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return new Component(
                    name == null ? component.getName() : name.value(),
                    component.getGenericType(),
                    accessor,
                    component.isAnnotationPresent(Inline.class),
                    component.isAnnotationPresent(Omit.class));
        }
    }

    private static final ClassValue<List<Component>> MEMBERS = new ClassValue<>() {
        @Override
        protected List<Component> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents()).map(Component::of).toList();
        }
    };

    private static final int DEPTH_MAX = 8;
    private static final int REUSED_BYTES_MAX = 64 << 10;

    /** The nesting that {@link #parse} accepts. */
    public static final int PARSE_DEPTH_MAX = 256;

    /** JSON allows these characters without an escape, but terminals obey some, and readers split lines at others. */
    private static final Pattern RAW_CONTROL = Pattern.compile("[\\x7F-\\x9F\\u2028\\u2029]");

    /** The range of RFC 3339. Calculations with times far outside of it overflow. */
    private static final Instant TIME_MIN = LocalDate.of(0, 1, 1).atStartOfDay().toInstant(ZoneOffset.UTC);

    private static final Instant TIME_MAX =
            LocalDate.of(10_000, 1, 1).atStartOfDay().toInstant(ZoneOffset.UTC);

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    private RecordJson() {}

    /** Formats a time as RFC 3339 in UTC with milliseconds. */
    public static String format(Instant time) {
        return TIME_FORMAT.format(time);
    }

    /** Returns one line of JSON in UTF-8, without raw control characters. */
    public static byte[] encode(Object value) {
        JSONWriter writer = JSONWriter.ofUTF8(Feature.WriteNulls);
        writer.writeAny(toTree(value));
        byte[] json = writer.getBytes();
        if (json.length <= REUSED_BYTES_MAX) {
            writer.close(); // only returns the buffer to fastjson2, which would keep up to 16 buffers of 8 MiB forever
        }
        for (byte character : json) {
            if (character < 0 || character == 0x7F) {
                return escapeControls(new String(json, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
            }
        }
        return json;
    }

    /** Returns one line of JSON, without raw control characters. */
    public static String toText(Object value) {
        return escapeControls(JSON.toJSONString(toTree(value), Feature.WriteNulls));
    }

    private static String escapeControls(String json) {
        return RAW_CONTROL
                .matcher(json)
                .replaceAll(
                        control -> "\\\\u%04x".formatted((int) control.group().charAt(0)));
    }

    private static @Nullable Object toTree(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Number _, Boolean _ -> value;
            case Record object -> membersOf(object);
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> members = new LinkedHashMap<>();
                map.forEach((name, member) -> members.put(name.toString(), toTree(member)));
                yield members;
            }
            case Collection<?> items -> items.stream().map(RecordJson::toTree).toList();
            case Optional<?> optional -> toTree(optional.orElse(null));
            case OptionalLong optional -> optional.isPresent() ? optional.getAsLong() : null;
            case Instant time -> format(time);
            default -> value.toString();
        };
    }

    private static Map<Object, @Nullable Object> membersOf(Record object) {
        Map<Object, @Nullable Object> members = new LinkedHashMap<>();
        try {
            for (Component member : MEMBERS.get(object.getClass())) {
                if (member.inline() && toTree(member.accessor().invoke(object)) instanceof Map<?, ?> inlined) {
                    members.putAll(inlined);
                } else if (!member.inline() && !member.omitted()) {
                    members.put(member.name(), toTree(member.accessor().invoke(object)));
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot write " + object.getClass(), e);
        }
        return members;
    }

    /** Parses a JSON object into maps and lists; empty if the text is not a JSON object, or is nested too deeply. */
    public static Optional<Object> parse(String text) {
        return isShallow(text) ? parseUnchecked(text) : Optional.empty();
    }

    /**
     * Returns whether the nesting is certainly within {@link #PARSE_DEPTH_MAX}. A text with few brackets and comments
     * need not be strict JSON, because scripts also send single quotes and trailing commas.
     */
    public static boolean isShallow(String text) {
        try {
            if (text.chars().filter(c -> c == '{' || c == '[' || c == '/').count() > PARSE_DEPTH_MAX) {
                validate(text.getBytes(StandardCharsets.UTF_8), PARSE_DEPTH_MAX);
            }
            return true;
        } catch (JsonFormatException _) {
            return false;
        }
    }

    /** fastjson2 recurses for each nested value and each consecutive comment, and can overflow the stack. */
    private static void validate(byte[] text, int maxDepth) {
        JsonReader json = new JsonReader(text, maxDepth);
        json.skip();
        json.end();
    }

    private static Optional<Object> parseUnchecked(String text) {
        try {
            return Optional.ofNullable(JSON.parseObject(text, JSONReader.Feature.DisableReferenceDetect));
        } catch (RuntimeException _) {
            return Optional.empty(); // fastjson2 throws exceptions of many types for invalid text
        }
    }

    /**
     * Parses the JSON object in a response of another server. Throws {@link JsonFormatException} for invalid or deeply
     * nested JSON, and {@link ShapeException} for any other value.
     */
    public static Map<String, Object> decode(byte[] body) {
        validate(body, DEPTH_MAX);
        return parseUnchecked(new String(body, StandardCharsets.UTF_8))
                .map(JSONObject.class::cast)
                .orElseThrow(() -> new ShapeException("the body", "an object"));
    }

    /**
     * Converts a result of {@link #parse}, or a part of it. A component of type {@code Object} or of a type variable
     * receives its JSON value unconverted.
     *
     * @throws ShapeException if a member has the wrong type, or if an object has none of the expected members
     */
    public static <T> T read(Object tree, Class<T> type) {
        return type.cast(read(tree, type, "the object"));
    }

    private static Object read(@Nullable Object value, Type type, String name) {
        Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        if (raw == Optional.class) {
            return Optional.ofNullable(value).map(present -> read(present, arguments[0], name));
        } else if (raw == OptionalLong.class) {
            return value == null ? OptionalLong.empty() : OptionalLong.of((Long) read(value, long.class, name));
        } else if (raw == List.class) {
            List<?> items = require(value, List.class, List.of(), name, "an array");
            return items.stream().map(item -> read(item, arguments[0], name)).toList();
        } else if (raw == Map.class) {
            Map<?, ?> members = require(value, Map.class, Map.of(), name, "an object");
            Map<String, Object> map = new LinkedHashMap<>();
            members.forEach((key, member) -> map.put(String.valueOf(key), read(member, arguments[1], name)));
            return map;
        } else if (raw instanceof Class<?> object && object.isRecord()) {
            Map<?, ?> members = require(value, Map.class, Map.of(), name, "an object");
            if (value != null && memberNames(object).noneMatch(members::containsKey)) {
                throw new ShapeException(name, "of the type " + object.getSimpleName());
            }
            return readRecord(members, object);
        }
        return readScalar(value, raw, name);
    }

    private static Stream<String> memberNames(Class<?> record) {
        return MEMBERS.get(record).stream().flatMap(member -> {
            Class<?> type = member.accessor().getReturnType();
            return member.inline() && type.isRecord() ? memberNames(type) : Stream.of(member.name());
        });
    }

    private static Object readRecord(Map<?, ?> object, Class<?> type) {
        List<Component> members = MEMBERS.get(type);
        Object[] values = new Object[members.size()];
        Class<?>[] types = new Class<?>[members.size()];
        for (int i = 0; i < values.length; i++) {
            Component member = members.get(i);
            types[i] = member.accessor().getReturnType();
            values[i] = member.inline() && types[i].isRecord()
                    ? readRecord(object, types[i])
                    : read(object.get(member.name()), member.type(), member.name());
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + type, e);
        }
    }

    private static Object readScalar(@Nullable Object value, Type type, String name) {
        if (type == String.class) {
            return require(value, String.class, "", name, "a text");
        } else if (type == boolean.class || type == Boolean.class) {
            return require(value, Boolean.class, false, name, "true or false");
        } else if (type == int.class || type == Integer.class) {
            return require(value, Number.class, 0, name, "a number").intValue();
        } else if (type == long.class || type == Long.class) {
            return require(value, Number.class, 0, name, "a number").longValue();
        } else if (type == double.class || type == Double.class) {
            return require(value, Number.class, 0, name, "a number").doubleValue();
        } else if (type == Instant.class) {
            try {
                Instant time = value == null ? Instant.EPOCH : Instant.parse(value.toString());
                if (time.isBefore(TIME_MIN) || time.isAfter(TIME_MAX)) {
                    throw new ShapeException(name, "a time with a four-digit year");
                }
                return time;
            } catch (DateTimeParseException _) {
                throw new ShapeException(name, "a time");
            }
        } else if (type instanceof Class<?> constants && constants.isEnum()) {
            return Stream.of(constants.getEnumConstants())
                    .filter(constant -> constant.toString().equals(value))
                    .findFirst()
                    .orElseThrow(() -> new ShapeException(name, "a known value"));
        }
        return value == null ? "" : value;
    }

    private static <T> T require(@Nullable Object value, Class<T> type, T empty, String name, String expected) {
        if (value != null && !type.isInstance(value)) {
            throw new ShapeException(name, expected);
        }
        return value == null ? empty : type.cast(value);
    }
}
