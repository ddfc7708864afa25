package io.namesrv.server.admin.http;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONWriter.Feature;
import io.namesrv.server.event.Event;
import io.namesrv.server.event.Timestamps;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the JSON of the HTTP API. A record becomes an object with its components in the order of their declaration,
 * an empty optional becomes null, and an {@link Instant} becomes an RFC 3339 text. Members with null are written too.
 *
 * <p>Records are not passed to fastjson2, because it would generate a class for each of them at run time.
 */
public final class JsonBodies {
    private static final ClassValue<Method[]> ACCESSORS = new ClassValue<>() {
        @Override
        protected Method[] computeValue(Class<?> type) {
            Method[] accessors = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toArray(Method[]::new);
            AccessibleObject.setAccessible(accessors, true);
            return accessors;
        }
    };

    private JsonBodies() {}

    public static byte[] encode(Object body) {
        return JSON.toJSONBytes(toJson(body), Feature.WriteNulls);
    }

    /** Returns the components of a record by name, in a map to which the caller can add further members. */
    public static Map<String, @Nullable Object> members(Record body) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        for (Method accessor : ACCESSORS.get(body.getClass())) {
            try {
                members.put(accessor.getName(), accessor.invoke(body));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot call " + accessor, e);
            }
        }
        return members;
    }

    private static @Nullable Object toJson(@Nullable Object value) {
        if (value instanceof Event event) {
            return event.toMap();
        } else if (value instanceof Record body) {
            return toJson(members(body));
        } else if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            map.forEach((name, member) -> members.put(name.toString(), toJson(member)));
            return members;
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(JsonBodies::toJson).toList();
        } else if (value instanceof Optional<?> optional) {
            return toJson(optional.orElse(null));
        } else if (value instanceof OptionalLong optional) {
            return optional.isPresent() ? optional.getAsLong() : null;
        }
        return value instanceof Instant time ? Timestamps.format(time) : value;
    }
}
