package io.namesrv.server;

import io.namesrv.core.MonotonicClock;
import io.namesrv.remoting.LogRateLimiter;
import io.namesrv.remoting.netty.HostPort;
import io.namesrv.remoting.protocol.SerializeType;
import io.namesrv.remoting.tls.ReloadingSslContexts;
import io.namesrv.remoting.tls.TlsOptions;
import io.namesrv.server.config.ConfigException;
import io.namesrv.server.config.ConfigKeys;
import io.namesrv.server.config.ConfigLoader;
import io.namesrv.server.config.ConfigValidator;
import io.namesrv.server.config.DynamicConfig;
import io.namesrv.server.config.LoadedConfig;
import io.namesrv.server.config.NamesrvConfig;
import io.namesrv.server.config.TlsOptionsLoader;
import io.namesrv.server.logging.LogDirectory;
import io.namesrv.server.logging.LogFormat;
import io.namesrv.server.logging.LogbackFile;
import io.namesrv.server.process.BuildInfo;
import io.namesrv.server.process.ShutdownSignalHandler;
import io.namesrv.server.process.SystemdNotifier;
import io.namesrv.server.startup.CommandLineArguments;
import io.namesrv.server.startup.CommandLineArguments.UsageException;
import io.namesrv.server.startup.PlannedCapacity;
import io.namesrv.server.startup.PortCheck;
import io.namesrv.server.startup.PreflightCheck;
import io.namesrv.server.startup.ProcessExit;
import io.namesrv.server.startup.StartupConsole;
import io.namesrv.server.startup.SubCommand;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The main class: parses the command line, loads the settings, starts the server, and sets the exit code. */
public final class NamesrvStartup {
    private static final String TOOLS = "io.namesrv.server.cli.NamesrvCli";

    private static final int BAD_ARGUMENTS = 1;
    private static final int START_FAILED = -1;
    private static final int NO_HOME = -2;
    private static final int NOT_INITIALIZED = -3;

    /** Created after the Logback file has been loaded. */
    private final Logger log = LoggerFactory.getLogger(NamesrvStartup.class);

    private final StartupConsole console;

    private NamesrvStartup(StartupConsole console) {
        this.console = console;
    }

    /** Starts the server. If the first argument is a command such as {@code status}, runs this command instead. */
    public static void main(String[] args) {
        if (args.length > 0 && isCommand(args[0])) {
            runCommand(args);
            return;
        }
        if (args.length == 2 && args[0].equals("help") && isCommand(args[1])) {
            runCommand(args[1], "--help");
            return;
        }
        try {
            CommandLineArguments arguments = CommandLineArguments.parse(args);
            switch (arguments.action()) {
                case HELP -> System.out.print(CommandLineArguments.usage());
                case VERSION -> System.out.println(BuildInfo.describe());
                case PRINT_CONFIG -> {
                    arguments.warnings().forEach(System.err::println);
                    printConfig(arguments.configFile());
                }
                case RUN -> {
                    LogbackFile.initializeSlf4j();
                    Optional<String> logError = LogbackFile.load(System.getenv());
                    new NamesrvStartup(new StartupConsole(LogFormat.of(System.getenv()))).run(arguments, logError);
                }
            }
        } catch (UsageException e) {
            System.err.println(e.getMessage());
            System.err.println(CommandLineArguments.HELP_HINT);
            System.exit(BAD_ARGUMENTS);
        }
    }

    private static boolean isCommand(String argument) {
        return !argument.isBlank()
                && !argument.startsWith("-")
                && SubCommand.of(argument).isPresent();
    }

    /** Calls the main class of the tools. They depend on this module, so the class is only known by its name. */
    private static void runCommand(String... args) {
        try {
            Class.forName(TOOLS).getMethod("main", String[].class).invoke(null, (Object) args);
        } catch (ClassNotFoundException e) {
            System.err.println("the command " + args[0] + " needs the namesrv-tools jar on the class path");
            System.exit(BAD_ARGUMENTS);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Prints the settings without changing a file. Unlike a server start, this method does not rename a damaged file.
     */
    private static void printConfig(Optional<Path> file) {
        ConfigValidator.Result checked = validate(file);
        List<String> errors = PreflightCheck.errors(checked.findings());
        if (errors.isEmpty()) {
            checked.loaded()
                    .ifPresent(loaded -> System.out.print(loaded.configValues().textWithSources()));
            return;
        }
        errors.forEach(System.err::println);
        System.exit(exitCode(checked));
    }

    private static ConfigValidator.Result validate(Optional<Path> file) {
        return ConfigValidator.check(ConfigLoader.systemProperties(), System.getenv(), file);
    }

    /** Returns the exit code for invalid settings. */
    private static int exitCode(ConfigValidator.Result invalid) {
        Optional<Path> home = invalid.loaded().map(loaded -> loaded.config().get(ConfigKeys.ROCKETMQ_HOME));
        return home.isPresent() && home.get().toString().isBlank() ? NO_HOME : START_FAILED;
    }

    private void run(CommandLineArguments arguments, Optional<String> logError) {
        LogRateLimiter limiter = new LogRateLimiter(10, Duration.ofSeconds(10));
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, e) -> limiter.error(log, "uncaught exception thread=\"{}\"", thread.getName(), e));
        logError.ifPresent(log::error);
        arguments.warnings().forEach(log::warn);
        Optional<Path> file = arguments.configFile();
        try {
            LoadedConfig loaded = file.isPresent()
                    ? newLoader().load(file.get())
                    : newLoader().load();
            PortCheck.alreadyRunning(loaded.config())
                    .ifPresent(message -> fail(new BindException(message), START_FAILED, List.of()));
            loaded.file().ifPresent(path -> console.print("load config properties file OK, " + path));
            LoadedConfig fitted;
            TlsOptions tlsOptions;
            ReloadingSslContexts tls;
            try {
                fitted = loaded.fittedToMemory();
                tlsOptions = TlsOptionsLoader.ofProcess();
                tls = new ReloadingSslContexts(tlsOptions);
            } catch (ConfigException | IOException e) {
                // The TLS files are unusable, or the configured limits need more memory than the JVM has.
                fail(e, NOT_INITIALIZED, PreflightCheck.errors(file));
                return;
            }
            SerializeType serializeType = SerializeType.configured(ConfigLoader.systemProperties(), System.getenv());
            try {
                run(fitted, tlsOptions, tls, serializeType);
            } catch (IOException e) {
                fail(e, START_FAILED, PortCheck.listenPortErrors(fitted.config()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ConfigException e) {
            fail(e, exitCode(validate(file)), PreflightCheck.errors(file));
        } catch (RuntimeException e) {
            fail(e, START_FAILED, List.of());
        }
    }

    private static ConfigLoader newLoader() {
        return new ConfigLoader(ConfigLoader.systemProperties(), System.getenv());
    }

    /** A second server learns of the first when it locks its files. At its first start, it has loaded its settings by then. */
    private void revertForeignChanges(DynamicConfig config) throws ConfigException {
        Optional<String> foreign = config.foreignChanges();
        if (foreign.isPresent()) {
            log.warn("{}", foreign.get());
            config.revertSavedChanges(newLoader().load().config()); // only servers without -c share saved changes
        }
    }

    /**
     * Prints why the server cannot start, and exits.
     *
     * @param others all errors that {@code check-config} finds, so that the user can correct them at once
     */
    private void fail(Exception e, int exitCode, List<String> others) {
        console.close();
        log.error("startup failed", e);
        String message = e.getMessage() == null ? e.toString() : e.getMessage();
        Set<String> errors = new LinkedHashSet<>(message.lines().toList());
        errors.addAll(others);
        console.printErrors(errors);
        ProcessExit.flushLogs();
        System.exit(exitCode);
    }

    private void run(LoadedConfig loaded, TlsOptions tlsOptions, ReloadingSslContexts tls, SerializeType serializeType)
            throws ConfigException, IOException, InterruptedException {
        long startNanos = System.nanoTime();
        log.info("{} home={}", BuildInfo.describe(), loaded.config().get(ConfigKeys.ROCKETMQ_HOME));
        loaded.configValues().changed().forEach(line -> log.info("setting {}", line));
        loaded.warnings().forEach(log::warn);

        NamesrvController controller =
                new NamesrvController(loaded, tls, MonotonicClock.system(), serializeType, ProcessExit::halt);
        revertForeignChanges(controller.context.dynamicConfig());
        controller.keepEvents();
        Duration stopLimit =
                NamesrvController.TOTAL_STOP_LIMIT.plus(loaded.config().shutdownWait());
        SystemdNotifier systemdNotifier = new SystemdNotifier(System.getenv());
        Thread hook = new Thread(() -> ProcessExit.stop(controller::close, stopLimit, systemdNotifier), "namesrv-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        new ShutdownSignalHandler(MonotonicClock.system(), System::exit, Runtime.getRuntime()::halt).listen();
        InetSocketAddress address;
        try {
            address = controller.start();
        } catch (IOException | RuntimeException e) {
            Runtime.getRuntime().removeShutdownHook(hook); // the hook would exit with code 0
            throw e;
        }
        log.info(
                "started in {} ms",
                Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
        PlannedCapacity capacity = PlannedCapacity.of(loaded.config(), tlsOptions);
        capacity.warning(loaded.config(), tlsOptions).ifPresent(log::warn);
        log.info(capacity.describe());
        String listening = loaded.config().get(ConfigKeys.BIND_ADDRESS) + ":" + address.getPort();
        controller.peerRoutes().ifPresent(console::print);

        printPlaces(loaded.config(), controller.adminPort());
        console.print("The Name Server boot success. serializeType=" + serializeType + ", address " + listening);
        console.close();
        systemdNotifier.ready("listening on " + listening);
        // All other threads are daemon threads. This thread keeps the process alive until the shutdown hook ends it.
        Thread.currentThread().join();
    }

    /** Prints where users find the console and the log files. */
    private void printPlaces(NamesrvConfig config, int adminPort) {
        if (adminPort > 0) {
            console.print("console: http://"
                    + HostPort.ofLocalServer(config.get(ConfigKeys.ADMIN_BIND_ADDRESS), adminPort) + "/");
        }
        LogDirectory.directory().ifPresent(directory -> console.print("log files: " + directory));
    }
}
