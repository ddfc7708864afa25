package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonConnection;
import io.namesrv.server.support.DaemonProcess;
import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestDaemon;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that invalid input causes little log output and cannot forge log lines. */
final class LogVolumeChaosIT {
    private static final int FRAMES_PER_ROUND = 12;

    @TempDir
    private Path home;

    @Test
    void six_thousand_bad_frames_log_less_than_1_MiB() throws Exception {
        sendBadFrames(6_000, 1 << 20);
    }

    @Test
    @Tag("chaos")
    void hundred_thousand_bad_frames_log_less_than_5_MiB() throws Exception {
        sendBadFrames(100_000, 5 << 20);
    }

    private void sendBadFrames(int frames, long maxLogBytes) throws Exception {
        Scripts scripts = new Scripts(home);
        try (DaemonProcess daemon = scripts.start("sh", "mqnamesrv");
                DaemonConnection validClient = new DaemonConnection(daemon.awaitStarted())) {
            int port = daemon.awaitStarted();
            ExecutorService threads = Executors.newFixedThreadPool(4);
            try {
                List<Future<?>> rounds = new ArrayList<>();
                for (int i = 0; i < frames / FRAMES_PER_ROUND; i++) {
                    Random random = new Random(i);
                    rounds.add(threads.submit(() -> {
                        MisbehavingPeers.BAD_FRAMES.run(port, random);
                        MisbehavingPeers.BAD_REQUESTS.run(port, random);
                        return null;
                    }));
                }
                for (Future<?> round : rounds) {
                    round.get();
                }
            } finally {
                threads.shutdownNow();
            }
            TestDaemon.register(validClient, TestBroker.numbered(1));
            daemon.terminate();
            assertThat(daemon.awaitExit().exitCode()).isZero();
        }
        Path log = home.resolve("logs/rocketmqlogs/namesrv.log");
        assertThat(sizeOf(log.getParent())).isBetween(1_000L, maxLogBytes);
        assertThat(Files.readAllLines(log)).noneMatch(line -> line.startsWith("2026-01-01 ERROR forged"));
    }

    private static long sizeOf(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            long size = 0;
            for (Path file : (Iterable<Path>) files::iterator) {
                size += Files.size(file);
            }
            return size;
        }
    }
}
