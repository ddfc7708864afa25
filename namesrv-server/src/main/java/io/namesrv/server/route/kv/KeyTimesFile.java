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
 * Persists the {@link KeyTimes} in {@code kvConfig.json.times} before a change is confirmed, so that a peer with an
 * older value cannot revert the change after a restart. Thread-safe.
 *
 * <pre>{@code {"version":1,"checksum":"crc32c:…","unknownUntil":0,"keys":{"WRITE_PERM_WIPED":{"broker-a":1798372109000}}}}</pre>
 *
 * <p>The times are valid only for the settings with this checksum. After an edit, a crash between the two writes or an
 * upgrade, any key can have changed up to the modification time of the settings file. After a fallback to the previous
 * version of that file, the values are outdated, and every recorded change of a peer wins.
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

    /** The settings in memory if they could not be saved. Guarded by {@code this}. */
    private @Nullable Map<String, Map<String, String>> unsaved;

    /** Reads the times of settings that have been loaded. */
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
            save(); // the next start could not detect the fallback, and a time in the future would have become valid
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
     * Makes the next write of a key record the time at a peer, so that a copy never counts as a later change. Must be
     * called on the thread that writes the settings, and must be followed by {@link #endCopy}.
     *
     * @param expected the time of the key when the caller decided to copy it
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
            return; // after a restart, the previous value of an unsaved drain would have the time of the new one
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
