package io.namesrv.core.route;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Records which topics each broker group had when it was last removed. A restarted broker sends its whole topic table
 * in no particular order. If the table exceeds a limit, this class identifies the topics that had a route before the
 * restart.
 *
 * <p>Stores only the {@linkplain TopicHashSet#hash hashes} of the names. If they need too much memory, the groups that
 * were removed first are forgotten. The record stays when a group returns, because its table can arrive in parts.
 */
final class PreviousTopics {

    /** The estimated bytes of a map entry with its broker name. */
    private static final int GROUP_BYTES = 640;

    private final Map<String, int[]> hashesByGroup = new LinkedHashMap<>();
    private final long maxBytes;
    private long bytes;

    PreviousTopics(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Records the topics of a group that is being removed. */
    void remember(String brokerName, TopicHashSet topics) {
        int[] hashes = new int[topics.size()];
        int count = 0;
        for (TopicEntry entry : topics) {
            hashes[count++] = entry.hash();
        }
        if (bytesOf(hashes) > maxBytes) {
            return;
        }
        int[] replaced = hashesByGroup.remove(brokerName);
        bytes -= replaced == null ? 0 : bytesOf(replaced);
        hashesByGroup.put(brokerName, hashes);
        bytes += bytesOf(hashes);
        for (Iterator<int[]> oldest = hashesByGroup.values().iterator(); bytes > maxBytes; oldest.remove()) {
            bytes -= bytesOf(oldest.next());
        }
    }

    /** Returns a test whether the group had the topic with a given hash. */
    IntPredicate of(String brokerName) {
        int[] hashes = hashesByGroup.getOrDefault(brokerName, new int[0]);
        Arrays.sort(hashes);
        return hash -> Arrays.binarySearch(hashes, hash) >= 0;
    }

    private static long bytesOf(int[] hashes) {
        return GROUP_BYTES + (long) Integer.BYTES * hashes.length;
    }
}
