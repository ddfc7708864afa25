package io.namesrv.server.request.access;

import io.namesrv.core.MonotonicClock;
import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.RejectionPolicy;
import io.namesrv.remoting.protocol.RequestHeader;
import io.namesrv.remoting.protocol.UntrustedText;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the addresses whose requests or connections this server rejects, for the standing checks. Thread-safe. */
public final class Lockouts {
    /** Further addresses are ignored. If they replaced older entries, a large outage would never look persistent. */
    static final int ENTRIES_MAX = 1000;

    private record Key(String host, Lockout.Reason reason, PeerType sender) {}

    private final MonotonicClock clock;

    /** Ordered by the time of the latest rejection. */
    private final Map<Key, Lockout> entries = new LinkedHashMap<>();

    public Lockouts(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Records a rejection. {@code request} is null if the server could not read it. */
    void record(
            InetSocketAddress remoteAddress, Lockout.Reason reason, @Nullable RequestHeader request, String detail) {
        Key key = new Key(NetUtil.toAddressString(remoteAddress.getAddress()), reason, senderOf(request));
        String topic = request == null ? null : request.extField("topic");
        record(key, detail, topic == null ? null : UntrustedText.sanitizeForLog(topic));
    }

    private synchronized void record(Key key, String detail, @Nullable String topic) {
        long now = clock.millis();
        Iterator<Lockout> oldestFirst = entries.values().iterator();
        while (oldestFirst.hasNext() && oldestFirst.next().hasEnded(now)) {
            oldestFirst.remove();
        }
        Lockout previous = entries.remove(key);
        if (entries.size() < ENTRIES_MAX) {
            if (previous == null || previous.hasEnded(now)) {
                previous = new Lockout(key.host(), key.reason(), key.sender(), detail, Set.of(), now, now);
            }
            entries.put(key, previous.withRejection(detail, topic, now));
        }
    }

    private static PeerType senderOf(@Nullable RequestHeader request) {
        if (request == null) {
            return PeerType.UNKNOWN;
        } else if (RejectionPolicy.isGroupQuery(request)) {
            return PeerType.BROKER;
        }
        PeerType stated = PeerType.statedIn(request);
        return stated == PeerType.UNKNOWN ? stated.after(request.code()) : stated;
    }

    /** Returns the lockouts that have not ended, including those that are not persistent. */
    public synchronized List<Lockout> current() {
        long now = clock.millis();
        return entries.values().stream()
                .filter(lockout -> !lockout.hasEnded(now))
                .toList();
    }
}
