package io.namesrv.server.cli.command;

import io.namesrv.server.cli.output.Terminal;
import io.namesrv.server.config.ConfigLoader;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The terminal, settings and clock that a command uses. Tests replace them with their own objects.
 *
 * @param properties the system properties
 * @param environment the environment variables
 * @param sleeper waits between two repetitions of a command
 */
public record CliContext(
        Terminal terminal,
        Map<String, String> properties,
        Map<String, String> environment,
        Clock clock,
        Sleeper sleeper) {
    @FunctionalInterface
    public interface Sleeper {
        /** Waits for {@code length}. Returns false if the thread was interrupted; the command then ends. */
        boolean sleep(Duration length);
    }

    public static CliContext ofProcess() {
        Map<String, String> environment = System.getenv();
        return new CliContext(
                Terminal.ofProcess(environment),
                ConfigLoader.systemProperties(),
                environment,
                Clock.systemUTC(),
                CliContext::sleep);
    }

    private static boolean sleep(Duration length) {
        try {
            TimeUnit.MILLISECONDS.sleep(length.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
