package io.namesrv.core.data;

import java.util.Locale;

/** The kind of a topic, derived from its name. */
public enum TopicKind {
    NORMAL,
    RETRY,
    DLQ,
    SYSTEM;

    public static TopicKind of(String topic) {
        if (topic.startsWith("%RETRY%")) {
            return RETRY;
        }
        if (topic.startsWith("%DLQ%")) {
            return DLQ;
        }
        boolean system = topic.startsWith("rmq_sys_")
                || topic.startsWith("RMQ_SYS_")
                || topic.equals("TBW102")
                || topic.equals("SCHEDULE_TOPIC_XXXX")
                || topic.equals("BenchmarkTest")
                || topic.equals("OFFSET_MOVED_EVENT")
                || topic.equals("SELF_TEST_TOPIC");
        return system ? SYSTEM : NORMAL;
    }

    /** Returns the name in lower case, as the HTTP API shows it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
