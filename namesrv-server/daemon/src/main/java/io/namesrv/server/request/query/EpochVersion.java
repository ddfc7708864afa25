package io.namesrv.server.request.query;

import io.namesrv.server.route.view.AddressView;

/**
 * The version of a topic's route as clients see it: {@code epoch-number}. Clients compare versions only for equality.
 * Equal versions guarantee equal responses.
 *
 * @param epoch the part of the version that all topics share, as in {@link RouteEpoch}
 * @param number the version number of the topic, as in {@link io.namesrv.core.data.VersionedRoute#version()}
 */
record EpochVersion(String epoch, long number) {
    /**
     * Returns whether the response is the same for both versions. Within an epoch, all negative version numbers are
     * equivalent, because they all mean that no broker has the topic.
     */
    boolean isEquivalentTo(EpochVersion other) {
        boolean bothAbsent = number < 0 && other.number < 0;
        return (bothAbsent || number == other.number) && epoch.equals(other.epoch);
    }

    /** Returns the version for the clients of a view. A client that reconnects in another view needs a new route. */
    String textFor(AddressView view) {
        return view.isNone() ? toString() : epoch + "v" + view.id() + "-" + number;
    }

    @Override
    public String toString() {
        return epoch + "-" + number;
    }
}
