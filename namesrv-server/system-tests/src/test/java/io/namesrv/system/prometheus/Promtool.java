package io.namesrv.system.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs {@code promtool}, with its input and output in a directory. */
record Promtool(Path directory) {
    static final String IS_INSTALLED = "io.namesrv.system.prometheus.Promtool#isInstalled";

    record Result(int exitCode, String output) {}

    static boolean isInstalled() {
        return Programs.isOnPath("promtool");
    }

    void assertSucceeds(String... arguments) throws Exception {
        Result result = run("", arguments);
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    Result run(String input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(List.of(arguments));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectInput(
                        Files.writeString(directory.resolve("input"), input).toFile())
                .redirectOutput(output.toFile())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("%s has ended", command)
                    .isTrue();
            return new Result(process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }
}
