package io.namesrv.server.route.view;

import io.namesrv.remoting.protocol.UntrustedText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An address with placeholders, such as <code>{broker}-{id}.mq.example.com:{port}</code>. */
record AddressTemplate(String text, int line) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[^{}]*}");
    private static final Broker EXAMPLE = new Broker("cluster", "broker", 1, "192.0.2.1:1");

    /** Parses a template, and throws an {@link IllegalArgumentException} if it is invalid. */
    static AddressTemplate parse(String text, int line) {
        AddressTemplate template = new AddressTemplate(text, line);
        if (!BrokerAddresses.isValid(template.expand(EXAMPLE))) {
            throw BrokerAddresses.invalid(text);
        }
        if (Stream.of("{broker}", "{host}", "{port}").noneMatch(text::contains)) {
            throw new IllegalArgumentException(
                    "gives different brokers the same address (expected: {broker}, {host} or {port} in the pattern)");
        }
        return template;
    }

    /** Replaces the placeholders. The result can be invalid, because not every broker name is a valid host name. */
    String expand(Broker broker) {
        String address = broker.canonicalAddress();
        int colon = address.lastIndexOf(':');
        return PLACEHOLDER.matcher(text).replaceAll(placeholder -> {
            String value = switch (placeholder.group()) {
                case "{cluster}" -> broker.cluster();
                case "{broker}" -> broker.name();
                case "{id}" -> Long.toString(broker.id());
                case "{host}" -> colon < 0 ? address : address.substring(0, colon);
                case "{port}" -> address.substring(colon + 1);
                default -> throw unknown(placeholder.group());
            };
            return Matcher.quoteReplacement(value);
        });
    }

    private static IllegalArgumentException unknown(String placeholder) {
        return new IllegalArgumentException("unknown placeholder " + UntrustedText.sanitizeForLog(placeholder)
                + " (expected: {cluster}, {broker}, {id}, {host}, {port})");
    }
}
