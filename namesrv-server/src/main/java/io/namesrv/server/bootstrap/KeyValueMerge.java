package io.namesrv.server.bootstrap;

import static io.namesrv.core.kv.KVConfigManager.NAMESPACE_WRITE_PERM_WIPED;

import io.namesrv.core.kv.KVConfigManager;
import io.namesrv.core.kv.KVUpdateResult;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.operation.StickyWritePerms;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the key/value settings of a peer to those of this server. The peer's values win. A key that only this server
 * has stays, unless it marks a sticky drain that was undone at the peer.
 */
final class KeyValueMerge {
    private static final Logger log = LoggerFactory.getLogger(KeyValueMerge.class);

    private final LogRateLimiter replacements = new LogRateLimiter(100, Duration.ofMinutes(1));
    private final KVConfigManager kvConfig;
    private final List<CompletionStage<KVUpdateResult>> writes = new ArrayList<>();

    KeyValueMerge(KVConfigManager kvConfig) {
        this.kvConfig = kvConfig;
    }

    /** Ends the sticky drains that the peer does not have, except those from before the peer's history. */
    void endUndoneDrains(Map<String, Map<String, String>> peerValues, PeerState peer, Instant now) {
        Map<String, String> drained = peerValues.getOrDefault(NAMESPACE_WRITE_PERM_WIPED, Map.of());
        Instant historyStart = now.minusMillis(peer.historyMillis());
        kvConfig.getKVListByNamespace(NAMESPACE_WRITE_PERM_WIPED)
                .orElse(Map.of())
                .forEach((brokerName, mark) -> {
                    if (!drained.containsKey(brokerName) && !StickyWritePerms.isOlderThan(mark, historyStart)) {
                        log.warn(
                                "sticky drain ended, the bootstrap peer does not have it broker={}",
                                UntrustedText.sanitizeForLog(brokerName));
                        writes.add(kvConfig.deleteKVConfig(NAMESPACE_WRITE_PERM_WIPED, brokerName));
                    }
                });
    }

    void putAll(Map<String, Map<String, String>> peerValues) {
        peerValues.forEach((namespace, values) -> values.forEach((key, value) -> put(namespace, key, value)));
    }

    private void put(String namespace, String key, String value) {
        Optional<String> previous = kvConfig.getKVConfig(namespace, key);
        if (previous.isPresent()) {
            // Each server writes its own mark for the same drain.
            if (previous.get().equals(value) || namespace.equals(NAMESPACE_WRITE_PERM_WIPED)) {
                return;
            }
            replacements.warn(
                    log,
                    "key/value setting replaced by that of the bootstrap peer namespace={} key={} previous={}",
                    UntrustedText.sanitizeForLog(namespace),
                    UntrustedText.sanitizeForLog(key),
                    UntrustedText.sanitizeForLog(previous.get()));
        }
        writes.add(kvConfig.putKVConfig(namespace, key, value));
    }

    /** Waits for the disk, and returns the number of changed keys. */
    long await() {
        long stored = writes.stream()
                .map(write -> write.handle((result, failure) ->
                                result != null && result.exceededLimit().isEmpty())
                        .toCompletableFuture())
                .filter(CompletableFuture::join)
                .count();
        if (stored < writes.size()) {
            log.error(
                    "key/value settings of the bootstrap peer exceed a limit or cannot be written missing={}",
                    writes.size() - stored);
        }
        return stored;
    }
}
