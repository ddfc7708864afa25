package io.namesrv.server.request.access;

import io.namesrv.remoting.CidrSet;
import io.namesrv.remoting.UserText;
import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An address pattern in the syntax of {@code plain_acl.yml}: {@code 10.0.0.5}, {@code 10.0.0.*}, {@code 10.0.0.1-100}
 * or {@code 10.0.0.{1,2,5}}. IPv6 addresses can contain the same wildcards, ranges and lists. A network such as {@code
 * 10.0.0.0/8} is also a pattern.
 */
interface AddressPattern {
    String WILDCARD = "*";
    String EXPECTED = " (expected: an address, or several such as 10.0.0.* or 10.0.0.0/24)";

    /** A range of numbers, both ends included. */
    record Range(int first, int last) {
        boolean contains(int number) {
            return first <= number && number <= last;
        }
    }

    boolean matches(InetAddress address);

    /**
     * Parses a list of patterns, separated by commas or semicolons. Returns an empty list if the text is blank.
     *
     * @throws IllegalArgumentException if a pattern is invalid
     */
    static List<AddressPattern> parse(String text) {
        List<AddressPattern> patterns = new ArrayList<>();
        for (String pattern : UserText.ascii(text).split("[,;\u3001\\s](?![^{]{0,1024}})", -1)) {
            if (pattern.strip().equals(WILDCARD)) {
                patterns.add(parseSingle("*.*.*.*"));
                patterns.add(parseSingle("*:*:*:*:*:*:*:*"));
            } else if (!pattern.isBlank()) {
                patterns.add(parseSingle(pattern.strip()));
            }
        }
        return List.copyOf(patterns);
    }

    private static AddressPattern parseSingle(String text) {
        try {
            return NetUtil.isValidIpV4Address(text) || NetUtil.isValidIpV6Address(text) || text.contains("/")
                    ? network(CidrSet.parse(text))
                    : wildcards(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid address: " + text + EXPECTED, e);
        }
    }

    private static AddressPattern network(CidrSet network) {
        return address -> network.contains(new InetSocketAddress(address, 0));
    }

    private static AddressPattern wildcards(String text) {
        boolean ipv4 = text.indexOf(':') < 0;
        String[] parts = ipv4 ? text.split("\\.", -1) : expandZeros(text).split(":", -1);
        if (parts.length != (ipv4 ? 4 : 8)) {
            throw new IllegalArgumentException(parts.length + " parts");
        }
        List<List<Range>> allowed = Arrays.stream(parts)
                .map(part -> ipv4 ? ranges(part, 10, 0xFF) : ranges(part, 16, 0xFFFF))
                .toList();
        return address -> matches(allowed, address.getAddress());
    }

    /** Replaces {@code ::} in an IPv6 address by the omitted zeros. */
    private static String expandZeros(String text) {
        String address = text.startsWith("::") ? "0" + text : text;
        int colons = (int) address.chars().filter(c -> c == ':').count();
        return address.replace("::", ":" + "0:".repeat(Math.max(0, 8 - colons)));
    }

    private static List<Range> ranges(String part, int radix, int max) {
        if (part.equals(WILDCARD)) {
            return List.of(new Range(0, max));
        }
        boolean isList = part.startsWith("{") && part.endsWith("}");
        return Arrays.stream((isList ? part.substring(1, part.length() - 1) : part).split(",", -1))
                .map(range -> range(range.strip(), radix, max))
                .toList();
    }

    private static Range range(String text, int radix, int max) {
        int dash = text.indexOf('-');
        int first = Integer.parseInt(dash < 0 ? text : text.substring(0, dash), radix);
        int last = dash < 0 ? first : Integer.parseInt(text.substring(dash + 1), radix);
        if (first < 0 || last > max || first > last) {
            throw new NumberFormatException(text);
        }
        return new Range(first, last);
    }

    /** Compares each byte of an IPv4 address, or each two bytes of an IPv6 address, with the ranges of its part. */
    private static boolean matches(List<List<Range>> parts, byte[] address) {
        int width = address.length == 4 ? 1 : 2;
        return parts.size() * width == address.length
                && IntStream.range(0, parts.size()).allMatch(i -> {
                    int part = new BigInteger(1, address, i * width, width).intValue();
                    return parts.get(i).stream().anyMatch(range -> range.contains(part));
                });
    }
}
