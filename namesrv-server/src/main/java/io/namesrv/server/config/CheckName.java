package io.namesrv.server.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The names of the standing checks. Settings, metrics and the HTTP API contain them, so they must not change. */
public enum CheckName {
    TOPIC_ON_ONE_BROKER,
    BROKER_WITHOUT_TOPICS,
    UNEVEN_QUEUES,
    ORDER_CONF_BROKEN,
    GROUP_WITHOUT_MASTER,
    WRITE_PERM_WITHHELD,
    PEER_BROKERS_DIFFER,
    PEER_SETTINGS_DIFFER,
    CERTIFICATE_EXPIRING,
    LIMIT_NEARLY_REACHED;

    /** The type of a list with entries of the form {@code CHECK} or {@code CHECK:OBJECT}. */
    static final ValueType<List<String>> SILENCES = ValueType.knownNames(
            "CHECK or CHECK:OBJECT, with a check that mqnamesrv doctor lists",
            entry -> Optional.of(entry).filter(CheckName::isSilence));

    /** Returns the name in lower case, as operators see it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static boolean isSilence(String entry) {
        return Stream.of(values()).anyMatch(check -> entry.matches(check.label() + "(:.{1,1024})?"));
    }
}
