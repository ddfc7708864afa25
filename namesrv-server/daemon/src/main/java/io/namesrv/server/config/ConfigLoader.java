package io.namesrv.server.config;

import io.namesrv.server.config.ConfigSource.Kind;
import io.namesrv.server.file.FileOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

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

    /** The error for which the process exits with code 254 (-2), as Apache's NameServer does. */
    public static final String HOME_MISSING =
            "rocketmqHome is not set: set ROCKETMQ_HOME or -Drocketmq.home.dir to the installation directory";

    static final String HOME_VARIABLE = "ROCKETMQ_HOME";

    /** The system property in which the start scripts pass their own installation directory. */
    public static final String INSTALLATION_PROPERTY = "io.namesrv.installation";

    private static final String DEFAULT_FILE = "conf/namesrv.properties";

    /** The minimum of {@code defaultThreadPoolNums} if its value is derived from {@code serverWorkerThreads}. */
    private static final int MIN_DERIVED_THREADS = 16;

    private final ConfigProblems problems = new ConfigProblems();
    private final Map<String, String> systemProperties;
    private final Map<String, String> environment;
    private final PathVariables pathVariables;

    // The sources, highest priority first.
    private final RawSettings variables;
    private final RawSettings files;
    private final RawSettings defaults;

    /** The entries of the files whose restrictions of access the server does not read. */
    private final Map<Path, List<PropertiesEditor.Entry>> ignoredFiles = new TreeMap<>();

    /** Creates a loader for these system properties, which must contain {@code user.home}, and this environment. */
    public ConfigLoader(Map<String, String> systemProperties, Map<String, String> environment) {
        this.systemProperties = Map.copyOf(systemProperties);
        this.environment = Map.copyOf(environment);
        this.pathVariables = new PathVariables(systemProperties, environment);
        this.variables = new RawSettings(pathVariables, problems);
        this.files = new RawSettings(pathVariables, problems);
        this.defaults = new RawSettings(pathVariables, problems);
    }

    /** Returns a copy of the system properties of this process. */
    public static Map<String, String> systemProperties() {
        Properties properties = System.getProperties();
        Map<String, String> copy = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> copy.put(name, properties.getProperty(name, "")));
        return copy;
    }

    /**
     * Loads the settings. The properties file is {@code conf/namesrv.properties} in {@code rocketmqHome}, or else in the
     * installation; it can be missing.
     *
     * @throws ConfigException if a file cannot be read or values are invalid; the message has a line for each of them
     */
    public LoadedConfig load() throws ConfigException {
        return load(Optional.empty());
    }

    /** Like {@link #load()}, but with the properties file of the option {@code -c}. The file must exist. */
    public LoadedConfig load(Path file) throws ConfigException {
        return load(Optional.of(file));
    }

    private LoadedConfig load(Optional<Path> commandLineFile) throws ConfigException {
        // A new loader, so that the values and mistakes of one call do not affect the next.
        ConfigLoader loader = new ConfigLoader(systemProperties, environment);
        LoadedConfig loaded = loader.read(commandLineFile, true);
        loader.problems.throwErrors();
        return loaded;
    }

    /**
     * Loads the settings. Invalid values fall back to their defaults and are listed in {@link #problems}. Call this
     * method only once.
     *
     * @param repairs whether a damaged file with saved changes is renamed, as at a start
     * @throws ConfigException if a file cannot be read
     */
    LoadedConfig read(Optional<Path> commandLineFile, boolean repairs) throws ConfigException {
        ConfigKeys.ALL.forEach(this::readVariables);
        Optional<Path> file = commandLineFile.isPresent() ? commandLineFile : findDefault(DEFAULT_FILE);
        PropertiesFile content = file.isPresent() ? PropertiesFile.read(file.get()) : PropertiesFile.EMPTY;
        ConfigSource source = file.map(ConfigSource::file).orElse(ConfigSource.DEFAULT);
        files.putAll(content.entries(), source, key -> true);
        pathVariables.setRocketmqHome(parse(ConfigKeys.ROCKETMQ_HOME).text());
        if (commandLineFile.isPresent() && !namesStore(commandLineFile.get())) {
            files.put(
                    ConfigKeys.CONFIG_STORE_PATH,
                    commandLineFile.get().toString(),
                    new ConfigSource(Kind.COMMAND_LINE, "-c"));
        }

        Path savedFile = parse(ConfigKeys.CONFIG_STORE_PATH).value();
        if (file.isEmpty() || !FileOperations.isSameFile(savedFile, file.get())) {
            readSavedChanges(savedFile, repairs);
        }
        deriveThreads();
        yieldAdminPort();
        findAccessFiles();
        new EntryChecker(source, problems).check(content.entries());
        ConfigChecks.checkOverridden(variables, files, problems);
        UnknownKeys.reportVariables(systemProperties, environment, problems);
        Map<String, ConfigValue<?>> settings = new HashMap<>();
        Map<String, String> unknown = new HashMap<>(content.values());
        for (ConfigKey<?> key : ConfigKeys.ALL) {
            settings.put(key.name(), parse(key));
            unknown.remove(key.name());
        }
        NamesrvConfig config = new NamesrvConfig(settings, unknown);
        ConfigChecks.check(config, problems);
        Restrictions.checkReplaced(content.entries(), source, defaults, variables, config, problems);
        ignoredFiles.forEach((path, entries) -> Restrictions.checkIgnored(path, entries, config, problems));
        return new LoadedConfig(config, file, problems.warnings());
    }

    ConfigProblems problems() {
        return problems;
    }

    private <T> ConfigValue<T> parse(ConfigKey<T> key) throws ConfigException {
        if (variables.contains(key)) {
            return variables.parse(key);
        }
        return files.contains(key) ? files.parse(key) : defaults.parse(key);
    }

    /**
     * Reads the environment variables and system properties of a setting. The system properties of Apache's NameServer,
     * {@code ROCKETMQ_HOME} and the variables {@code NAMESRV_DEFAULT_*} only replace the default.
     */
    private void readVariables(ConfigKey<?> key) {
        String defaultVariable = key.equals(ConfigKeys.ROCKETMQ_HOME) ? HOME_VARIABLE : key.defaultVariable();
        readVariable(defaults, key, Kind.ENVIRONMENT, defaultVariable);
        key.defaultProperty().ifPresent(name -> readVariable(defaults, key, Kind.SYSTEM_PROPERTY, name));
        readVariable(variables, key, Kind.ENVIRONMENT, key.environmentName());
        readVariable(variables, key, Kind.SYSTEM_PROPERTY, ConfigSource.PROPERTY_PREFIX + key.name());
    }

    private void readVariable(RawSettings target, ConfigKey<?> key, Kind kind, String name) {
        Map<String, String> texts = kind == Kind.ENVIRONMENT ? environment : systemProperties;
        target.put(key, texts.get(name), new ConfigSource(kind, name));
    }

    /** Returns the file of this name in {@code rocketmqHome}, which often is Apache's directory, or else in the installation. */
    private Optional<Path> findDefault(String name) throws ConfigException {
        Optional<Path> inHome = existing(parse(ConfigKeys.ROCKETMQ_HOME).text(), name);
        if (inHome.isEmpty()) {
            return installed(name);
        }
        warnIfIgnored(name);
        return inHome;
    }

    private void findAccessFiles() throws ConfigException {
        if (parse(ConfigKeys.ACL_ENABLE).value()
                && parse(ConfigKeys.ACL_FILE).value().isEmpty()) {
            Path usual = parse(ConfigKeys.ROCKETMQ_HOME).value().resolve(NamesrvConfig.ACCOUNTS_FILE);
            findDefault(NamesrvConfig.ACCOUNTS_FILE)
                    .filter(file -> !file.equals(usual))
                    .ifPresent(file -> files.put(ConfigKeys.ACL_FILE, file.toString(), ConfigSource.INSTALLATION));
        }
        warnIfIgnored("conf/tools.yml");
    }

    /** Warns if the installation has a file of this name that is not the one in {@code rocketmqHome}. */
    private void warnIfIgnored(String name) throws ConfigException {
        Path home = parse(ConfigKeys.ROCKETMQ_HOME).value();
        Optional<Path> ignored = installed(name).filter(file -> !FileOperations.isSameFile(file, home.resolve(name)));
        if (ignored.isEmpty()) {
            return;
        }
        if (name.equals(DEFAULT_FILE)) {
            List<PropertiesEditor.Entry> entries =
                    PropertiesFile.read(ignored.get()).entries();
            if (entries.isEmpty()) {
                return;
            }
            ignoredFiles.put(ignored.get(), entries);
        }
        problems.warning(ignored.get() + " is ignored, because rocketmqHome is " + home
                + " (unset ROCKETMQ_HOME, or move the content to " + home.resolve(name) + ")");
    }

    private Optional<Path> installed(String name) {
        return existing(systemProperties.getOrDefault(INSTALLATION_PROPERTY, ""), name);
    }

    private static Optional<Path> existing(String directory, String name) {
        return Optional.of(Path.of(directory, name)).filter(file -> !directory.isBlank() && Files.exists(file));
    }

    /**
     * Returns whether the file of {@code -c} names another file for the run-time changes. Apache's NameServer and
     * {@code mqnamesrv -p} write {@code configStorePath} into every file. Their value is the default of some user, or the original of
     * a copied file. Such a value is ignored with a warning, because the other file would override this one.
     */
    private boolean namesStore(Path file) throws ConfigException {
        ConfigKey<Path> key = ConfigKeys.CONFIG_STORE_PATH;
        if (!files.contains(key) || variables.contains(key)) {
            return false;
        }
        Path store = files.get(key);
        if (FileOperations.isSameFile(store, file)) {
            return false;
        }
        String reason;
        if (store.toString().replace('\\', '/').endsWith("/namesrv/namesrv.properties") && isWritable(file)) {
            reason = "any path that ends with /namesrv/namesrv.properties counts as the default of some user";
        } else if (Files.isDirectory(store)) {
            reason = "it is a directory";
        } else if (PropertiesFile.readSaved(store, false, new ConfigProblems())
                .values()
                .containsKey(key.name())) {
            reason = "it is the settings file of a server";
        } else {
            return true;
        }
        problems.warning(
                key.name() + ": " + store + " is ignored, because " + reason + "; changes are saved in " + file
                        + " (remove the line, or set " + key.environmentName() + ")",
                files.raw(key).source());
        return false;
    }

    /** Root can write to any file, but its owner does not want a change of a file without write permissions. */
    private static boolean isWritable(Path file) {
        try {
            return Files.isWritable(file)
                    && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException | UnsupportedOperationException _) {
            return Files.isWritable(file);
        }
    }

    /** Disables the admin server if another setting uses its default port. Any other port could belong to a neighbour. */
    private void yieldAdminPort() throws ConfigException {
        ConfigValue<Integer> admin = parse(ConfigKeys.ADMIN_PORT);
        for (ConfigKey<Integer> other : List.of(ConfigKeys.LISTEN_PORT, ConfigKeys.METRICS_PORT)) {
            if (admin.source().kind() == Kind.DEFAULT && parse(other).value().equals(admin.value())) {
                files.put(ConfigKeys.ADMIN_PORT, "0", new ConfigSource(Kind.DERIVED, other.name()));
                problems.warning("adminPort: the admin server is disabled, because " + other.name()
                        + " uses its default port " + admin.value()
                        + "; for the console and for commands such as status, set adminPort to a free port");
            }
        }
    }

    private void readSavedChanges(Path file, boolean repairs) throws ConfigException {
        Optional<String> foreign = new SavedSettingsOwnership(
                        file,
                        parse(ConfigKeys.CONFIG_STORE_PATH).source(),
                        parse(ConfigKeys.BIND_ADDRESS).value(),
                        parse(ConfigKeys.LISTEN_PORT).value())
                .whyForeign();
        if (foreign.isPresent()) {
            problems.warning(foreign.get());
            return;
        }
        Set<String> blackList = parse(ConfigKeys.CONFIG_BLACK_LIST).value();
        List<PropertiesEditor.Entry> entries =
                PropertiesFile.readSaved(file, repairs, problems).entries();
        ConfigChecks.checkSaved(file, entries, problems);
        ignoredFiles.put(file, entries);
        files.putAll(entries, ConfigSource.saved(file), key -> key.isUpdatable() && !blackList.contains(key.name()));
    }

    /**
     * Derives {@code defaultThreadPoolNums} from {@code serverWorkerThreads}. Configuration files of RocketMQ 4.9 set
     * the number of request threads with {@code serverWorkerThreads}.
     */
    private void deriveThreads() throws ConfigException {
        ConfigKey<Integer> workers = ConfigKeys.SERVER_WORKER_THREADS;
        ConfigKey<Integer> pool = ConfigKeys.DEFAULT_THREAD_POOL_NUMS;
        if (files.contains(workers) && !files.contains(pool) && !variables.contains(pool)) {
            int threads = Math.max(MIN_DERIVED_THREADS, files.get(workers));
            files.put(pool, Integer.toString(threads), new ConfigSource(Kind.DERIVED, workers.name()));
        }
    }
}
