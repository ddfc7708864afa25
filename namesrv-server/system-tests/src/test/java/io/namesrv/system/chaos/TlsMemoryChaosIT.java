package io.namesrv.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.namesrv.system.peers.NamesrvProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks for leaks of native memory. The heap is resident from the start, so it does not add to the growth. */
@Tag("chaos")
final class TlsMemoryChaosIT {

    private static final int RELOADS = 200;
    private static final int CLIENTS_PER_RELOAD = 150;
    private static final int ABANDONED_PER_RELOAD = 100;

    @TempDir
    private Path directory;

    @Test
    void resident_memory_stops_growing_during_reloads_and_abandoned_handshakes() throws Exception {
        String options = "-Xms128m -Xmx128m -XX:+AlwaysPreTouch -XX:TieredStopAtLevel=1 "
                + String.join(" ", ClientCrowd.writeServerCertificate(directory));
        List<Long> residentKib = new ArrayList<>();
        try (NamesrvProcess namesrv = NamesrvProcess.startTls(directory, options)) {
            for (int reload = 1; reload <= RELOADS; reload++) {
                Files.writeString(directory.resolve("server.pem"), "\n", StandardOpenOption.APPEND);
                try (ClientCrowd crowd = new ClientCrowd(namesrv.endpoint(), List.of("orders"))) {
                    assertThat(crowd.connect(CLIENTS_PER_RELOAD).get()).isEqualTo(CLIENTS_PER_RELOAD);
                    for (int i = 0; i < ABANDONED_PER_RELOAD; i++) {
                        crowd.abandonHandshake(i % 2 == 0);
                    }
                }
                awaitReloads(namesrv, reload);
                if (reload % (RELOADS / 4) == 0) {
                    residentKib.add(namesrv.residentBytes() >> 10);
                }
            }
            namesrv.stopCleanly();
        }
        System.out.println("resident KiB after each quarter: " + residentKib);

        assertThat(residentKib.get(3) - residentKib.get(1)).isLessThan(8 << 10);
    }

    private static void awaitReloads(NamesrvProcess namesrv, int count) {
        await().until(() -> namesrv.output()
                        .lines()
                        .filter(line -> line.contains("TLS files reloaded"))
                        .count()
                >= count);
    }
}
