package io.namesrv.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Loads all settings at startup.
 *
 * <p>A setting can have several sources. They have the following priority, highest first: system property {@code
 * namesrv.<key>}, environment variable {@code NAMESRV_CONF_<KEY>}, saved run-time changes, properties file, default.
 *
 * <p>Run-time changes are saved in the file {@code configStorePath}, which can be the properties file itself. If {@code
 * configStorePath} is another file, only the settings that can change at run time are read from it.
 */
public final class ConfigLoader {
    private static final String DEFAULT_FILE = "conf/namesrv.properties";

    /** The minimum of {@code defaultThreadPoolNums} if its value is derived from {@code serverWorkerThreads}. */
    private static final int MIN_DERIVED_THREADS = 16;

    private final Map<String, String> systemProperties;
    private final Map<String, String> environment;
    private final PathVariables pathVariables;
    private final boolean readOnly;

    /**
     * Creates a loader that reads the given system properties and environment variables. The system properties must
     * contain {@code user.home}.
     */
    public ConfigLoader(Map<String, String> systemProperties, Map<String, String> environment) {
        this(systemProperties, environment, false);
    }

    private ConfigLoader(Map<String, String> systemProperties, Map<String, String> environment, boolean readOnly) {
        this.systemProperties = Map.copyOf(systemProperties);
        this.environment = Map.copyOf(environment);
        this.pathVariables = new PathVariables(systemProperties, environment);
        this.readOnly = readOnly;
    }

    /** Returns a loader that changes no files. At a start, the loader renames a damaged file with saved changes. */
    public ConfigLoader readOnly() {
        return new ConfigLoader(systemProperties, environment, true);
    }

    /** Creates a loader for the system properties and the environment of this process. */
    public static ConfigLoader ofProcess() {
        return new ConfigLoader(systemProperties(), System.getenv());
    }

    /** Returns a copy of the system properties of this process. */
    public static Map<String, String> systemProperties() {
        Properties properties = System.getProperties();
        Map<String, String> copy = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> copy.put(name, properties.getProperty(name, "")));
        return copy;
    }

    /**
     * Loads the settings. The properties file is {@code conf/namesrv.properties} in {@code rocketmqHome}; it can be
     * missing.
     *
     * @throws MissingHomeException if {@code rocketmqHome} is not set
     * @throws ConfigException if a file cannot be read or values are invalid; the message has a line for each of them
     */
    public LoadedConfig load() throws ConfigException {
        return load(Optional.empty());
    }

    /** Like {@link #load()}, but with the properties file of the option {@code -c}. The file must exist. */
    public LoadedConfig load(Path file) throws ConfigException {
        return load(Optional.of(file));
    }

    /** Like {@link #load()}, but with the properties file of the option {@code -c}, if there is one. */
    LoadedConfig load(Optional<Path> commandLineFile) throws ConfigException {
        ConfigProblems problems = new ConfigProblems();
        LoadedConfig loaded = load(commandLineFile, problems);
        String errors = String.join("\n", problems.errors());
        if (problems.errors().contains(MissingHomeException.REASON)) {
            throw new MissingHomeException(errors);
        }
        if (!errors.isEmpty()) {
            throw new ConfigException(errors);
        }
        return loaded;
    }

    /**
     * Loads the settings with defaults instead of invalid values.
     *
     * @param problems collects the invalid values
     * @throws ConfigException if a file cannot be read
     */
    LoadedConfig load(Optional<Path> commandLineFile, ConfigProblems problems) throws ConfigException {
        ConfigLayer process = ConfigLayer.merge(
                ConfigLayer.ofSystemProperties(systemProperties), ConfigLayer.ofEnvironment(environment));
        ConfigLayer defaults = ConfigLayer.defaults(systemProperties, environment);
        Optional<Path> file = commandLineFile.isPresent()
                ? commandLineFile
                : defaultFile(ConfigLayer.merge(process, defaults), problems);
        PropertiesFile.Content content =
                file.isPresent() ? new PropertiesFile(file.get()).readStrictly() : PropertiesFile.Content.EMPTY;
        ConfigSource source = file.map(ConfigSource::file).orElse(ConfigSource.DEFAULT);
        ConfigLayer fileLayer = ConfigLayer.ofFile(content.entries(), source);
        ConfigLayer commandLine = commandLineFile
                .map(path -> ConfigLayer.of(
                        ConfigKeys.CONFIG_STORE_PATH,
                        path.toString(),
                        new ConfigSource(ConfigSource.Kind.COMMAND_LINE, "-c")))
                .orElse(ConfigLayer.EMPTY);
        ConfigLayer configured = ConfigLayer.merge(process, commandLine, fileLayer, defaults);
        pathVariables.setRocketmqHome(
                setting(ConfigKeys.ROCKETMQ_HOME, configured, problems).text());
        ConfigLayer saved = savedChanges(configured, file, problems);
        ConfigLayer effective =
                ConfigLayer.merge(process, saved, derivedValues(process, fileLayer, problems), configured);

        new EntryChecker(source, problems).check(content.entries());
        ConfigWarnings.reportOverridden(process, ConfigLayer.merge(saved, fileLayer), problems);
        ConfigWarnings.reportUnknown(systemProperties, environment, problems);
        NamesrvConfig config = new NamesrvConfig(parse(effective, problems), unknownValues(content.values()));
        checkCombinations(config, problems);
        ConfigWarnings.report(config, problems);
        return new LoadedConfig(config, file, problems.warnings());
    }

    private Optional<Path> defaultFile(ConfigLayer layer, ConfigProblems problems) throws ConfigException {
        String home = setting(ConfigKeys.ROCKETMQ_HOME, layer, problems).text();
        if (home.isBlank()) {
            return Optional.empty();
        }
        return Optional.of(Path.of(home, DEFAULT_FILE)).filter(Files::exists);
    }

    /** Returns the saved run-time changes, or an empty layer if they are saved in the properties file itself. */
    private ConfigLayer savedChanges(ConfigLayer configured, Optional<Path> file, ConfigProblems problems)
            throws ConfigException {
        Path savedFile = value(ConfigKeys.CONFIG_STORE_PATH, configured, problems);
        if (file.isPresent() && isSame(savedFile, file.get())) {
            return ConfigLayer.EMPTY;
        }
        Set<String> updatableKeys = new TreeSet<>();
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            if (key.updatable()) {
                updatableKeys.add(key.name());
            }
        }
        updatableKeys.removeAll(DynamicConfig.blackList(value(ConfigKeys.CONFIG_BLACK_LIST, configured, problems)));
        PropertiesFile.Content saved = new PropertiesFile(savedFile).readSaved(!readOnly, problems::warning);
        for (PropertiesEditor.Entry entry : saved.entries()) {
            ConfigKeys.find(entry.key())
                    .filter(key -> !key.updatable()
                            && UnknownKeys.isRestriction(key.name())
                            && !entry.value().equals(key.defaultText()))
                    .ifPresent(key ->
                            problems.warning(key.name() + ": has no effect in " + savedFile + ":" + entry.lineNumber()
                                    + ", which contains only run-time changes; move it to the file for -c"));
        }
        return ConfigLayer.ofFile(saved.entries(), ConfigSource.saved(savedFile))
                .retainKeys(updatableKeys);
    }

    private static boolean isSame(Path first, Path second) {
        try {
            return first.toAbsolutePath()
                            .normalize()
                            .equals(second.toAbsolutePath().normalize())
                    || Files.isSameFile(first, second);
        } catch (IOException ignored) {
            return false;
        }
    }

    /**
     * Derives {@code defaultThreadPoolNums} from {@code serverWorkerThreads}. Configuration files of RocketMQ 4.9 set
     * the number of request threads with {@code serverWorkerThreads}.
     */
    private ConfigLayer derivedValues(ConfigLayer process, ConfigLayer fileLayer, ConfigProblems problems)
            throws ConfigException {
        if (fileLayer.find(ConfigKeys.SERVER_WORKER_THREADS).isEmpty()
                || ConfigLayer.merge(process, fileLayer)
                        .find(ConfigKeys.DEFAULT_THREAD_POOL_NUMS)
                        .isPresent()) {
            return ConfigLayer.EMPTY;
        }
        int threads = value(ConfigKeys.SERVER_WORKER_THREADS, fileLayer, problems);
        return ConfigLayer.of(
                ConfigKeys.DEFAULT_THREAD_POOL_NUMS,
                Integer.toString(Math.max(MIN_DERIVED_THREADS, threads)),
                new ConfigSource(ConfigSource.Kind.DERIVED, ConfigKeys.SERVER_WORKER_THREADS.name()));
    }

    private Map<String, ConfigValue<?>> parse(ConfigLayer layer, ConfigProblems problems) throws ConfigException {
        SortedMap<String, ConfigValue<?>> settings = new TreeMap<>();
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            settings.put(key.name(), setting(key, layer, problems));
        }
        return settings;
    }

    private <T> T value(ConfigKey<T> key, ConfigLayer layer, ConfigProblems problems) throws ConfigException {
        return setting(key, layer, problems).value();
    }

    /** Returns the value of a setting. Reports an invalid value, and returns the default instead. */
    private <T> ConfigValue<T> setting(ConfigKey<T> key, ConfigLayer layer, ConfigProblems problems)
            throws ConfigException {
        ConfigLayer.RawValue rawValue =
                layer.find(key).orElseThrow(() -> new IllegalStateException("setting has no default: " + key.name()));
        if (rawValue.source().kind() == ConfigSource.Kind.COMMAND_LINE) {
            return new ConfigValue<>(key, rawValue.text(), rawValue.source());
        }
        try {
            String text = key.normalize(rawValue.text(), path -> resolvePath(key, rawValue, path, problems));
            return new ConfigValue<>(key, text, rawValue.source());
        } catch (ConfigException e) {
            problems.error(e.getMessage() + ", from " + rawValue.source().location());
            return new ConfigValue<>(
                    key, key.normalize(key.defaultText(), pathVariables::resolve), ConfigSource.DEFAULT);
        }
    }

    /**
     * Resolves the variables in a path. Earlier versions used the text of the setting as it was, for example with a
     * blank at the end, and can have stored data there. If only that file exists, it stays in use.
     */
    private String resolvePath(ConfigKey<?> key, ConfigLayer.RawValue rawValue, String path, ConfigProblems problems)
            throws ConfigException {
        String resolved = pathVariables.resolve(path);
        String unresolved = rawValue.text().replace("${user.home}", systemProperties.getOrDefault("user.home", ""));
        if (unresolved.equals(resolved) || !exists(unresolved)) {
            return resolved;
        }
        boolean both = exists(resolved);
        problems.warning(key.name() + ": there is a file with the unusual name \"" + unresolved + "\"; "
                + (both ? "it is not used, delete it or merge it into " : "it is used, rename it to ") + resolved
                + ", from " + rawValue.source().location());
        return both ? resolved : unresolved;
    }

    private static boolean exists(String path) {
        try {
            return Files.exists(Path.of(path));
        } catch (InvalidPathException ignored) {
            return false;
        }
    }

    private static Map<String, String> unknownValues(Map<String, String> values) {
        Map<String, String> unknown = new TreeMap<>(values);
        ConfigKeys.ALL.forEach(key -> unknown.remove(key.name()));
        return unknown;
    }

    private static void checkCombinations(NamesrvConfig config, ConfigProblems problems) {
        if (config.text(ConfigKeys.ROCKETMQ_HOME).isBlank()) {
            problems.error(MissingHomeException.REASON);
        }
        int high = config.get(ConfigKeys.WRITE_BUFFER_HIGH_WATER_MARK);
        int low = config.get(ConfigKeys.WRITE_BUFFER_LOW_WATER_MARK);
        if (high > 0 && low > high) {
            problems.error(ConfigKeys.WRITE_BUFFER_LOW_WATER_MARK.name() + ": " + low + " (expected: at most "
                    + ConfigKeys.WRITE_BUFFER_HIGH_WATER_MARK.name() + ", which is " + high + "), from "
                    + config.source(ConfigKeys.WRITE_BUFFER_LOW_WATER_MARK).location());
        }
    }
}
