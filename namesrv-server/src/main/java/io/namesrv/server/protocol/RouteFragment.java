package io.namesrv.server.protocol;

import io.namesrv.core.data.BrokerData;
import io.namesrv.core.data.QueueData;
import io.namesrv.core.data.TopicQueueEntry;
import io.namesrv.server.protocol.ResponseBodyEncoder.Dialect;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The encoded parts of a route that depend only on one broker group. Routes without filter servers, mappings and order
 * configuration are assembled from fragments by copying. Immutable.
 */
public final class RouteFragment {
    /** The fragment of a group that clients do not see. */
    public static final RouteFragment HIDDEN = new RouteFragment("", "", 0);

    private static final byte[] START = utf8("{\"brokerDatas\":[");
    private static final byte[] MIDDLE = utf8("],\"filterServerTable\":{},\"queueDatas\":[");
    private static final byte[] END = utf8("]}");
    private static final byte[] READ_QUEUES = utf8(",\"readQueueNums\":");
    private static final byte[] SYS_FLAG = utf8(",\"topicSysFlag\":");
    private static final byte[] WRITE_QUEUES = utf8(",\"writeQueueNums\":");
    private static final byte[] QUEUE_END = utf8("},");

    /** The element of {@code brokerDatas}, followed by a comma. */
    private final byte[] group;

    /** The element of {@code queueDatas} up to its first number. */
    private final byte[] queueStart;

    private final int permMask;

    private RouteFragment(CharSequence group, CharSequence queueStart, int permMask) {
        this.group = utf8(group);
        this.queueStart = utf8(queueStart);
        this.permMask = permMask;
    }

    /**
     * Encodes a group.
     *
     * @param permMask the permission bits that clients can see on the queues of this group
     */
    public static RouteFragment of(BrokerData group, int permMask, Dialect dialect) {
        StringBuilder groupJson = new StringBuilder();
        ResponseBodyEncoder.appendGroup(groupJson, group, dialect);
        StringBuilder queueJson = new StringBuilder("{\"brokerName\":");
        ResponseBodyEncoder.appendString(queueJson, group.brokerName(), dialect);
        return new RouteFragment(groupJson.append(','), queueJson.append(",\"perm\":"), permMask);
    }

    /** Returns the bytes that this group adds to a route, without the numbers of its queues. */
    public int length() {
        return this == HIDDEN
                ? 0
                : group.length
                        + queueStart.length
                        + READ_QUEUES.length
                        + SYS_FLAG.length
                        + WRITE_QUEUES.length
                        + QUEUE_END.length;
    }

    /**
     * Returns the same bytes as {@link ResponseBodyEncoder#topicRoute}.
     *
     * @param fragments the group of each queue entry; at least one must not be {@link #HIDDEN}
     */
    public static byte[] join(RouteFragment[] fragments, List<TopicQueueEntry> queues) {
        int length = START.length + MIDDLE.length + END.length;
        for (int i = 0; i < fragments.length; i++) {
            length += fragments[i].lengthWith(queues.get(i));
        }
        // MIDDLE and END each overwrite the last comma of a list.
        byte[] body = new byte[length - 2];
        int position = copy(START, body, 0);
        for (RouteFragment fragment : fragments) {
            position = copy(fragment.group, body, position);
        }
        position = copy(MIDDLE, body, position - 1);
        for (int i = 0; i < fragments.length; i++) {
            position = fragments[i].putQueue(queues.get(i), body, position);
        }
        copy(END, body, position - 1);
        return body;
    }

    private int lengthWith(TopicQueueEntry entry) {
        if (this == HIDDEN) {
            return 0;
        }
        QueueData queue = entry.declared();
        return length()
                + width(entry.perm() & permMask)
                + width(queue.readQueueNums())
                + width(queue.topicSysFlag())
                + width(queue.writeQueueNums());
    }

    private int putQueue(TopicQueueEntry entry, byte[] body, int start) {
        if (this == HIDDEN) {
            return start;
        }
        QueueData queue = entry.declared();
        int position = putNumber(queueStart, entry.perm() & permMask, body, start);
        position = putNumber(READ_QUEUES, queue.readQueueNums(), body, position);
        position = putNumber(SYS_FLAG, queue.topicSysFlag(), body, position);
        position = putNumber(WRITE_QUEUES, queue.writeQueueNums(), body, position);
        return copy(QUEUE_END, body, position);
    }

    /** Returns the number of characters of a decimal number. */
    private static int width(int number) {
        int width = number < 0 ? 2 : 1;
        for (int remaining = number / 10; remaining != 0; remaining /= 10) {
            width++;
        }
        return width;
    }

    private static int putNumber(byte[] prefix, int number, byte[] body, int position) {
        int start = copy(prefix, body, position);
        int end = start + width(number);
        int remaining = number;
        for (int i = end - 1; i >= start; i--) {
            body[i] = (byte) ('0' + Math.abs(remaining % 10));
            remaining /= 10;
        }
        if (number < 0) {
            body[start] = '-';
        }
        return end;
    }

    private static int copy(byte[] source, byte[] target, int position) {
        System.arraycopy(source, 0, target, position, source.length);
        return position + source.length;
    }

    private static byte[] utf8(CharSequence text) {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
