package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.namesrv.remoting.LeakDetectionExtension;
import io.namesrv.remoting.protocol.FrameEncoder;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.SerializeType;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(LeakDetectionExtension.class)
class FrameEncoderTest {

    @ParameterizedTest
    @CsvSource({"0,JSON", "1,ROCKETMQ", "4096,JSON", "4097,JSON", "300000,ROCKETMQ"})
    void encoded_command_is_decoded_unchanged(int bodyBytes, SerializeType type) {
        byte[] body = new byte[bodyBytes];
        Arrays.fill(body, (byte) 'x');
        RemotingCommand request =
                RemotingCommand.request(0, Map.of()).withSerializeType(type).withOpaque(-5);
        RemotingCommand response =
                RemotingCommand.success(body).withExtField("ключ", "值").asResponseTo(request, 479);

        try (DecoderBench bench = new DecoderBench()) {
            RemotingCommand read = bench.feed(Frames.encode(response)).onlyCommand();

            assertThat(read.bodyBytes()).isEqualTo(body);
            assertThat(read.opaque()).isEqualTo(-5);
            assertThat(read.flag()).isEqualTo(RemotingCommand.FLAG_RESPONSE);
            assertThat(read.serializeType()).isEqualTo(type);
            assertThat(read.version()).isEqualTo(479);
            assertThat(read.extFields()).isEqualTo(Map.of("ключ", "值"));
        }
    }

    @Test
    void buffer_is_released_when_encoding_fails() {
        UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
        RemotingCommand tooMuch = RemotingCommand.success().withExtField("k", "v".repeat(1 << 24));

        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> FrameEncoder.encode(tooMuch, allocator));

        assertThat(allocator.metric().usedDirectMemory() + allocator.metric().usedHeapMemory())
                .isZero();
    }
}
