package io.namesrv.remoting;

import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.RequestHeader;
import java.util.List;

/**
 * The type of a peer, which it states in its first request, or which is derived from its requests. A peer can claim any type, so no permission depends on it.
 *
 * <p>A derived type can only change to a type of a higher rank. For example, a broker that sends a typical client
 * request remains a broker.
 */
public enum PeerType {
    /** The peer has not sent a request that identifies its type. */
    UNKNOWN(0),
    CLIENT(1),
    ADMIN(2),
    /** Another name server. This type is never derived. */
    PEER(3),
    BROKER(4);

    /** The header field in which this project's programs state their type. Other servers ignore it. */
    public static final String FIELD = "peerType";

    private final int rank;

    PeerType(int rank) {
        this.rank = rank;
    }

    /** Returns the type that a request states, or {@link #UNKNOWN}. A broker is only recognized by its requests. */
    public static PeerType statedIn(RequestHeader request) {
        String name = request.extField(FIELD);
        for (PeerType type : List.of(CLIENT, ADMIN, PEER)) {
            if (type.name().equals(name)) {
                return type;
            }
        }
        return UNKNOWN;
    }

    /** Returns the updated type of a peer that has sent a request with this code. */
    public PeerType after(int requestCode) {
        PeerType suggested = of(requestCode);
        return suggested.rank > rank ? suggested : this;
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
