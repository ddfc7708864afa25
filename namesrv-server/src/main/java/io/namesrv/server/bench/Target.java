package io.namesrv.server.bench;

import io.namesrv.remoting.netty.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/**
 * A server to measure. The address is resolved once, so the benchmark connects to the same IP address that was
 * validated.
 */
public record Target(String name, InetSocketAddress address) {
    /** The name of the echo server in the results. */
    public static final String ECHO = "echo";

    /**
     * Resolves {@code host:port} without connecting to it.
     *
     * @throws IllegalArgumentException if the address is invalid, or is remote although that is not allowed
     */
    public static Target resolve(String text, boolean allowRemote) throws UnknownHostException {
        InetSocketAddress parsed =
                HostPort.parse(text).orElseThrow(() -> new IllegalArgumentException(text + ": expected HOST:PORT"));
        InetAddress host = InetAddress.getByName(parsed.getHostString());
        if (!allowRemote && !host.isLoopbackAddress()) {
            throw new IllegalArgumentException(
                    text + " is not a loopback address; to put full load on this server, add --allow-remote");
        }
        return new Target(text, new InetSocketAddress(host, parsed.getPort()));
    }
}
