package io.namesrv.core.route;

/**
 * A 64-bit hash that is the same in every process. It detects accidental differences between the tables of servers, and
 * is not meant to resist an attacker. The digest of a set is the sum of the digests of its elements, so a change of one
 * element updates it in constant time.
 */
public final class Digest {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private Digest() {}

    public static long of(String text) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * FNV_PRIME;
        }
        return append(hash, text.length());
    }

    /** Returns the digest of a sequence with one more value. Uses the finalizer of SplitMix64. */
    public static long append(long digest, long value) {
        long hash = digest * FNV_PRIME + value;
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        return hash ^ (hash >>> 31);
    }
}
