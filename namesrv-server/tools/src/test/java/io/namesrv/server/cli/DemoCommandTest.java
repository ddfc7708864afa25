package io.namesrv.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.cli.command.CliContext;
import io.namesrv.server.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("starts processes")
class DemoCommandTest {
    @Test
    void demo_shows_the_incident_and_leaves_nothing_behind() {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, UTF_8);
        Terminal terminal = new Terminal(InputStream.nullInputStream(), stream, stream, Map.of());
        Set<Path> homes = new HashSet<>();
        CliContext context = new CliContext(terminal, Map.of(), Map.of(), Clock.systemUTC(), length -> {
            homes.addAll(homesOfServers());
            LockSupport.parkNanos(length.toNanos() / 20);
            return true;
        });

        int exitCode = NamesrvCli.run(context, "demo");

        assertThat(output.toString(UTF_8))
                .containsSubsequence(
                        "simulated",
                        "http://127.0.0.1:",
                        "ALIVE",
                        "$ mqnamesrv explain orders",
                        "broker-a",
                        "The incident is over");
        assertThat(exitCode).isZero();
        assertThat(homes).singleElement().satisfies(home -> assertThat(home).doesNotExist());
        assertThat(homesOfServers()).isEmpty();
    }

    private static List<Path> homesOfServers() {
        return ProcessHandle.current()
                .children()
                .flatMap(child -> child.info().commandLine().stream())
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .filter(argument -> argument.startsWith("-Duser.home=") && argument.contains("namesrv-demo"))
                .map(argument -> Path.of(argument.substring("-Duser.home=".length())))
                .toList();
    }
}
