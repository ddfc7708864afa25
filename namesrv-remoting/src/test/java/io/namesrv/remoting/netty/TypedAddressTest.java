package io.namesrv.remoting.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@link HostPort} reads and compares the addresses that people type. */
final class TypedAddressTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1:9876;ns-2.example.com:9876",
                " 10.0.0.1:9876, ns-2.example.com:9876;\n",
                "10.0.0.1:9876\u00A0ns-2.example.com:9876",
                "\uFEFF10.0.0.1:9876\uFF1B\u3000ns-2.example.com:9876\u200B",
                "10\u30020.0.1\uFF1A\uFF19876\u3001ns\u20132.exam\u00ADple.com:9876",
                "10.0.0.1:9876\r\nns-2.example.com:9876\r\nNS-2.example.com:9876;[::ffff:10.0.0.1]:9876"
            })
    void typed_list_is_read_like_a_clean_one(String list) {
        assertThat(HostPort.readList(list)).containsExactly("10.0.0.1:9876", "ns-2.example.com:9876");
    }

    @ParameterizedTest
    @ValueSource(strings = {"my_host.:1", "[fe80::1%eth0]:1", "0:0:0:0:0:0:0:1:9876", "1a:65535"})
    void unusual_host_is_accepted(String address) {
        assertThat(HostPort.read(address)).isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            namesrvAddr=10.0.0.1:9876 | invalid host in
            ${NS1}:9876               | invalid host in
            10.0.0.256:9876           | invalid host in
            10.0.0.1O:9876            | invalid host in
            10.0.0.1-3:9876           | invalid host in
            [ns1]:9876                | invalid host in
            10.0.1:9876               | invalid host in
            a..b:9876                 | invalid host in
            -a:9876                   | invalid host in
            10.0.0.1                  | address without a port:
            [::1]                     | address without a port:
            a:                        | address without a port:
            a:65536                   | invalid address:
            http://a:9876             | invalid address:
            """)
    void invalid_address_is_rejected_with_its_cause(String address, String cause) {
        assertThatThrownBy(() -> HostPort.read(address))
                .hasMessage(cause + " " + address + " (expected: HOST:PORT or [IPV6]:PORT, with a port of 1..65535)");
    }

    @ParameterizedTest
    @CsvSource({
        "[2001:db8:0:0:0:0:0:7%eth0]:10911, [2001:db8::7]:10911",
        "2001:DB8:0:0:0:0:0:7:10911, [2001:db8::7]:10911",
        "Broker-A.Example.com:010911, broker-a.example.com:10911",
        "not an address, not an address"
    })
    void equal_addresses_have_one_canonical_form(String address, String canonical) {
        assertThat(HostPort.canonical(address)).isEqualTo(canonical);
    }
}
