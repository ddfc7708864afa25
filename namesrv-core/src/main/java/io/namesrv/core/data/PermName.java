package io.namesrv.core.data;

/** The permission bits of a topic on a broker. */
public final class PermName {
    /**
     * Brokers may use this topic as a template when they create other topics. The default topic {@code TBW102} has this
     * bit.
     */
    public static final int INHERIT = 1;

    public static final int WRITE = 1 << 1;
    public static final int READ = 1 << 2;
    /** The topic is a priority topic (5.x). */
    public static final int PRIORITY = 1 << 3;

    /** All bits that have a meaning. A broker of 4.x can also register others. */
    public static final int MAX = INHERIT | WRITE | READ | PRIORITY;

    private PermName() {}

    public static int withoutWrite(int perm) {
        return perm & ~WRITE;
    }
}
