package io.namesrv.core.kv;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final Pattern ENTRY = Pattern.compile("([^:]++):0*([0-9]{1,5})");

    private OrderTopicConfValidator() {}

    /**
     * Returns the first entry that does not have the form {@code name:number}. The returned entry may be an empty
     * string. Returns an empty result if the value is valid.
     */
    public static Optional<String> findInvalidEntry(String value) {
        return Stream.of(value.split(";", -1))
                .filter(entry -> !value.isEmpty() && !isNameAndNumber(entry))
                .findFirst();
    }

    private static boolean isNameAndNumber(String entry) {
        Matcher parts = ENTRY.matcher(entry);
        // Clients use the name unchanged, so a name with surrounding spaces matches no broker.
        return parts.matches()
                && parts.group(1).equals(parts.group(1).strip())
                && Integer.parseInt(parts.group(2)) <= QUEUES_MAX;
    }
}
