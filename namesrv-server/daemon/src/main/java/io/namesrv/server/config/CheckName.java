package io.namesrv.server.config;

import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.json.Labeled;
import io.namesrv.server.json.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of the standing checks, most severe first. Settings, metrics and the HTTP API contain them, so they must not
 * change.
 */
public enum CheckName implements Labeled {
    TOPIC_UNAVAILABLE,
    TOPIC_MISSING,
    TOPICS_SKIPPED,
    SERVER_WITHOUT_BROKERS,
    LOCKED_OUT,
    BROKER_REJECTED,
    BROKER_CUT_OFF,
    BROKER_SILENT,
    BROKER_LATE,
    BROKER_LOST,
    BROKER_BORROWED,
    GROUP_WITHOUT_MASTER,
    MASTER_CRASHING,
    MASTER_LACKS_TOPICS,
    ORDER_CONF_BROKEN,
    PEER_UNREACHABLE,
    PEER_BROKERS_DIFFER,
    PEER_TOPICS_DIFFER,
    PEER_DRAINS_DIFFER,
    PEER_KEYS_DIFFER,
    RELOAD_FAILED,
    SERVER_DEGRADED,
    BROKER_ADDRESS_UNUSABLE,
    BROKER_IDENTITY_CONTESTED,
    BROKER_NOT_PROBED,
    MEMBER_WITHOUT_ROLE,
    WRITE_QUEUES_EXCEED_READ,
    MESSAGE_TYPES_DIFFER,
    TOPIC_ON_ONE_BROKER,
    BROKER_WITHOUT_TOPICS,
    UNEVEN_QUEUES,
    WRITE_PERM_WITHHELD,
    PEER_SETTINGS_DIFFER,
    CERTIFICATE_EXPIRING,
    LIMIT_NEARLY_REACHED,
    VIEW_RULE_UNUSED,
    GROUP_DRAINED;

    /** The type of a list with entries of the form {@code CHECK} or {@code CHECK:OBJECT}. */
    static final ValueType<List<String>> SILENCES = new ValueType<>(
            "string",
            Phrase.of("CHECK or CHECK:OBJECT, with a check that mqnamesrv doctor lists"),
            text -> Optional.of(normalizeSilences(text)),
            UserText::split);

    private static final int OBJECT_MAX = 1024;

    private static String normalizeSilences(String text) {
        // An object can contain blanks, so a blank separates entries only before the name of a check.
        String entries = text.replaceAll("\\h*+[:\uFF1A]\\h*+", ":")
                .replaceAll("(?i)\\h(?=(?:" + String.join("|", labels()) + ")\\b)", ",");
        return UserText.split(entries).stream().map(CheckName::normalizeSilence).collect(Collectors.joining(","));
    }

    private static String normalizeSilence(String entry) {
        String[] parts = entry.split(":", 2);
        String check = UserText.ascii(parts[0]).toLowerCase(Locale.ROOT).replace('-', '_');
        if (!labels().contains(check)) {
            throw new IllegalArgumentException("unknown check " + UntrustedText.sanitizeForLog(parts[0])
                    + SpellingSuggestion.among(labels(), check)
                            .map(known -> " (did you mean " + known + "?)")
                            .orElse(" (expected: CHECK or CHECK:OBJECT, with one of " + String.join(", ", labels())
                                    + ")"));
        }
        if (parts.length == 1) {
            return check;
        }
        String object = UserText.strip(parts[1]);
        if (object.isEmpty() || object.length() > OBJECT_MAX) {
            throw new IllegalArgumentException(
                    "the object after " + check + ": must have 1.." + OBJECT_MAX + " characters");
        }
        return check + ":" + object;
    }

    private static List<String> labels() {
        return Stream.of(values()).map(CheckName::label).toList();
    }
}
