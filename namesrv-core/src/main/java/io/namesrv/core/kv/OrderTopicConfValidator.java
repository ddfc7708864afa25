package io.namesrv.core.kv;

import java.util.Optional;

/**
 * Validates the configuration of an order topic: {@code broker:queues(;broker:queues)*}. Producers that receive this
 * value send to the queues that it lists, instead of the queues in the route. A producer that cannot parse the value
 * sends nothing.
 *
 * <p>A value is valid if all of Apache's clients can parse it. For example, a ';' at the end is invalid: the Java
 * client ignores it, but the Go client terminates. An empty value has the same effect as no value. The number of queues
 * may be 0, for example for a topic without write queues.
 */
public final class OrderTopicConfValidator {
    /** The maximum number of queues per broker. */
    private static final int QUEUES_MAX = 65536;

    private OrderTopicConfValidator() {}

    /**
     * Returns the first entry that does not have the form {@code name:number}. The returned entry may be an empty
     * string. Returns an empty result if the value is valid.
     */
    public static Optional<String> findInvalidEntry(String value) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        int start = 0;
        while (true) {
            int semicolon = value.indexOf(';', start);
            String entry = value.substring(start, semicolon < 0 ? value.length() : semicolon);
            if (!isNameAndNumber(entry)) {
                return Optional.of(entry);
            }
            if (semicolon < 0) {
                return Optional.empty();
            }
            start = semicolon + 1;
        }
    }

    private static boolean isNameAndNumber(String entry) {
        int colon = entry.indexOf(':');
        if (colon < 0) {
            return false;
        }
        String name = entry.substring(0, colon);
        // Clients use the name unchanged, so a name with surrounding spaces matches no broker.
        return !name.isEmpty() && name.equals(name.strip()) && isNumber(entry.substring(colon + 1));
    }

    private static boolean isNumber(String text) {
        int number = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < '0' || c > '9') {
                return false;
            }
            number = 10 * number + (c - '0');
            if (number > QUEUES_MAX) {
                return false;
            }
        }
        return !text.isEmpty();
    }
}
