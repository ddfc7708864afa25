package io.namesrv.server.observe.layout;

import io.namesrv.core.kv.OrderTopicConfValidator;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The order configuration of a topic, such as {@code broker-a:8;broker-b:8}.
 *
 * @param queues the number of queues by broker group, in the order of the value; 0 for an entry without a valid number
 * @param valid whether all clients can parse the value
 */
public record OrderConf(Map<String, Integer> queues, boolean valid) {
    /** Parses a value. If the value is invalid, the result contains the parts that can be recognized. */
    public static OrderConf parse(String value) {
        Map<String, Integer> queues = new LinkedHashMap<>();
        boolean valid = isValid(value);
        for (String entry : value.split(valid ? ";" : "[;,]", -1)) {
            String[] parts = entry.split(":", 2);
            String group = parts[0].strip();
            String number = parts.length == 2 ? parts[1].strip() : "";
            if (!group.isEmpty()) {
                queues.put(group, isValid(group + ":" + number) ? Integer.parseInt(number) : 0);
            }
        }
        return new OrderConf(Collections.unmodifiableMap(queues), valid);
    }

    private static boolean isValid(String value) {
        return OrderTopicConfValidator.findInvalidEntry(value).isEmpty();
    }
}
