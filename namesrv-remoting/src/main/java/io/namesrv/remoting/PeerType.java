package io.namesrv.remoting;

import io.namesrv.remoting.protocol.RequestCode;

/**
 * The type of a peer, derived from its requests. A peer can claim any type, so no permission depends on it.
 *
 * <p>The type of a peer can only change to a constant that is declared later in this enum. For example, a broker that
 * sends a typical client request remains a broker.
 */
public enum PeerType {
    /** The peer has not sent a request that identifies its type. */
    UNKNOWN,
    CLIENT,
    ADMIN,
    BROKER;

    /** Returns the updated type of a peer that has sent a request with this code. */
    public PeerType after(int requestCode) {
        PeerType suggested = of(requestCode);
        return suggested.compareTo(this) > 0 ? suggested : this;
    }

    /** Returns the type that a single request of this code suggests. */
    static PeerType of(int requestCode) {
        return switch (RequestCode.kind(requestCode)) {
            case CLIENT_QUERY -> CLIENT;
            case REGISTRATION, BROKER_QUERY -> BROKER;
            case TOOL_QUERY, ADMINISTRATION -> ADMIN;
            case UNKNOWN -> UNKNOWN;
        };
    }
}
