package io.namesrv.remoting.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ExtFieldsTest {
    private static ExtFields fields(String name, String value) {
        return ExtFields.of(Map.of(name, value));
    }

    private static void assertRejected(ThrowingCallable action, String remark) {
        assertThatExceptionOfType(RemotingCommandException.class)
                .isThrownBy(action)
                .satisfies(rejected -> {
                    assertThat(rejected.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
                    assertThat(rejected.remark()).isEqualTo(remark);
                    assertThat(rejected.getStackTrace()).isEmpty();
                });
    }

    @Test
    void missing_field_is_named_in_the_remark() {
        assertRejected(() -> fields("a", "b").required("brokerName"), "the custom field <brokerName> is null");
        assertRejected(() -> fields("a", "b").requiredLong("brokerId"), "the custom field <brokerId> is null");
    }

    @Test
    void empty_text_is_a_value() throws RemotingCommandException {
        assertThat(fields("topic", "").required("topic")).isEmpty();
        assertThat(fields("topic", "").optional("topic")).contains("");
    }

    @Test
    void numbers_are_read_in_their_full_range() throws RemotingCommandException {
        assertThat(fields("n", "-9223372036854775808").requiredLong("n")).isEqualTo(Long.MIN_VALUE);
        assertThat(fields("n", "9223372036854775807").optionalLong("n")).hasValue(Long.MAX_VALUE);
    }

    @Test
    void optional_number_is_empty_if_it_is_missing_or_invalid() {
        assertThat(fields("a", "1").optionalLong("n")).isEmpty();
        for (String invalid : new String[] {"", "abc", "1.5", " 1", "9223372036854775808"}) {
            assertThat(fields("n", invalid).optionalLong("n")).as(invalid).isEmpty();
        }
    }

    @Test
    void invalid_required_number_is_rejected_and_quoted() {
        assertRejected(
                () -> fields("brokerId", "abc").requiredLong("brokerId"),
                "the custom field <brokerId> is not a 64-bit integer: abc");
    }

    @Test
    void quoted_number_is_escaped_and_truncated() {
        String hostile = "1\n2" + "9".repeat(100_000);

        assertThatExceptionOfType(RemotingCommandException.class)
                .isThrownBy(() -> fields("n", hostile).requiredLong("n"))
                .satisfies(rejected -> assertThat(rejected.remark())
                        .startsWith("the custom field <n> is not a 64-bit integer: 1\\u000A299")
                        .endsWith("...")
                        .hasSizeLessThan(120));
    }

    @Test
    void only_true_in_any_case_is_true() {
        assertThat(fields("b", "true").bool("b")).isTrue();
        assertThat(fields("b", "TRUE").bool("b")).isTrue();
        assertThat(fields("b", "yes").bool("b")).isFalse();
        assertThat(fields("b", "1").bool("b")).isFalse();
        assertThat(fields("b", "").bool("b")).isFalse();
        assertThat(fields("a", "true").bool("b")).isFalse();
    }
}
