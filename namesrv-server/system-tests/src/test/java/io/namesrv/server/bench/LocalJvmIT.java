package io.namesrv.server.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Reads the heap of the test's own process with {@code jcmd}. */
@EnabledOnOs(OS.LINUX)
final class LocalJvmIT {
    @Test
    void heap_includes_a_live_array() throws Exception {
        byte[] array = new byte[16 << 20];
        try {
            double bytes = new LocalJvm(ProcessHandle.current(), Duration.ofSeconds(60)).heapBytes();

            assertThat((long) bytes)
                    .isBetween((long) array.length, Runtime.getRuntime().maxMemory());
        } finally {
            Reference.reachabilityFence(array);
        }
    }
}
