package io.namesrv.server.cluster.compare;

import io.namesrv.remoting.protocol.UntrustedText;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Identifies a difference, regardless of which topics it affects. Differences with equal keys have the same cause, and
 * are reported as one {@link Difference}. Control characters in all texts are escaped.
 *
 * @param subject the data that differs, for example {@code address of broker-a/0}
 * @param valuesByServer a description of the value at each server, by server address; servers that did not respond are
 *     missing
 */
record DifferenceKey(DifferenceKind kind, String subject, Map<String, String> valuesByServer) {
    static final String MISSING = "missing";
    static final String PRESENT = "there";

    private static final int MAX_SUBJECT_LENGTH = 512;

    DifferenceKey {
        subject = UntrustedText.sanitize(subject, MAX_SUBJECT_LENGTH);
        Map<String, String> sanitized = new LinkedHashMap<>();
        valuesByServer.forEach((server, text) -> sanitized.put(server, UntrustedText.sanitizeForLog(text)));
        valuesByServer = Collections.unmodifiableMap(sanitized);
    }

    /** Returns a difference if the servers have different values, or else an empty value. */
    static Optional<DifferenceKey> ifDifferent(
            DifferenceKind kind, String subject, Map<String, String> valuesByServer) {
        return Set.copyOf(valuesByServer.values()).size() > 1
                ? Optional.of(new DifferenceKey(kind, subject, valuesByServer))
                : Optional.empty();
    }

    /** Creates a difference for an entry that is missing at some servers. */
    static DifferenceKey missing(
            DifferenceKind kind, String subject, Collection<String> servers, Collection<String> missingAt) {
        Map<String, String> valuesByServer = new LinkedHashMap<>();
        servers.forEach(server -> valuesByServer.put(server, missingAt.contains(server) ? MISSING : PRESENT));
        return new DifferenceKey(kind, subject, valuesByServer);
    }
}
