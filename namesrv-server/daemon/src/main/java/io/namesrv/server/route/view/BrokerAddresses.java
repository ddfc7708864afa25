package io.namesrv.server.route.view;

import io.namesrv.remoting.netty.HostPort;
import io.namesrv.remoting.protocol.UntrustedText;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/** Validates the addresses that a view gives to clients: {@code host:port}. Never resolves a host name. */
final class BrokerAddresses {
    private static final Pattern SYNTAX = Pattern.compile("(?:[\\w.-]{1,253}|\\[[\\p{XDigit}:.]{2,45}]):[0-9]{1,5}");

    private BrokerAddresses() {}

    /** Returns whether a client can use the address. An IPv6 address needs brackets, so that its port is unambiguous. */
    static boolean isValid(String address) {
        return SYNTAX.matcher(address).matches()
                && HostPort.parse(address)
                        .map(InetSocketAddress::getHostString)
                        .filter(HostPort::isHost)
                        .isPresent();
    }

    /** Returns a valid address unchanged, and throws an {@link IllegalArgumentException} for any other text. */
    static String requireValid(String address) {
        if (!isValid(address)) {
            throw invalid(address);
        }
        return address;
    }

    static IllegalArgumentException invalid(String address) {
        boolean lacksPort = address.indexOf(':') < 0 || address.endsWith("]") || address.endsWith(":");
        return new IllegalArgumentException(
                (lacksPort ? "address without a port: " : "invalid address: ") + UntrustedText.sanitizeForLog(address)
                        + " (expected: HOST:PORT or [IPV6]:PORT, with a port of 1..65535)");
    }
}
