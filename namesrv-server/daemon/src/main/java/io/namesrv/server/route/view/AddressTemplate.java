package io.namesrv.server.route.view;

import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address with placeholders, such as <code>{broker}-{id}.mq.example.com:{port+20000}</code>.
 *
 * @param end the text after the last placeholder
 */
record AddressTemplate(List<Placeholder> placeholders, String end, int line) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]*)}");
    private static final Pattern EXPRESSION = Pattern.compile("(cluster|broker|id|host|port)(\\W.*)?");
    private static final Pattern OFFSET = Pattern.compile("([+-])\\h*([0-9]{1,5})");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,19}");
    private static final int OFFSET_MAX = 65_534;

    /** @param prefix the text before the placeholder */
    record Placeholder(String prefix, String name, int offset) {
        private String valueOf(Broker broker) {
            String address = broker.canonicalAddress();
            int colon = address.lastIndexOf(':');
            return switch (name) {
                case "cluster" -> broker.cluster();
                case "broker" -> broker.name();
                case "host" -> colon < 0 ? address : address.substring(0, colon);
                case "id" -> addOffset(Long.toString(broker.id()));
                default -> addOffset(address.substring(colon + 1));
            };
        }

        private String addOffset(String value) {
            return offset == 0 || !NUMBER.matcher(value).matches()
                    ? value
                    : new BigInteger(value).add(BigInteger.valueOf(offset)).toString();
        }

        /** Returns a broker for which a number has a small positive result. */
        private Broker example() {
            int number = Math.max(1, 1 - offset);
            return new Broker("cluster", "broker", number, "192.0.2.1:" + number);
        }
    }

    /** Parses a template, and throws an {@link IllegalArgumentException} if it is invalid. */
    static AddressTemplate parse(String text, int line) {
        List<Placeholder> placeholders = new ArrayList<>();
        StringBuilder example = new StringBuilder();
        int position = 0;
        for (Matcher match = PLACEHOLDER.matcher(text); match.find(); position = match.end()) {
            Placeholder placeholder = parsePlaceholder(text.substring(position, match.start()), match.group(1));
            placeholders.add(placeholder);
            example.append(placeholder.prefix()).append(placeholder.valueOf(placeholder.example()));
        }
        String end = text.substring(position);
        if (!BrokerAddresses.isValid(example + end)) {
            throw BrokerAddresses.invalid(text);
        }
        if (placeholders.stream().map(Placeholder::name).noneMatch(Set.of("broker", "host", "port")::contains)) {
            throw new IllegalArgumentException(
                    "gives different brokers the same address (expected: {broker}, {host} or {port} in the pattern)");
        }
        return new AddressTemplate(List.copyOf(placeholders), end, line);
    }

    private static Placeholder parsePlaceholder(String prefix, String content) {
        String shown = UntrustedText.sanitizeForLog("{" + content + "}");
        Matcher expression = EXPRESSION.matcher(UserText.ascii(content));
        if (!expression.matches()) {
            throw new IllegalArgumentException(
                    "unknown placeholder " + shown + " (expected: {cluster}, {broker}, {id}, {host}, {port})");
        }
        String name = expression.group(1);
        if (expression.group(2) == null) {
            return new Placeholder(prefix, name, 0);
        }
        Matcher offset = OFFSET.matcher(UserText.strip(expression.group(2)));
        if (!Set.of("id", "port").contains(name)
                || !offset.matches()
                || Integer.parseInt(offset.group(2)) > OFFSET_MAX) {
            throw new IllegalArgumentException("invalid expression " + shown
                    + " (expected: {port+N}, {port-N}, {id+N} or {id-N}, with N of 0.." + OFFSET_MAX + ")");
        }
        return new Placeholder(prefix, name, Integer.parseInt(offset.group(1) + offset.group(2)));
    }

    /**
     * Replaces the placeholders. The result can be invalid, because not every broker name is a valid host name, and not
     * every sum is a port.
     */
    String expand(Broker broker) {
        StringBuilder address = new StringBuilder();
        placeholders.forEach(placeholder -> address.append(placeholder.prefix()).append(placeholder.valueOf(broker)));
        return address.append(end).toString();
    }
}
