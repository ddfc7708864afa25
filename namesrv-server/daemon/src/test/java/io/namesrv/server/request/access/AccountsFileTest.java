package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.remoting.protocol.RequestSignature;
import io.namesrv.server.config.yaml.Yaml11Number;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccountsFileTest {
    private static final InetSocketAddress REMOTE_ADDRESS = new InetSocketAddress("192.0.2.1", 40122);

    private static Accounts parse(String text) throws IOException {
        return AccountsFile.parse(Path.of("plain_acl.yml"), text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void accounts_file_of_a_broker_is_accepted() throws IOException {
        Accounts accounts = parse("""
                globalWhiteRemoteAddresses:
                - 10.10.103.*
                - 192.168.0.*

                accounts:
                - accessKey: RocketMQ
                  secretKey: 012345678
                  whiteRemoteAddress:
                  admin: false
                  defaultTopicPerm: DENY
                  defaultGroupPerm: SUB
                  topicPerms:
                  - topicA=DENY
                  - topicB=PUB|SUB
                  groupPerms:
                  - groupA=DENY

                - accessKey: rocketmq2
                  secretKey: 12345678
                  whiteRemoteAddress: 192.168.1.*
                  admin: true
                dataVersion:
                - counter: 1
                  timestamp: 1700000000000
                """);

        assertThat(accounts.find("RocketMQ")).get().satisfies(account -> {
            assertThat(account.keys()).containsExactly(RequestSignature.key("012345678"));
            assertThat(account.permissions()).containsExactly(AccessPermission.READ);
            assertThat(account.trustedAddresses()).isEmpty();
        });
        assertThat(accounts.find("rocketmq2")).get().satisfies(account -> {
            assertThat(account.permissions()).containsExactlyInAnyOrder(AccessPermission.values());
            assertThat(account.trustedAddresses()).hasSize(1);
        });
        assertThat(accounts.find("rocketmq")).isEmpty();
        assertThat(accounts.permissionsWithoutSignature(REMOTE_ADDRESS, List.of()))
                .isEmpty();
        assertThat(accounts.permissionsWithoutSignature(new InetSocketAddress("10.10.103.7", 1), List.of()))
                .isEqualTo(EnumSet.allOf(AccessPermission.class));
    }

    @Test
    void permissions_can_be_set_individually() throws IOException {
        Accounts accounts = parse("""
                accounts:
                - {accessKey: brokers, secretKey: made-up, admin: true, namesrvPerm: READ | REGISTER}
                - {accessKey: nobody, secretKey: made-up, namesrvPerm: DENY}
                trusted:
                - {address: "*"}
                - {address: 10.2.0.*, namesrvPerm: REGISTER}
                - {certificate: "*.brokers.example.com", namesrvPerm: REGISTER}
                - {certificate: ops.example.com, address: 192.0.2.1, admin: yes}
                """);

        assertThat(accounts.find("brokers").orElseThrow().permissions())
                .containsExactlyInAnyOrder(AccessPermission.READ, AccessPermission.REGISTER);
        assertThat(accounts.find("nobody").orElseThrow().permissions()).isEmpty();
        assertThat(accounts.permissionsWithoutSignature(REMOTE_ADDRESS, List.of()))
                .isEqualTo(Set.of(AccessPermission.READ));
        assertThat(accounts.permissionsWithoutSignature(REMOTE_ADDRESS, List.of("other", "a.brokers.example.com")))
                .isEqualTo(Set.of(AccessPermission.READ, AccessPermission.REGISTER));
        assertThat(accounts.permissionsWithoutSignature(REMOTE_ADDRESS, List.of("ops.example.com")))
                .isEqualTo(EnumSet.allOf(AccessPermission.class));
        InetSocketAddress broker = new InetSocketAddress("10.2.0.7", 40122);
        assertThat(accounts.permissionsWithoutSignature(broker, List.of("ops.example.com")))
                .isEqualTo(Set.of(AccessPermission.READ, AccessPermission.REGISTER));
    }

    @Test
    void unquoted_numbers_match_what_other_programs_sign_with() throws IOException {
        Accounts accounts = parse("""
                accounts:
                - {accessKey: 0123, secretKey: 012345670}
                - {accessKey: quoted, secretKey: "012345670"}
                """);

        assertThat(accounts.find("0123")).isPresent().isEqualTo(accounts.find("83"));
        assertThat(accounts.find("83").orElseThrow().keys())
                .containsExactly(RequestSignature.key("012345670"), RequestSignature.key("2739128"));
        assertThat(accounts.find("quoted").orElseThrow().keys()).containsExactly(RequestSignature.key("012345670"));
    }

    /** The expected texts are those of SnakeYAML 1.30 and 2.0, which Apache's programs contain. */
    @ParameterizedTest
    @CsvSource({
        "1_234_567_8, 12345678",
        "0x1F_FF, 8191",
        "0b101, 5",
        "-0777, -511",
        "+12345678, 12345678",
        "12345678901234567890, 12345678901234567890",
        "1234567e8, 1.234567E14",
        "12345.50, 12345.5",
        "0128, 0128",
        "10.0.0.1, 10.0.0.1",
        "1234567ef, 1234567ef",
        "0x, 0x",
        "+0, 0"
    })
    void number_is_read_as_in_yaml_1_1(String text, String number) {
        assertThat(Yaml11Number.normalize(text)).isEqualTo(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "GBK"})
    void file_is_read_in_any_common_character_set(Charset charset) throws IOException {
        byte[] content =
                "accounts:\n- {accessKey: \u8fd0\u7ef4\u4eba\u5458, secretKey: \u5bc6\u7801\u5bc6\u7801\u5bc6\u7801\u5bc6\u7801}\n"
                        .getBytes(charset);

        Accounts accounts = AccountsFile.parse(Path.of("plain_acl.yml"), content);

        assertThat(accounts.find("\u8fd0\u7ef4\u4eba\u5458").orElseThrow().keys())
                .containsExactly(RequestSignature.key("\u5bc6\u7801\u5bc6\u7801\u5bc6\u7801\u5bc6\u7801"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "[] > line 1: not a map",
                "accounts: {accessKey: a} > line 1: accounts: not a list (expected: - before each entry)",
                "accounts: [accessKey:a] > line 1: not a map (expected: KEY: VALUE, with a blank after the colon)",
                "accounts: [{secretKey: a}] > line 1: accessKey: missing",
                "accounts: [{accessKey: a}] > line 1: secretKey: missing",
                "accounts: [{accessKey: a, secretKey: made-up}, {accessKey: a, secretKey: made-up}] > duplicate account a",
                "accounts: [{accessKey: a, secretKey: made-up, namesrvPerm: PUB}] > namesrvPerm: PUB (expected: READ",
                "accounts: [{accessKey: a, secretKey: made-up, whiteRemoteAddress: x}] > whiteRemoteAddress: invalid address: x",
                "globalWhiteRemoteAddresses: [10.0.0] > globalWhiteRemoteAddresses: invalid address: 10.0.0",
                "trusted: [{admin: true}] > address: missing (expected: address",
                "accounts: [ > invalid YAML",
                "accounts: [{accessKey: a, secretKey: null}] > line 1: secretKey: missing",
                "accounts: [{accessKey: a, secretKey: ~}] > line 1: secretKey: missing",
                "accounts: [{accessKey: a, secretKey: ...}] > line 1: secretKey: shorter than 7 characters",
                "accounts: [{accessKey: a, secretKey: made-up, admin: ture}] > line 1: admin: expected true or false",
                "accounts: [{accessKey: a, secretKey: made-up, namesrvPrem: DENY}] > line 1: namesrvPrem: unknown",
                "trusted: [{address: 10.0.0.5, certficate: ops}] > line 1: certficate: unknown (did you mean certificate?)",
                "Accounts: [{accessKey: a, secretKey: made-up}] > line 1: Accounts: unknown (did you mean accounts?)",
                "trustd: [{address: 10.0.0.5}] > line 1: trustd: unknown (did you mean trusted?)",
                "dataVersion: [] > contains no accounts, so the server would deny all requests"
            })
    void invalid_file_is_rejected_with_the_reason(String text, String reason) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("plain_acl.yml")
                .hasMessageContaining(reason);
    }

    @Test
    void line_of_an_unknown_key_is_named() {
        assertThatThrownBy(() -> parse("globalWhiteRemoteAddresses: []\ntrust:\n- address: 10.0.0.5\n"))
                .hasMessage("aclFile: plain_acl.yml: line 2: trust: unknown (did you mean trusted?)");
    }

    @Test
    void tab_at_the_start_of_a_line_is_named() {
        assertThatThrownBy(() -> parse("accounts:\n\t- accessKey: a\n\t  secretKey: made-up\n"))
                .isInstanceOf(IOException.class)
                .hasMessage("aclFile: plain_acl.yml: line 2: invalid YAML"
                        + " (tabs are not allowed at the start of a line: replace them by blanks)");
    }

    @Test
    void yaml_merge_keys_are_supported() throws IOException {
        Accounts accounts = parse("""
                trusted:
                - &office {address: 192.0.2.1, certificate: a}
                - {<<: *office, certificate: b, admin: true}
                """);

        assertThat(accounts.permissionsWithoutSignature(REMOTE_ADDRESS, List.of("b")))
                .hasSize(3);
        assertThat(accounts.permissionsWithoutSignature(new InetSocketAddress("192.0.2.2", 1), List.of("b")))
                .isEmpty();
    }

    @Test
    void byte_order_mark_and_windows_line_ends_are_accepted() throws IOException {
        Accounts accounts =
                parse("\uFEFFaccounts:\r\n- accessKey: a\r\n  secretKey: made-up\r\n  whiteRemoteAddress: null\r\n");

        assertThat(accounts.find("a").orElseThrow().keys()).containsExactly(RequestSignature.key("made-up"));
    }

    @Test
    void to_string_hides_secrets() throws IOException {
        Accounts accounts = parse("accounts: [{accessKey: a, secretKey: made-up}]");

        assertThat(accounts + " " + accounts.find("a").orElseThrow()).doesNotContain("made-up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*made-up", "!made-up", "&made-up", "@made-up", "%made-up", "made-up: x", "!made-up!x"})
    void error_message_hides_a_secret_that_needs_quotes(String secret) {
        assertThatThrownBy(() -> parse("accounts:\n- accessKey: a\n  secretKey: " + secret))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("made-up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "GB18030", "windows-1252"})
    void pasted_file_is_read_in_every_encoding_and_with_every_line_end(String charset) throws IOException {
        String text =
                "# 生产环境 – the staff’s keys\naccounts:\n\u00A0 - accessKey: ops\u00A0\n\u00A0 \u00A0 secretKey: 1234567a\n---\n";
        for (String end : List.of("\n", "\r\n", "\r", "\r\r\n")) {
            byte[] content = text.replace("\n", end).getBytes(Charset.forName(charset));

            assertThat(AccountsFile.parse(Path.of("acl.yml"), content).byAccessKey())
                    .containsKey("ops");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"certificate: \u00A0", "certificate: \u200B", "address: \u00A0"})
    void invisible_condition_trusts_nobody(String condition) {
        byte[] content = ("trusted:\n  - " + condition + "\n    namesrvPerm: ANY\n").getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> AccountsFile.parse(Path.of("acl.yml"), content))
                .hasMessageEndingWith("address: missing (expected: address, certificate or both)");
    }

    @ParameterizedTest
    @CsvSource({"abcdefg, 2", "abcdef, 1"})
    void secret_without_its_invisible_end_is_valid_only_if_it_is_long_enough(String secret, int keys)
            throws IOException {
        Accounts accounts = parse("accounts: [{accessKey: a, secretKey: '" + secret + "\u00A0'}]");

        assertThat(accounts.find("a").orElseThrow().keys()).hasSize(keys);
    }

    @Test
    void secret_needs_seven_characters() throws IOException {
        assertThat(parse("accounts: [{accessKey: a, secretKey: abcdefg}]").find("a"))
                .isPresent();
        assertThatThrownBy(() -> parse("accounts: [{accessKey: a, secretKey: abcdef}]"))
                .hasMessageContaining("shorter than 7 characters");
    }

    @ParameterizedTest
    @CsvSource({"a.example.com, 1", "example.com, 0", "badexample.com, 0", "a.example.com.test, 0"})
    void wildcard_matches_only_certificates_within_its_domain(String name, int permissions) throws IOException {
        assertThat(parse("trusted: [{certificate: '*.example.com'}]")
                        .permissionsWithoutSignature(REMOTE_ADDRESS, List.of(name)))
                .hasSize(permissions);
    }

    @Test
    void file_above_one_mebibyte_is_rejected(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("plain_acl.yml"), new byte[(1 << 20) + 1]);

        assertThatThrownBy(() -> AccountsFile.check(file))
                .hasMessage("aclFile: cannot read " + file + ": larger than 1048576 bytes");
    }
}
