package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FileDescriptorLimitTest {
    @Test
    void connections_get_all_descriptors_that_files_and_brokers_do_not_need() {
        assertThat(FileDescriptorLimit.maxConnections(65536, 50)).isEqualTo(61_120);
        assertThat(FileDescriptorLimit.maxConnections(4096, 50)).isEqualTo(3776);
        assertThat(FileDescriptorLimit.maxConnections(1024, 50)).isEqualTo(870);
        assertThat(FileDescriptorLimit.maxConnections(Long.MAX_VALUE, 50)).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void open_and_reserved_descriptors_reduce_the_limit() {
        assertThat(FileDescriptorLimit.maxConnections(256, 50)).isEqualTo(256 - 50 - 64);
        assertThat(FileDescriptorLimit.maxConnections(64, 40)).isEqualTo(64 - 40 - 16);
        assertThat(FileDescriptorLimit.maxConnections(64, 64)).isEqualTo(1);
    }
}
