package io.namesrv.server.config;

import io.namesrv.remoting.UserText;
import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.server.config.ConfigSource.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines whether an unknown key belongs to another program or is a mistake, and suggests the right key. */
final class UnknownKeys {
    /** Settings of Apache's clients and controller that {@link #isForeignKey} cannot recognize by their prefix. */
    private static final Set<String> FOREIGN_KEYS = Set.of(
            "clientWorkerThreads",
            "clientCallbackExecutorThreads",
            "clientOnewaySemaphoreValue",
            "clientAsyncSemaphoreValue",
            "clientChannelMaxIdleTimeSeconds",
            "clientSocketSndBufSize",
            "clientSocketRcvBufSize",
            "clientPooledByteBufAllocatorEnable",
            "clientCloseSocketIfTimeout",
            "connectTimeoutMillis",
            "channelNotActiveInterval",
            "useTLS",
            "socksProxyConfig",
            "disableCallbackExecutor",
            "disableNettyWorkerGroup",
            "maxReconnectIntervalTimeSeconds",
            "enableReconnectForGoAway",
            "enableTransparentRetry",
            "mappedFileSize",
            "electMasterMaxRetryCount",
            "enableElectUncleanMaster",
            "isProcessReadEvent",
            "notifyBrokerRoleChanged",
            "scanInactiveMasterInterval");

    /** Names that other programs use for the same setting, in lower case. */
    private static final Map<String, String> SYNONYMS = Map.ofEntries(
            Map.entry("port", "listenPort"),
            Map.entry("serverport", "listenPort"),
            Map.entry("ip", "bindAddress"),
            Map.entry("host", "bindAddress"),
            Map.entry("address", "bindAddress"),
            Map.entry("listenip", "bindAddress"),
            Map.entry("listenhost", "bindAddress"),
            Map.entry("listenaddress", "bindAddress"),
            Map.entry("bindip", "bindAddress"),
            Map.entry("bindhost", "bindAddress"),
            Map.entry("serverip", "bindAddress"),
            Map.entry("home", "rocketmqHome"),
            Map.entry("homedir", "rocketmqHome"),
            Map.entry("httpport", "adminPort"),
            Map.entry("consoleport", "adminPort"),
            Map.entry("prometheusport", "metricsPort"),
            Map.entry("token", "adminToken"),
            Map.entry("blacklist", "configBlackList"),
            Map.entry("whitelist", "adminAllowCidrs"),
            Map.entry("allowcidrs", "adminAllowCidrs"));

    /**
     * Matches the prefixes that users copy from scripts, environment variables and system properties, such as
     * {@code export} or {@code -D}.
     */
    private static final Pattern PREFIX = Pattern.compile(
            "^(?:(?:export|set)\\s+)?(?:-D)?(?:rocketmq[._])?(?:(?:namesrv|nameserver)(?:[._]?conf(?:ig)?(?=[._]))?[._]?)?",
            Pattern.CASE_INSENSITIVE);

    /** Matches the separator between a key and its value, including the full-width forms of Chinese keyboards. */
    private static final Pattern SEPARATOR = Pattern.compile("\\s*([=:\uFF1D\uFF1A])\\s*");

    /** Short words match only at the start of a word, so that {@code compressLevel} does not count as SSL. */
    private static final Pattern RESTRICTION = Pattern.compile("(?:(?<![A-Za-z])|(?=[A-Z]))"
            + "(?i:acl|allow|deny|token|black|white|tls|ssl|auth|cidr|identity|proxyprotocol|access(?!key|message))"
            + "|(?i:(?:allow|deny|black|block|white)_?list|cidr)");

    private static final Set<String> OFF = Set.of("", "false", "off", "no", "none", "disabled", "permissive", "0");

    /** The start script sets this property, so that scripts written for Apache's NameServer find the process. */
    static final String COMPATIBILITY_PROPERTY = "namesrv.compat";

    private static final List<String> NAMES =
            ConfigKeys.ALL.stream().map(ConfigKey::name).toList();

    private UnknownKeys() {}

    /**
     * Returns whether the key probably belongs to another program that uses the same file: a client, the controller or
     * JRaft.
     */
    static boolean isForeignKey(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return FOREIGN_KEYS.contains(name)
                || lower.startsWith("controller")
                || lower.startsWith("jraft")
                || (lower.startsWith("client") && suggest(name).isEmpty() && !isRestriction(name));
    }

    /** Reports an unknown key of a file. The startup fails if the key looks like a restriction of access. */
    static void report(PropertiesEditor.Entry entry, ConfigSource source, ConfigProblems problems) {
        String text = textOf(entry);
        Matcher separator = SEPARATOR.matcher(text);
        boolean hasSeparator = separator.find();
        String name = hasSeparator ? text.substring(0, separator.start()) : text;
        String value = hasSeparator ? text.substring(separator.end()) : entry.value();
        String hint = name.startsWith("tls.")
                ? " (TLS settings are system properties: JAVA_OPT_EXT=-D" + name + "=VALUE)"
                : suggest(name)
                        .map(known -> " (did you mean " + known
                                + (name.equals(known) ? " with the ASCII character = after it" : "") + "?)")
                        .orElse("");
        report(
                name,
                value,
                "unknown setting " + UntrustedText.sanitizeForLog(name) + UntrustedText.sanitizeForLog(hint) + ", from "
                        + source.atLine(entry.lineNumber()).location(),
                problems);
    }

    private static String textOf(PropertiesEditor.Entry entry) {
        return entry.key().matches("export|set") ? entry.key() + " " + entry.value() : entry.key();
    }

    /** Reports environment variables and system properties that begin like settings but are unknown. */
    static void reportVariables(
            Map<String, String> systemProperties, Map<String, String> environment, ConfigProblems problems) {
        reportVariables(environment, Kind.ENVIRONMENT, ConfigSource.ENVIRONMENT_PREFIX, problems);
        reportVariables(systemProperties, Kind.SYSTEM_PROPERTY, ConfigSource.PROPERTY_PREFIX, problems);
    }

    private static void reportVariables(Map<String, String> values, Kind kind, String prefix, ConfigProblems problems) {
        Function<ConfigKey<?>, String> variable =
                key -> kind == Kind.ENVIRONMENT ? key.environmentName() : prefix + key.name();
        SortedMap<String, String> unknown = new TreeMap<>(values);
        unknown.keySet().removeIf(name -> !name.regionMatches(true, 0, prefix, 0, prefix.length()));
        unknown.remove(COMPATIBILITY_PROPERTY);
        ConfigKeys.ALL.forEach(key -> unknown.remove(variable.apply(key)));
        unknown.forEach((name, value) -> {
            String source = UntrustedText.sanitizeForLog(new ConfigSource(kind, name).toString());
            String hint = suggest(name)
                    .flatMap(ConfigKeys::find)
                    .map(key -> " (did you mean " + variable.apply(key) + "?)")
                    .orElse("");
            report(name, value, "unknown setting, from " + source + hint, problems);
        });
    }

    private static void report(String name, String value, String message, ConfigProblems problems) {
        String meant = suggest(name).orElse(name);
        if (isRestriction(meant) && !isHarmless(meant, UserText.strip(value))) {
            problems.error(message + "; correct or remove it, because access would not be restricted as intended");
        } else {
            problems.warning(message);
        }
    }

    /** Returns whether the name looks like a setting that restricts access. */
    static boolean isRestriction(String name) {
        return RESTRICTION.matcher(name).find();
    }

    /**
     * Returns whether the value turns the restriction off. The TLS test mode trusts all callers, so for this setting the
     * result is true if the value turns the mode on.
     */
    private static boolean isHarmless(String name, String value) {
        return OFF.contains(value.toLowerCase(Locale.ROOT)) != name.equals(TlsKeys.TEST_MODE.name());
    }

    /** Returns the known key that the line of a file resembles. A TLS setting stands for itself. */
    static Optional<String> suggest(PropertiesEditor.Entry entry) {
        String name = SEPARATOR.split(textOf(entry), 2)[0];
        return TlsKeys.find(name).isPresent() ? Optional.of(name) : suggest(name);
    }

    /** Returns the known key that a user probably meant. */
    static Optional<String> suggest(String name) {
        String word = PREFIX.matcher(name).replaceFirst("").replaceAll("[^A-Za-z0-9]", "");
        String synonym = SYNONYMS.get(word.toLowerCase(Locale.ROOT));
        return synonym != null ? Optional.of(synonym) : SpellingSuggestion.among(NAMES, word);
    }

    /** Returns whether the word differs from a known key only in a few letters. */
    static boolean isMisspelt(String word) {
        return SpellingSuggestion.among(NAMES, word).isPresent();
    }
}
