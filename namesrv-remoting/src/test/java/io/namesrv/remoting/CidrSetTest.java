package io.namesrv.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CidrSetTest {
    private static InetSocketAddress address(String host) {
        return new InetSocketAddress(host, 1);
    }

    @Test
    void contains_addresses_of_its_ranges() {
        CidrSet cidrSet = CidrSet.parse("10.0.0.0/8, 192.168.1.7 ,fd00::/8,::1");

        assertThat(cidrSet.contains(address("10.255.0.1"))).isTrue();
        assertThat(cidrSet.contains(address("192.168.1.7"))).isTrue();
        assertThat(cidrSet.contains(address("fd12::3"))).isTrue();
        assertThat(cidrSet.contains(address("::1"))).isTrue();
        assertThat(cidrSet.contains(address("11.0.0.1"))).isFalse();
        assertThat(cidrSet.contains(address("192.168.1.8"))).isFalse();
        assertThat(cidrSet.contains(address("fe80::1"))).isFalse();
        assertThat(cidrSet.contains(InetSocketAddress.createUnresolved("10.0.0.1", 1)))
                .isFalse();
    }

    @Test
    void blank_text_contains_nothing_and_prefix_0_contains_everything() {
        assertThat(CidrSet.parse(" ").contains(address("127.0.0.1"))).isFalse();
        assertThat(CidrSet.parse("0.0.0.0/0").contains(address("8.8.8.8"))).isTrue();
    }

    /** An empty set may mean "all addresses". A list whose entries are blank by mistake must therefore be an error. */
    @Test
    void list_of_commas_only_is_rejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> CidrSet.parse(" , "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/33", "10.0.0.0/-1", "10.0.0/8", "localhost", "::1/129", "10.0.0.0/x", "/8"})
    void invalid_range_is_rejected_and_quoted(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CidrSet.parse("127.0.0.1," + text))
                .withMessageContaining(text);
    }
}
