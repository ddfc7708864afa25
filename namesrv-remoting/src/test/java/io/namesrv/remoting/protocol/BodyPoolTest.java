package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.Test;

class BodyPoolTest {
    private static final RemotingCommand HEADER = RemotingCommand.request(103, Map.of());

    private BodyPool pool = new BodyPool(128 << 10);

    private RemotingCommand request(int length) {
        return pool.attachBody(HEADER, length, array -> Arrays.fill(array, 0, length, (byte) length));
    }

    private static byte[] array(RemotingCommand request) {
        return request.readBody(ByteBuffer::array);
    }

    @Test
    void released_array_is_reused_once_without_its_previous_content() {
        RemotingCommand first = request(3);
        byte[] array = array(first);
        first.releaseBody();
        first.releaseBody();

        RemotingCommand second = request(2);

        assertThat(array(second)).isSameAs(array);
        assertThat(array(request(1))).isNotSameAs(array);
        assertThat(second.bodyBytes()).containsExactly(2, 2);
    }

    @Test
    void released_body_cannot_be_read_through_any_copy_of_the_request() {
        RemotingCommand request = request(3);
        RemotingCommand copy = request.withOpaque(1).withExtField("a", "b");

        request.releaseBody();

        assertThatIllegalStateException()
                .isThrownBy(copy::bodyBytes)
                .withMessage("the body of the request has been released");
    }

    @Test
    void exhausted_pool_allocates_exact_arrays_until_a_body_is_released() {
        pool = new BodyPool(80 << 10);
        RemotingCommand first = request(1);
        assertThat(array(request(100_000))).hasSize(100_000);

        first.releaseBody();

        assertThat(array(request(100_000))).hasSize(128 << 10);
        assertThat(array(request(1))).containsExactly(1);
    }

    @Test
    void bodies_that_are_larger_than_the_limit_reuse_their_arrays() {
        RemotingCommand first = request(1_000_000);
        RemotingCommand second = request(1_000_000);
        byte[] firstArray = array(first);
        byte[] secondArray = array(second);

        first.releaseBody();
        second.releaseBody();

        assertThat(array(request(1_000_100))).isSameAs(secondArray);
        assertThat(array(request(1_000_100))).isSameAs(firstArray);
    }

    @Test
    void small_body_does_not_get_an_array_with_more_spare_bytes_than_the_limit() {
        RemotingCommand large = request(1_000_000);
        byte[] largeArray = array(large);
        large.releaseBody();

        assertThat(array(request(100_000))).hasSize(128 << 10).isNotSameAs(largeArray);
    }

    @Test
    void signature_covers_the_body_and_not_the_rest_of_the_array() {
        SecretKey key = RequestSignature.key("secret");
        Map<String, String> signed = RequestSignature.sign(HEADER.withBody(new byte[] {2, 2}), "broker", key)
                .extFields();

        assertThat(RequestSignature.verify(request(2).withExtFields(signed), key))
                .isTrue();
        assertThat(RequestSignature.verify(request(3).withExtFields(signed), key))
                .isFalse();
    }
}
