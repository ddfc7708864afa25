package io.namesrv.remoting.netty;

import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses and compares addresses of the form {@code host:port}, which brokers register and people type. An IPv6 address may be enclosed
 * in brackets.
 */
public final class HostPort {
    private static final Pattern HOST_NAME = Pattern.compile("(?=.{1,254}$)(?:\\w[\\w-]*+\\.?)++");
    private static final Pattern MISTYPED_IPV4 = Pattern.compile("[0-9.]+|(?:[0-9]+\\.){3}[0-9][^.]*");
    private static final Pattern ZONE = Pattern.compile("%[^\\]]*");

    private HostPort() {}

    /**
     * Reads an address that a person typed ({@link UserText#ascii}), and returns it as {@code host:port}. Stricter than
     * {@link #parse}: the host must be an IP address or a host name.
     *
     * @throws IllegalArgumentException if the address is invalid; the message quotes it and names the cause
     */
    public static String read(String text) {
        String address = UserText.ascii(text);
        Optional<String> host = parse(address).map(InetSocketAddress::getHostString);
        if (host.filter(address.startsWith("[") ? NetUtil::isValidIpV6Address : HostPort::isHost)
                .isPresent()) {
            return address;
        }
        String cause;
        if (host.isPresent()) {
            cause = "invalid host in ";
        } else if (parse(withDefaultPort(address, 1)).isPresent() || address.endsWith(":")) {
            cause = "address without a port: ";
        } else {
            cause = "invalid address: ";
        }
        throw new IllegalArgumentException(cause + UntrustedText.sanitizeForLog(address)
                + " (expected: HOST:PORT or [IPV6]:PORT, with a port of 1..65535)");
    }

    /**
     * Reads a list of addresses that a person typed. Of addresses with the same {@linkplain #canonical value}, only the
     * first remains.
     *
     * @throws IllegalArgumentException if an address is {@linkplain #read invalid}
     */
    public static List<String> readList(String list) {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (String text : UserText.splitWords(list)) {
            String address = read(text);
            addresses.putIfAbsent(canonical(address), address);
        }
        return List.copyOf(addresses.values());
    }

    /** Returns whether the text is an IP address or has the form of a host name. Never resolves the name. */
    public static boolean isHost(String host) {
        return NetUtil.isValidIpV4Address(host)
                || NetUtil.isValidIpV6Address(host)
                || (HOST_NAME.matcher(host).matches()
                        && !MISTYPED_IPV4.matcher(host).matches());
    }

    /**
     * Returns the form in which addresses are compared: a {@linkplain #canonicalHost canonical host} and the port. Returns
     * any other text unchanged.
     */
    public static String canonical(String address) {
        return parse(address)
                .map(parsed -> NetUtil.toSocketAddressString(canonicalHost(parsed.getHostString()), parsed.getPort()))
                .orElse(address);
    }

    /**
     * Returns the shortest form of an IP address, without brackets and without a zone such as {@code %eth0}, or a host
     * name in lower case.
     */
    public static String canonicalHost(String host) {
        InetAddress address =
                NetUtil.createInetAddressFromIpAddressString(ZONE.matcher(host).replaceFirst(""));
        return address != null ? NetUtil.toAddressString(address) : host.toLowerCase(Locale.ROOT);
    }

    /** Returns the address without resolving host names; empty if the text is invalid. */
    public static Optional<InetSocketAddress> parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            return Optional.empty();
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        boolean invalid = host.isBlank() || (host.indexOf(':') >= 0 && !NetUtil.isValidIpV6Address(host));
        int port = port(text.substring(colon + 1));
        return invalid || port < 1 ? Optional.empty() : Optional.of(InetSocketAddress.createUnresolved(host, port));
    }

    /**
     * Adds a port to an address that has none. An IPv6 address without a port can be written with or without brackets.
     * Returns any other text unchanged.
     */
    public static String withDefaultPort(String text, int port) {
        String host = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
        if (NetUtil.isValidIpV6Address(host) && parse(text).isEmpty()) {
            return "[" + host + "]:" + port;
        }
        return text.indexOf(':') < 0 ? text + ":" + port : text;
    }

    /**
     * Returns {@code host:port} for connections to a server on this machine.
     *
     * @param bindAddress the address that the server listens on; a wildcard address is replaced by the loopback address
     */
    public static String ofLocalServer(String bindAddress, int port) {
        String host = bindAddress.replaceAll("[\\[\\]]", "");
        return switch (host) {
            case "", "0.0.0.0", "::", "0:0:0:0:0:0:0:0" -> "127.0.0.1:" + port;
            default -> (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
        };
    }

    private static int port(String digits) {
        try {
            int port = Integer.parseInt(digits);
            return port <= 65535 ? port : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
