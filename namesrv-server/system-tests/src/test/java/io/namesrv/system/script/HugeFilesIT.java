package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a start names a file that does not fit into the heap, and leaves the file as it is. */
final class HugeFilesIT {
    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Dnamesrv.kvConfigPath=FILE",
                "-Dtls.test.mode.enable=false -Dtls.server.certPath=FILE -Dtls.server.keyPath=FILE"
            })
    void file_that_is_larger_than_the_heap_is_named(String options) throws Exception {
        Path file = home.resolve("huge");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(200_000_000);
        }

        assertStartNames(file, options);
    }

    @Test
    void file_with_more_keys_than_fit_into_the_heap_is_named() throws Exception {
        String json = IntStream.range(0, 1_200_000)
                .mapToObj(key -> "\"" + key + "\":\"v\"")
                .collect(Collectors.joining(",", "{\"configTable\":{\"n\":{", "}}}"));

        assertStartNames(Files.writeString(home.resolve("huge"), json), "-Dnamesrv.kvConfigPath=FILE");
    }

    private void assertStartNames(Path file, String options) throws IOException, InterruptedException {
        long size = Files.size(file);

        ExitResult result = new Scripts(home)
                .with("JAVA_OPT_EXT", "-Xmx128m " + options.replace("FILE", file.toString()))
                .run("sh", "mqnamesrv");

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.err()).as(result.out()).contains(file + ": ");
        assertThat(file).hasSize(size);
    }
}
