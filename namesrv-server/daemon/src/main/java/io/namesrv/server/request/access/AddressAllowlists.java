package io.namesrv.server.request.access;

import io.namesrv.remoting.CidrSet;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.NamesrvConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.Set;

/**
 * The networks from which each type of request is allowed. An empty list allows all addresses. Loopback addresses are
 * always allowed.
 *
 * @param clients the networks from which clients can send queries; queries are also allowed from the networks in {@code
 *     brokers} and {@code admins}
 * @param brokers the networks from which brokers can register
 * @param admins the networks from which operators can make changes
 */
public record AddressAllowlists(CidrSet clients, CidrSet brokers, CidrSet admins) {
    boolean isOpen() {
        return clients.isEmpty() && brokers.isEmpty() && admins.isEmpty();
    }

    /** Returns the lists of a configuration. */
    public static AddressAllowlists from(NamesrvConfig config) {
        return new AddressAllowlists(
                config.get(ConfigKeys.CLIENT_ALLOW_CIDRS),
                config.get(ConfigKeys.BROKER_ALLOW_CIDRS),
                config.get(ConfigKeys.ADMIN_ALLOW_CIDRS));
    }

    /** Returns the name of the setting that allows a permission. */
    static String settingFor(AccessPermission permission) {
        return switch (permission) {
            case READ -> ConfigKeys.CLIENT_ALLOW_CIDRS.name();
            case REGISTER -> ConfigKeys.BROKER_ALLOW_CIDRS.name();
            case ADMIN -> ConfigKeys.ADMIN_ALLOW_CIDRS.name();
        };
    }

    public boolean allowsQueries(InetAddress address) {
        return of(new InetSocketAddress(address, 0)).contains(AccessPermission.READ);
    }

    /** Returns the permissions that these lists allow for an address. */
    Set<AccessPermission> of(InetSocketAddress address) {
        if (isOpen() || (!address.isUnresolved() && address.getAddress().isLoopbackAddress())) {
            return EnumSet.allOf(AccessPermission.class);
        }
        Set<AccessPermission> permissions = EnumSet.noneOf(AccessPermission.class);
        if (brokers.isEmpty() || brokers.contains(address)) {
            permissions.add(AccessPermission.REGISTER);
        }
        if (admins.isEmpty() || admins.contains(address)) {
            permissions.add(AccessPermission.ADMIN);
        }
        if (clients.isEmpty() || clients.contains(address) || brokers.contains(address) || admins.contains(address)) {
            permissions.add(AccessPermission.READ);
        }
        return permissions;
    }
}
