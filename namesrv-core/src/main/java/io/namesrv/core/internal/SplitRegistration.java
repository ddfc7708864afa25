package io.namesrv.core.internal;

/** A broker can register its topics in several parts, and nothing in a request marks it as a part. */
public final class SplitRegistration {
    /** {@code splitRegistrationSize} is 800 by default. A broker with a new store has about 15 topics. */
    private static final int USUAL_PART_TOPICS_MIN = 100;

    private SplitRegistration() {}

    /** Returns whether a registration has so many topics that further parts can follow. */
    public static boolean hasSizeOfPart(int topicCount) {
        return topicCount >= USUAL_PART_TOPICS_MIN;
    }
}
