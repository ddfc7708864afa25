package io.namesrv.server.route.view;

import io.namesrv.remoting.CidrSet;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** A range of IPv4 or IPv6 addresses. Two ranges are either disjoint, or one of them covers the other. */
final class Network {
    private final String text;
    private final CidrSet range;
    private final InetAddress member;
    private final int prefixLength;

    /**
     * Parses one address or range.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    Network(String text) {
        this.text = text;
        this.range = CidrSet.parse(text);
        List<String> parts = List.of(text.split("/", 2));
        this.member = NetUtil.createInetAddressFromIpAddressString(parts.get(0));
        this.prefixLength = parts.size() == 1 ? member.getAddress().length * Byte.SIZE : Integer.parseInt(parts.get(1));
    }

    boolean contains(InetAddress address) {
        return range.contains(new InetSocketAddress(address, 0));
    }

    boolean covers(Network other) {
        return prefixLength <= other.prefixLength && contains(other.member);
    }

    /** Returns the addresses that are in both networks. */
    Optional<Network> intersection(Network other) {
        return covers(other) ? Optional.of(other) : Optional.of(this).filter(other::covers);
    }

    @Override
    public String toString() {
        return text;
    }
}
