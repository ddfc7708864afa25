package io.namesrv.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.namesrv.core.testing.HasLongRun;
import io.namesrv.core.testing.Rounds;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.DaemonProcess.ExitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the monitor with real garbage collectors, each in a JVM that runs {@link HeapUser}. */
@Isolated("starts processes")
final class MemoryMonitorCollectorsTest {
    @TempDir
    private Path directory;

    @Test
    void heap_that_stays_full_is_reported_before_g1_needs_a_full_collection() throws Exception {
        assertThat(run("G1", 256, 91, 0, 40)).isEqualTo(new ExitResult(0, "low\n", ""));
        String log = Files.readString(directory.resolve("gc.log"));
        assertThat(log.substring(log.lastIndexOf("System.gc()"))).doesNotContain("Pause Full");
    }

    @ParameterizedTest
    @CsvSource({"G1, 25, 1", "G1, 65, 0.5", "Serial, 45, 1", "Parallel, 45, 1", "Z, 55, 1", "Shenandoah, 50, 1"})
    @HasLongRun
    void garbage_is_not_reported(String collector, int livePercent, double replaced) throws Exception {
        ExitResult result = run(collector, 64, livePercent, replaced, Rounds.of(10, 40));

        assumeFalse(result.out().contains("not supported"), "this JDK lacks the collector");
        assertThat(result).isEqualTo(new ExitResult(0, "", ""));
    }

    private ExitResult run(String collector, int heapMib, int livePercent, double replaced, int collections)
            throws Exception {
        Path logging = Files.writeString(directory.resolve("logback.xml"), "<configuration/>");
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+Use" + collector + "GC",
                "-Xms" + heapMib + "m",
                "-Xmx" + heapMib + "m",
                "-XX:TieredStopAtLevel=1",
                "-Xlog:disable",
                "-Xlog:gc:file=gc.log",
                "-Dline.separator=\n",
                "-Dlogback.configurationFile=" + logging,
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                HeapUser.class.getName(),
                Integer.toString(livePercent),
                Double.toString(replaced),
                Integer.toString(collections));
        try (DaemonProcess process = new DaemonProcess(directory, directory, Map.of(), command)) {
            return process.awaitExit();
        }
    }
}
