package io.namesrv.server.request.access;

import io.namesrv.core.data.Lease;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.json.Labeled;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recent rejections of one address and type of sender for one reason. Times are milliseconds of the monotonic clock.
 *
 * @param host the IP address; its programs cannot be told apart, because each attempt can have another port
 * @param sender what the rejected requests suggest; {@code UNKNOWN} if the server could read none of them
 * @param detail the setting, account or TLS error of the latest rejection, escaped and truncated
 * @param topics the first topics of the rejected requests, escaped and truncated
 */
public record Lockout(
        String host,
        Reason reason,
        PeerType sender,
        String detail,
        Set<String> topics,
        long firstMillis,
        long lastMillis) {
    private static final int TOPICS_MAX = 16;

    /** Longer than one command of a tool. */
    private static final long PERSISTENT_MILLIS = 10_000;

    private static final long DELAY_MARGIN_MILLIS = 10_000;

    /** Brokers register at least once a minute, and clients poll every 30 seconds. */
    private static final long RETRY_MILLIS = Lease.REGISTRATION_INTERVAL_MAX_MILLIS + DELAY_MARGIN_MILLIS;

    /** After a closed connection, a client tries the next name server. Each of three sees only every third poll. */
    private static final long RECONNECT_MILLIS = 100_000;

    public enum Reason implements Labeled {
        ADDRESS(false),
        UNSIGNED(false),
        UNKNOWN_ACCOUNT(false),
        WRONG_SIGNATURE(false),
        NO_PERMISSION(false),
        TLS_REQUIRED(true),
        TLS_DISABLED(true),
        TLS_HANDSHAKE(true),
        PROXY_HEADER(true),
        UNLISTED_PROXY(true),
        CONNECTION_LIMIT(true);

        private final boolean closesConnection;

        Reason(boolean closesConnection) {
            this.closesConnection = closesConnection;
        }
    }

    /**
     * Returns whether a running program seems to be locked out, as opposed to one command or a port scan. That takes
     * repeated attempts, except for a client whose connection was closed, because its next attempts go to other servers.
     */
    public boolean isPersistent() {
        return lastMillis - firstMillis >= PERSISTENT_MILLIS || (reason.closesConnection && sender == PeerType.CLIENT);
    }

    /** Returns whether the connection was closed before its first request, so that it can belong to any program. */
    public boolean isUnidentified() {
        return reason.closesConnection && sender == PeerType.UNKNOWN;
    }

    /** Returns whether the program has queried a topic, or whether the server cannot know all of its topics. */
    public boolean mayUse(String topic) {
        return isUnidentified() || topics.size() == TOPICS_MAX || topics.contains(UntrustedText.sanitizeForLog(topic));
    }

    /** Returns a name such as {@code 10.0.0.5/unsigned}. */
    public String name() {
        return host + "/" + reason.label();
    }

    Lockout withRejection(String latestDetail, @Nullable String topic, long nowMillis) {
        Set<String> allTopics = topic == null || topics.size() == TOPICS_MAX || topics.contains(topic)
                ? topics
                : Stream.concat(topics.stream(), Stream.of(topic)).collect(Collectors.toUnmodifiableSet());
        return new Lockout(host, reason, sender, latestDetail, allTopics, firstMillis, nowMillis);
    }

    boolean hasEnded(long nowMillis) {
        return nowMillis - lastMillis >= (reason.closesConnection ? RECONNECT_MILLIS : RETRY_MILLIS);
    }
}
