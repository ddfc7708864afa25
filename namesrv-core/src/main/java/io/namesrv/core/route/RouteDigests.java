package io.namesrv.core.route;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A {@link Digest} for each broker group. It covers everything that the group adds to routes: its topics with their
 * queues and permissions, its members, filter servers and static mappings. A topic's route can differ between servers
 * only if the digest of one of its groups differs.
 *
 * @param topics the number of all topics
 */
public record RouteDigests(int topics, Map<String, Long> byGroup) {
    /** A digest that counts as different from all digests, including itself. */
    public static final long UNKNOWN = 0;

    /** Returns the groups whose digests are not the same at all servers. */
    public static Set<String> differingGroups(Collection<RouteDigests> servers) {
        Set<String> groups = new TreeSet<>();
        for (RouteDigests server : servers) {
            server.byGroup.forEach((group, digest) -> {
                for (RouteDigests other : servers) {
                    if (digest == UNKNOWN || !digest.equals(other.byGroup.get(group))) {
                        groups.add(group);
                    }
                }
            });
        }
        return groups;
    }
}
