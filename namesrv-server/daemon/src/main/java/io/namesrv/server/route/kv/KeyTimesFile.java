package io.namesrv.server.route.kv;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.remoting.json.JsonFormatException;
import io.namesrv.remoting.json.JsonReader;
import io.namesrv.server.json.RecordJson;
import io.namesrv.server.process.ServerClocks;
import io.namesrv.server.route.kv.KeyTimes.QualifiedKey;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the {@link KeyTimes} in {@code kvConfig.json.times}, so that a peer's older value cannot revert a change
 * after a restart. The file is written before the operator gets the response. Thread-safe.
 *
 * <pre>{@code
 * {"version":1,"checksum":"crc32c:…","unknownUntil":0,"keys":{"WRITE_PERM_WIPED":{"broker-a":1798372109000}}}
 * }</pre>
 *
 * <p>The times are valid only if the checksum matches {@code kvConfig.json}. They are invalid or missing after a manual
 * edit, an upgrade, or a crash between the writes of the two files. Any key may then have changed at any time up to the
 * last modification of {@code kvConfig.json}. If that file was damaged and its previous version was loaded, the values
 * are outdated. Every recorded change of a peer then wins.
 *
 * <p>In memory, the times are on the steady clock. The file has wall times, because only these outlast a restart.
 */
public final class KeyTimesFile implements KVConfigManager.Listener {
    private static final Logger log = LoggerFactory.getLogger(KeyTimesFile.class);
    private static final int VERSION = 1;

    /** The limit for the estimated size of the recorded keys. Above it, the oldest changes are forgotten. */
    private static final int BYTES_MAX = 1 << 20;

    private static final int ENTRY_BYTES = 100;

    private record Content(int version, String checksum, long unknownUntil, Map<String, Map<String, Long>> keys) {}

    private final KVConfigFile settings;
    private final ServerClocks clocks;

    /** key that is being copied → the time of its last change at the peer. */
    private final Map<QualifiedKey, ChangeTime> copies = new ConcurrentHashMap<>();

    private volatile KeyTimes times;

    /** The sum of the adjustments of the system clock since the start. Guarded by {@code this}. */
    private long clockShiftMillis;

    /** The key/value settings that took effect without being saved; otherwise null. Guarded by {@code this}. */
    private @Nullable Map<String, Map<String, String>> unsaved;

    /** Reads the change times from disk. {@link KVConfigFile#load} must have been called before. */
    public KeyTimesFile(KVConfigFile settings, ServerClocks clocks) {
        this.settings = settings;
        this.clocks = clocks;
        long modifiedAt = settings.isFallback() ? KeyTimes.LONG_AGO : settings.lastModified();
        KeyTimes stored = read().orElse(new KeyTimes(modifiedAt, Map.of()));
        long now = clocks.steady().millis();
        Map<QualifiedKey, Long> recorded = new HashMap<>(stored.recorded());
        recorded.replaceAll((key, time) -> KeyTimes.plausible(time, now));
        this.times = new KeyTimes(Math.min(stored.unknownUntil(), now), recorded);
        if (settings.isFallback() || !times.equals(stored)) {
            // Save the corrected times now. The next start could not detect the fallback, and might accept a time
            // that is no longer in the future.
            save();
        }
    }

    private Optional<KeyTimes> read() {
        try {
            return settings.sibling(".times").readRaw().flatMap(this::parse);
        } catch (IOException | JsonFormatException e) {
            log.warn("ignoring the times of the key/value settings reason={}", e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<KeyTimes> parse(byte[] content) {
        Map<String, Object> header = new HashMap<>();
        Map<QualifiedKey, Long> recorded = Map.of();
        JsonReader json = new JsonReader(content, 8);
        json.beginObject();
        while (json.nextNonNullMember()) {
            switch (json.name()) {
                case "version", "unknownUntil" -> header.put(json.name(), json.longValue());
                case "checksum" -> header.put(json.name(), json.string());
                case "keys" -> recorded = KeyTimes.read(json, time -> time);
                default -> json.skip();
            }
        }
        if (Long.valueOf(VERSION).equals(header.get("version"))
                && settings.checksum().equals(header.get("checksum"))
                && header.get("unknownUntil") instanceof Long unknownUntil) {
            return Optional.of(new KeyTimes(unknownUntil, recorded));
        }
        return Optional.empty();
    }

    public KeyTimes current() {
        return times;
    }

    /**
     * Marks a key as being copied from a peer. Its next write records the peer's change time instead of the current
     * time, so a copy never counts as a later change. Call this on the thread that writes the key/value settings, and
     * call {@link #endCopy} afterwards.
     *
     * @param expected the key's local change time when the caller decided to copy it
     * @return false if an operator has changed the key since
     */
    public boolean beginCopy(QualifiedKey key, ChangeTime expected, ChangeTime atPeer) {
        ChangeTime current = times.timeOf(key);
        if (current.isExact() && !current.equals(expected)) {
            return false;
        }
        copies.put(key, atPeer);
        return true;
    }

    public void endCopy(QualifiedKey key) {
        copies.remove(key);
    }

    @Override
    public synchronized void changed(Map<String, Map<String, String>> before, Map<String, Map<String, String>> after) {
        unsaved = settings.contains(after) ? null : after;
    }

    @Override
    public synchronized void written(Map<String, Set<String>> keys) {
        Map<QualifiedKey, Long> recorded = new HashMap<>(times.recorded());
        keys.forEach((namespace, names) -> names.forEach(name -> record(new QualifiedKey(namespace, name), recorded)));
        times = withoutOldest(times.unknownUntil(), recorded);
        save();
    }

    private void record(QualifiedKey key, Map<QualifiedKey, Long> recorded) {
        ChangeTime atPeer = copies.remove(key);
        if (atPeer == null) {
            // Give each change a later time than the previous one, even if both happen in the same millisecond.
            recorded.put(
                    key, Math.max(clocks.steady().millis(), times.timeOf(key).latestMillis() + 1));
        } else if (atPeer.isExact()) {
            recorded.put(key, atPeer.latestMillis());
        }
    }

    private static KeyTimes withoutOldest(long previousUnknownUntil, Map<QualifiedKey, Long> recorded) {
        long unknownUntil = previousUnknownUntil;
        long bytes = 0;
        for (QualifiedKey key : recorded.keySet().stream()
                .sorted(Comparator.comparing(recorded::get, Comparator.reverseOrder()))
                .toList()) {
            bytes += ENTRY_BYTES + 2L * (key.namespace().length() + key.name().length());
            if (bytes > BYTES_MAX) {
                unknownUntil = Math.max(unknownUntil, Objects.requireNonNull(recorded.remove(key)));
            }
        }
        return new KeyTimes(unknownUntil, recorded);
    }

    /** Rewrites the file if the system clock has been set. The next start would otherwise calculate wrong ages. */
    public synchronized void followSystemClock() {
        long shiftMillis = clocks.wall().millis() - clocks.steady().millis();
        if (Math.abs(shiftMillis - clockShiftMillis) > KeyTimes.CLOCK_TOLERANCE_MILLIS) {
            clockShiftMillis = shiftMillis;
            if (!times.recorded().isEmpty()) {
                save();
            }
        }
    }

    private long toWallTime(long time) {
        return time <= KeyTimes.LONG_AGO ? time : time + clockShiftMillis;
    }

    private synchronized void save() {
        if (unsaved != null && !settings.contains(unsaved)) {
            return; // otherwise, a restart would combine the previous value on disk with the new change time
        }
        Content content = new Content(
                VERSION, settings.checksum(), toWallTime(times.unknownUntil()), times.toTree(this::toWallTime));
        try {
            settings.writeSibling(".times", RecordJson.encode(content));
        } catch (IOException e) {
            log.warn("cannot save the times of the key/value settings reason={}", e.getMessage());
        }
    }
}
