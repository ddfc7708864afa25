package io.namesrv.server.config;

import io.namesrv.remoting.protocol.UntrustedText;
import io.namesrv.remoting.tls.CipherSuites;
import io.namesrv.remoting.tls.TlsMode;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.remoting.tls.TlsOptions.ClientAuth;
import io.namesrv.remoting.tls.TlsOptions.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the TLS settings ({@link TlsKeys}) from the same sources as Apache's programs: the system properties {@code
 * tls.*} and the file in {@code tls.config.file}. The file overrides the system properties, except for {@code
 * tls.server.mode} and {@code tls.enable}.
 *
 * <p>The configuration file of the name server cannot contain these settings. They cannot change at run time, but the
 * server reloads the certificate and key files when the content of these files changes.
 */
public final class TlsOptionsLoader {
    private static final Logger log = LoggerFactory.getLogger(TlsOptionsLoader.class);

    /** Matches for example {@code tsl.} and {@code TLS_}, but not the beginning of {@code app.config.file}. */
    private static final Pattern MISSPELT_PREFIX = Pattern.compile("t[ls]{1,3}[._-]", Pattern.CASE_INSENSITIVE);

    private final RawSettings values;
    private final ConfigProblems problems = new ConfigProblems();

    private final Predicate<String> isSkipped;

    private TlsOptionsLoader(PathVariables pathVariables, Predicate<String> isSkipped) {
        this.isSkipped = isSkipped;
        this.values = new RawSettings(pathVariables, problems);
    }

    /** Loads the TLS options of this process, and logs probable mistakes. */
    public static TlsOptions ofProcess() throws IOException {
        return load(ConfigLoader.systemProperties(), System.getenv(), log::warn);
    }

    /** Loads the TLS options of a command. Skips the server's keys, because a command has only some of its options. */
    public static TlsOptions loadForCommand(Map<String, String> systemProperties, Map<String, String> environment)
            throws IOException {
        return new TlsOptionsLoader(
                        new PathVariables(systemProperties, environment),
                        name -> name.startsWith("tls.server.") || name.startsWith("-Dtls.server."))
                .load(systemProperties, log::warn);
    }

    /**
     * Loads the TLS options.
     *
     * @param warnings called for each probable mistake
     * @throws IOException if the file cannot be read or settings are invalid; the message has a line for each of them
     */
    public static TlsOptions load(
            Map<String, String> systemProperties, Map<String, String> environment, Consumer<String> warnings)
            throws IOException {
        return new TlsOptionsLoader(new PathVariables(systemProperties, environment), name -> false)
                .load(systemProperties, warnings);
    }

    /** Returns the texts of the settings with their sources. They can be incomplete if {@link #load} would fail. */
    static RawSettings rawSettings(Map<String, String> systemProperties, Map<String, String> environment) {
        var loader = new TlsOptionsLoader(new PathVariables(systemProperties, environment), name -> false);
        try {
            loader.read(systemProperties);
        } catch (ConfigException _) {
            // The caller has already loaded the options, and has reported their errors.
        }
        return loader.values;
    }

    private TlsOptions load(Map<String, String> systemProperties, Consumer<String> warnings) throws IOException {
        try {
            TlsOptions options = read(systemProperties);
            problems.warnings().forEach(warnings);
            return options;
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private TlsOptions read(Map<String, String> systemProperties) throws ConfigException {
        Map<String, String> sorted = new TreeMap<>(systemProperties);
        sorted.keySet().removeIf(isSkipped);
        sorted.forEach((name, value) -> add(name, value, new ConfigSource(ConfigSource.Kind.SYSTEM_PROPERTY, name)));
        readFile(values.get(TlsKeys.CONFIG_FILE));
        TlsOptions options = options();
        reportIneffective(options);
        problems.throwErrors();
        reportIgnoredByApache();
        return options;
    }

    private void readFile(Path file) throws ConfigException {
        if (!values.contains(TlsKeys.CONFIG_FILE) && Files.notExists(file)) {
            return;
        }
        List<PropertiesEditor.Entry> entries;
        try {
            entries = PropertiesFile.read(file).entries().stream()
                    .filter(entry -> !isSkipped.test(entry.key()))
                    .toList();
        } catch (ConfigException e) {
            throw new ConfigException(TlsKeys.CONFIG_FILE.name() + ": " + e.getMessage(), e);
        }
        EntryChecker checker = new EntryChecker(ConfigSource.file(file), problems);
        Restrictions.checkLayout(entries, TlsKeys::find, ConfigSource.file(file), problems);
        for (PropertiesEditor.Entry entry : entries) {
            Optional<ConfigKey<?>> key = TlsKeys.find(entry.key());
            key.ifPresent(known -> checker.check(known, entry));
            String value = key.map(known -> Restrictions.valueOf(known, entry)).orElse(entry.value());
            ConfigSource source = ConfigSource.file(file).atLine(entry.lineNumber());
            if (key.filter(TlsKeys.PROPERTIES_ONLY::contains).isPresent()) {
                reportMisplaced(entry.key(), value, source);
            } else if (!add(entry.key(), value, source)) {
                problems.warning("unknown setting " + UntrustedText.sanitizeForLog(entry.key()), source);
            }
        }
    }

    /** Reports a system property in the file. This is an error if the server would wrongly accept plain connections. */
    private void reportMisplaced(String name, String value, ConfigSource source) throws ConfigException {
        String message = name + " has no effect in a file; set the system property, JAVA_OPT_EXT=-D" + name + "="
                + UntrustedText.sanitizeForLog(value);
        boolean enforces = name.equals(TlsKeys.MODE.name())
                && ValueText.clean(value, false).equalsIgnoreCase(TlsMode.ENFORCING.name());
        if (enforces && values.get(TlsKeys.MODE) != TlsMode.ENFORCING) {
            problems.error(message, source);
        } else {
            problems.warning(message, source);
        }
    }

    /** Adds the value of a known key, or reports a misspelt key. Returns false if the key is no TLS setting. */
    private boolean add(String name, String value, ConfigSource source) {
        Optional<ConfigKey<?>> known = TlsKeys.find(name);
        if (known.isPresent()) {
            values.put(known.get(), value, source);
            return true;
        }
        boolean misspelt = name.startsWith("tls.")
                || name.startsWith("-Dtls.")
                || (MISSPELT_PREFIX.matcher(name).lookingAt()
                        && SpellingSuggestion.among(TlsKeys.NAMES, name).isPresent());
        if (!misspelt) {
            return false;
        }
        problems.error(
                "unknown setting " + UntrustedText.sanitizeForLog(name) + SpellingSuggestion.hint(TlsKeys.NAMES, name),
                source);
        return true;
    }

    private TlsOptions options() throws ConfigException {
        return new TlsOptions(
                values.get(TlsKeys.MODE),
                values.get(TlsKeys.TEST_MODE),
                values.get(TlsKeys.CLIENT_AUTH),
                new Identity(
                        values.get(TlsKeys.SERVER_KEY),
                        values.get(TlsKeys.SERVER_PASSWORD),
                        values.get(TlsKeys.SERVER_CERTIFICATE),
                        values.get(TlsKeys.VERIFY_CLIENT),
                        values.get(TlsKeys.SERVER_TRUST)),
                values.get(TlsKeys.ENABLE),
                new Identity(
                        values.get(TlsKeys.CLIENT_KEY),
                        values.get(TlsKeys.CLIENT_PASSWORD),
                        values.get(TlsKeys.CLIENT_CERTIFICATE),
                        values.get(TlsKeys.VERIFY_SERVER),
                        values.get(TlsKeys.CLIENT_TRUST)),
                values.get(TlsKeys.PROTOCOLS),
                permittedCipherSuites());
    }

    /** Omits the suites that the JVM disables, because each release of Java can disable further ones. */
    private List<String> permittedCipherSuites() throws ConfigException {
        List<String> configured = values.get(TlsKeys.CIPHERS);
        if (configured.isEmpty()) {
            return configured;
        }
        List<String> permitted = new ArrayList<>(configured);
        permitted.retainAll(CipherSuites.permitted());
        List<String> disabled = new ArrayList<>(configured);
        disabled.removeAll(permitted);
        String finding =
                "tls.ciphers: this Java disables " + String.join(", ", disabled) + " in jdk.tls.disabledAlgorithms";
        ConfigSource source = values.raw(TlsKeys.CIPHERS).source();
        if (permitted.isEmpty()) {
            problems.error(
                    finding + " (expected: at least one other suite, such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256)",
                    source);
        } else if (!disabled.isEmpty()) {
            problems.warning(finding + "; the server uses only the other suites", source);
        }
        return List.copyOf(permitted);
    }

    /** Apache NameServer removes no blanks, quotes or comments, and reads the mode only in lower case. */
    private void reportIgnoredByApache() throws ConfigException {
        for (ConfigKey<?> key : List.of(
                TlsKeys.MODE, TlsKeys.ENABLE, TlsKeys.CLIENT_AUTH, TlsKeys.VERIFY_CLIENT, TlsKeys.VERIFY_SERVER)) {
            RawSettings.RawValue raw = values.raw(key);
            String value = values.parse(key).text();
            boolean understood =
                    key.equals(TlsKeys.MODE) ? value.equals(raw.text()) : value.equalsIgnoreCase(raw.text());
            if (!understood && !value.equals(key.defaultText())) {
                problems.warning(
                        key.name() + ": namesrv reads \"" + UntrustedText.sanitizeForLog(raw.text()) + "\" as " + value
                                + ", but Apache NameServer ignores it and uses " + key.defaultText()
                                + "; write exactly " + value + " or " + key.defaultText(),
                        raw.source());
            }
        }
    }

    /** Reports restrictions that other settings make ineffective. */
    private void reportIneffective(TlsOptions options) {
        if (options.mode() == TlsMode.DISABLED) {
            return;
        }
        if (options.testMode() && options.mode() == TlsMode.ENFORCING && options.clientAuth() == ClientAuth.REQUIRE) {
            problems.error(
                    "tls.server.need.client.auth: require has no effect in the test mode, which admits all clients; set"
                            + " tls.test.mode.enable=false",
                    values.raw(TlsKeys.CLIENT_AUTH).source());
        } else if (options.testMode()) {
            List<String> ignored = TlsKeys.IGNORED_IN_TEST_MODE.stream()
                    .filter(values::contains)
                    .map(ConfigKey::name)
                    .toList();
            if (!ignored.isEmpty()) {
                problems.warning("tls.test.mode.enable=true, so the server uses a generated certificate, trusts all"
                        + " peers and ignores " + String.join(", ", ignored) + "; set tls.test.mode.enable=false");
            }
        } else if (options.clientAuth() == ClientAuth.REQUIRE
                && !(options.verifiesClients() && options.mode() == TlsMode.ENFORCING)) {
            problems.warning("tls.server.need.client.auth=require does not exclude unknown clients unless"
                    + " tls.server.mode=enforcing, tls.server.authClient=true, tls.test.mode.enable=false and"
                    + " tls.server.trustCertPath is set");
        } else if (options.clientAuth() == ClientAuth.NONE && options.server().verifiesPeer()) {
            problems.warning("tls.server.authClient=true has no effect unless tls.server.need.client.auth is optional"
                    + " or require");
        }
    }
}
