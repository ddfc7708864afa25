package io.namesrv.server.request.registration;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

final class UndecodedRegistrationTest {
    @Test
    void checksum_consists_of_the_check_values_of_crc32_and_crc32c() {
        ByteBuffer body = US_ASCII.encode("123456789");

        assertThat(UndecodedRegistration.checksum(body)).isEqualTo(0xCBF43926_E3069283L);
        assertThat(body.remaining()).isEqualTo(9);
    }
}
