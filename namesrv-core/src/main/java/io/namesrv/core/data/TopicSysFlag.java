package io.namesrv.core.data;

/** Tests the bits of a topic's system flag. */
public final class TopicSysFlag {
    private static final int UNIT = 1;
    private static final int UNIT_SUB = 1 << 1;

    private TopicSysFlag() {}

    public static boolean isUnit(int flag) {
        return (flag & UNIT) != 0;
    }

    /** Returns whether the topic has unit subscriptions. */
    public static boolean hasUnitSub(int flag) {
        return (flag & UNIT_SUB) != 0;
    }

    /** Returns whether the topic has unit subscriptions although it is not a unit topic. */
    public static boolean hasUnitSubUnUnit(int flag) {
        return hasUnitSub(flag) && !isUnit(flag);
    }
}
