package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that repeated starts do not fill the disk with GC logs. */
final class GcLogsIT {
    /** Larger than any process ID on Linux. */
    private static final int UNUSED_PID = 90_000_000;

    @TempDir
    private Path home;

    @Test
    void start_deletes_all_but_the_newest_logs_of_ended_processes() throws Exception {
        Path logs = Files.createDirectories(home.resolve("logs/rocketmqlogs"));
        String running = "gc-" + ProcessHandle.current().pid() + ".log";
        for (String file : List.of(running, "gc-notes.log", "gc-1.txt", "namesrv.log")) {
            createFile(logs.resolve(file), 0);
        }
        for (int i = 1; i <= 12; i++) {
            createFile(logs.resolve("gc-" + (UNUSED_PID + i) + (i % 2 == 0 ? ".log" : ".log.0")), i);
        }

        Scripts scripts = new Scripts(home).with("JAVA_HOME", FakeJdk.createIn(home));
        ExitResult result = scripts.run("sh", "mqnamesrv");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("/gc-%p.log");
        try (Stream<Path> files = Files.list(logs)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .hasSize(14)
                    .contains(running, "gc-notes.log", "gc-1.txt", "namesrv.log", "gc-90000003.log.0")
                    .doesNotContain("gc-90000001.log.0", "gc-90000002.log");
        }
    }

    private static void createFile(Path file, int ageRank) throws IOException {
        Files.createFile(file);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L + ageRank * 60_000L));
    }

    /** Otherwise a wrong setting leads to a new start every few seconds, forever. */
    @Test
    void systemd_gives_up_if_every_start_fails_within_ten_seconds() throws Exception {
        String unit = Files.readString(Distribution.root().resolve("share/systemd/namesrv.service"));

        assertThat(number(unit, "StartLimitBurst") * (number(unit, "RestartSec") + 10))
                .isLessThanOrEqualTo(number(unit, "StartLimitIntervalSec"));
    }

    private static int number(String unit, String key) {
        Matcher line = Pattern.compile("(?m)^" + key + "=(\\d+)$").matcher(unit);
        assertThat(line.find()).as(key).isTrue();
        return Integer.parseInt(line.group(1));
    }
}
