package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressPatternTest {
    private static boolean matches(String pattern, String address) {
        return Accounts.matches(
                AddressPattern.parse(pattern),
                new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(address), 40122));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "* 10.0.0.5",
                "* 2001:db8::1",
                "*.*.*.* 10.0.0.5",
                "10.0.0.5 10.0.0.5",
                "10.0.0.* 10.0.0.5",
                "10.0.*.* 10.0.7.5",
                "10.0.0.1-100 10.0.0.100",
                "10.0.0-7.* 10.0.7.5",
                "10.0.0.{1,5} 10.0.0.5",
                "10.0.0.1,10.0.0.{1,2},10.0.0.5 10.0.0.5",
                "2001:db8::1 2001:db8:0:0:0:0:0:1",
                "2001:db8:0:0:0:0:0:* 2001:db8::ff",
                "2001:db8:0:0:0:0:0:1-ff 2001:db8::fe",
                "2001:db8:0:0:0:0:0:{1,fe} 2001:db8::fe",
                "2001:db8::* 2001:db8::fe",
                "2001:db8::{1,fe} 2001:db8::fe",
                "::* ::2",
                "::ffff:10.0.0.5 10.0.0.5",
                "10.2.0.0/16 10.2.255.7",
                "10.2.0.0/15 10.3.0.7",
                "10.0.0.5/8 10.9.0.7",
                "10.0.0.5/32;10.0.0.6 10.0.0.6",
                "0.0.0.0/0 10.9.0.7",
                "128.0.0.0/1 200.0.0.1",
                "::/0 fe80::1",
                "fe80::/10 febf::1",
                "2001:db8::/33 2001:db8:7fff::1"
            })
    void pattern_matches_address(String pattern, String address) {
        assertThat(matches(pattern, address)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "'' 10.0.0.5",
                "*.*.*.* 2001:db8::1",
                "10.0.0.5 10.0.0.50",
                "10.0.0.* 10.0.1.5",
                "10.0.0.1-100 10.0.0.101",
                "10.0.0.{1,5} 10.0.0.2",
                "2001:db8:0:0:0:0:0:1-ff 2001:db8::100",
                "2001:db8:0:0:0:0:0:* 10.0.0.5",
                "2001:db8::* 2001:db8::1:1",
                "10.2.0.0/16 10.3.0.7",
                "10.2.0.0/15 10.4.0.7",
                "10.0.0.5/32 10.0.0.6",
                "0.0.0.0/0 ::1",
                "::/0 10.0.0.5",
                "128.0.0.0/1 127.0.0.1",
                "fe80::/10 fec0::1",
                "fe80::/10 2001:db8::1",
                "2001:db8::/33 2001:db8:8000::1"
            })
    void pattern_does_not_match_address(String pattern, String address) {
        assertThat(matches(pattern, address)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0",
                "10.0.0.256",
                "10.0.0.9-1",
                "10.0.0.x",
                "10.0.0.{}",
                "10.0.0.5/33",
                "10.0.0.5/x",
                "10.0.0.*/8",
                "host",
                "1:2:3",
                "1::2::*",
                "1:2:3:4:5:6:7:8::*"
            })
    void invalid_pattern_is_rejected(String pattern) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AddressPattern.parse(pattern))
                .withMessageContaining(pattern);
    }
}
