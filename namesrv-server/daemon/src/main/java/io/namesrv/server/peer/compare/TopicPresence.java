package io.namesrv.server.peer.compare;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The topics of all servers, and which servers list each topic. To save memory, each name is stored once, with one bit
 * for each server.
 */
public final class TopicPresence {
    private final List<String> servers;
    private final SortedMap<String, Integer> serverBits = new TreeMap<>();

    /**
     * Merges the topic lists of the servers. Supports at most 31 servers, because their bits must fit in an int.
     *
     * @param lists the topics of each server, by server address. Omits servers that returned no list.
     */
    TopicPresence(Map<String, List<String>> lists) {
        servers = List.copyOf(lists.keySet());
        lists.forEach((server, topics) -> {
            int bit = 1 << servers.indexOf(server);
            topics.forEach(topic -> serverBits.merge(topic, bit, (one, other) -> one | other));
        });
    }

    /** Returns the topics that at least one server lists, in alphabetical order. */
    public Set<String> topics() {
        return Collections.unmodifiableSet(serverBits.keySet());
    }

    /** Returns whether some servers list a topic and others do not. */
    boolean isInconsistent(String topic) {
        int bits = serverBits.getOrDefault(topic, 0);
        return bits != 0 && Integer.bitCount(bits) < servers.size();
    }

    /** Returns for each server whether it lists a topic. */
    Map<String, Boolean> presenceByServer(String topic) {
        int bits = serverBits.getOrDefault(topic, 0);
        Map<String, Boolean> presence = new LinkedHashMap<>();
        for (int i = 0; i < servers.size(); i++) {
            presence.put(servers.get(i), (bits & 1 << i) != 0);
        }
        return presence;
    }
}
