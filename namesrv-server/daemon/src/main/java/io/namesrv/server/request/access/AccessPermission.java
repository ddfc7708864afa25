package io.namesrv.server.request.access;

import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.RequestCode;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.server.protocol.PeerQuery;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * A permission to send requests to the name server. {@link #REGISTER} includes {@link #READ}, because a broker that
 * cannot read its group assumes that the group is empty. {@link #ADMIN} includes no other permission.
 */
public enum AccessPermission {
    /** The permission to query routes, clusters, topics and key/value settings. */
    READ,
    /** The permission to register brokers and topics (request codes 103, 104, 217, 322 and 904). */
    REGISTER,
    /**
     * The permission to make changes as an operator, and to read the settings of the server (request codes 100, 102,
     * 205, 216, 318, 319 and 327). A peer needs it to load data from this server.
     */
    ADMIN;

    private static final String ANY = "ANY";
    private static final String DENY = "DENY";

    /** Returns the permission that a request needs. Unknown request codes need {@link #ADMIN}. */
    static AccessPermission requiredFor(RequestHeader request) {
        if (request.code() == RequestCode.GET_BROKER_CLUSTER_INFO
                && PeerQuery.of(request).filter(PeerQuery::needsAdmin).isPresent()) {
            return ADMIN;
        }
        return switch (RequestCode.kind(request.code())) {
            case REGISTRATION -> REGISTER;
            case BROKER_QUERY, CLIENT_QUERY, TOOL_QUERY -> READ;
            case ADMINISTRATION, UNKNOWN -> ADMIN;
        };
    }

    /**
     * Parses permissions such as {@code READ|REGISTER}, {@code ANY} or {@code DENY}.
     *
     * @throws IllegalArgumentException if a name is unknown
     */
    static Set<AccessPermission> parse(String text) {
        Set<AccessPermission> permissions = EnumSet.noneOf(AccessPermission.class);
        for (String word : UserText.ascii(text).split("[|,;]", -1)) {
            String name = word.strip().toUpperCase(Locale.ROOT);
            if (name.equals(ANY)) {
                permissions.addAll(EnumSet.allOf(AccessPermission.class));
            } else if (!name.equals(DENY)) {
                permissions.add(forName(name));
            }
        }
        if (permissions.contains(REGISTER)) {
            permissions.add(READ);
        }
        return permissions;
    }

    private static AccessPermission forName(String name) {
        for (AccessPermission permission : values()) {
            if (permission.name().equals(name)) {
                return permission;
            }
        }
        throw new IllegalArgumentException(name + " (expected: READ, REGISTER or ADMIN, joined by |, or ANY, or DENY)");
    }
}
