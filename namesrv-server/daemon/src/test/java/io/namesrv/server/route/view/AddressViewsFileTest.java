package io.namesrv.server.route.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.namesrv.server.config.TestConfig;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.support.Checkout;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AddressViewsFileTest {
    private static final String VIEW = "views:\n- name: a\n  port: 9877\n";
    private static final String EXPECTED_ADDRESS = " (expected: HOST:PORT or [IPV6]:PORT, with a port of 1..65535)";
    private static final String EXPECTED_EXPRESSION =
            " (expected: {port+N}, {port-N}, {id+N} or {id-N}, with N of 0..65534)";
    private static final Broker MASTER = new Broker("c1", "b1", 0, "10.0.0.1:10911");
    private static final Broker SLAVE = new Broker("c1", "b1", 1, "10.0.0.2:10911");

    private static List<AddressView> parse(String text) throws IOException {
        return parse(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<AddressView> parse(byte[] content) throws IOException {
        return AddressViewsFile.parse(Path.of("views.yml"), content, TestConfig.of());
    }

    private static AddressMapping mapping(String rules) throws IOException {
        return parse(VIEW + rules.indent(2)).get(0).mapping();
    }

    static Stream<Arguments> invalidFiles() {
        return Stream.of(
                arguments("", "line 1: views: missing (for no views, write views: [])"),
                arguments("views:\n", "line 1: views: missing (for no views, write views: [])"),
                arguments("Views: []", "line 1: Views: unknown (did you mean views?)"),
                arguments("views:\n  a: {port: 1}", "line 1: views: not a list (expected: - before each entry)"),
                arguments("views: [" + "{},".repeat(65) + "]", "line 1: views: more than 64 views"),
                arguments("views:\n- port: 1", "line 2: name: missing"),
                arguments("views:\n- name: a b", "line 2: name: expected up to 64 characters of A-Z a-z 0-9 . _ -"),
                arguments(
                        "views:\n- name: none", "line 2: name: none is reserved for the clients outside of all views"),
                arguments("views:\n- name: a", "line 2: networks: missing (expected: networks, port or both)"),
                arguments(VIEW + "- name: a", "line 4: name: duplicate view a"),
                arguments(VIEW + "- {name: b, port: 9877}", "line 4: port: 9877 is already used by view a in line 3"),
                arguments(VIEW + "- {name: b, port: 9876}", "line 4: port: 9876 is already used by listenPort"),
                arguments(VIEW + "- {name: b, port: 65536}", "line 4: port: 65536 (expected: 1..65535)"),
                arguments(
                        VIEW + "  networks: 10.0.0.0/8\n- name: b\n  networks:\n  - ::1\n  - 10.1.0.0/16",
                        "line 8: networks: 10.1.0.0/16 overlaps 10.0.0.0/8 of view a in line 4 (use except to separate them)"),
                arguments(
                        VIEW + "  networks: fd00:1::/32\n- name: b\n  networks: fd00::/8",
                        "line 6: networks: fd00::/8 overlaps fd00:1::/32 of view a in line 4 (use except to separate them)"));
    }

    @ParameterizedTest
    @MethodSource("invalidFiles")
    void invalid_file_is_rejected_with_line_and_cause(String text, String message) {
        assertThatThrownBy(() -> parse(text)).hasMessage("addressViewsFile: views.yml: " + message);
    }

    static Stream<Arguments> invalidKeys() {
        return Stream.of(
                arguments("network: 10.0.0.0/8", "network: unknown (did you mean networks?)"),
                arguments(
                        "networks: 10.0.*",
                        "networks: invalid address range: 10.0.* (expected: an address, or a range such as 10.0.0.0/8)"),
                arguments("networks: " + "10.0.0.1,".repeat(1025), "networks: more than 1024 networks in the file"),
                arguments("except: 10.0.0.0/8", "except: 10.0.0.0/8 is not part of a network of this view"),
                arguments("pattern: “{broker}.mq:{port}”", "curly quote (expected: straight ASCII quotes)"),
                arguments("brokers: {b1：a:1}", "full-width colon (expected: an ASCII colon and a blank)"),
                arguments("pattern: {broker}.mq:{port}", "invalid YAML (a text with special characters needs quotes)"),
                arguments(
                        "pattern: '{name}:1'",
                        "pattern: unknown placeholder {name} (expected: {cluster}, {broker}, {id}, {host}, {port})"),
                arguments("pattern: 'mq:{port*2}'", "pattern: invalid expression {port*2}" + EXPECTED_EXPRESSION),
                arguments("pattern: 'mq:{port+}'", "pattern: invalid expression {port+}" + EXPECTED_EXPRESSION),
                arguments(
                        "pattern: 'mq:{port+20,000}'",
                        "pattern: invalid expression {port+20,000}" + EXPECTED_EXPRESSION),
                arguments("pattern: 'mq:{port+id}'", "pattern: invalid expression {port+id}" + EXPECTED_EXPRESSION),
                arguments(
                        "pattern: 'mq:{port+65535}'", "pattern: invalid expression {port+65535}" + EXPECTED_EXPRESSION),
                arguments("pattern: '{host+1}:1'", "pattern: invalid expression {host+1}" + EXPECTED_EXPRESSION),
                arguments("pattern: '${broker}:1'", "pattern: invalid address: ${broker}:1" + EXPECTED_ADDRESS),
                arguments("pattern: '{broker}.mq'", "pattern: address without a port: {broker}.mq" + EXPECTED_ADDRESS),
                arguments(
                        "pattern: mq-{id}:1",
                        "pattern: gives different brokers the same address (expected: {broker}, {host} or {port} in the pattern)"),
                arguments("addresses: {old: 'mq:1'}", "old: address without a port: old" + EXPECTED_ADDRESS),
                arguments("addresses: {'old:1': 'mq:1', 'OLD:1': 'mq:2'}", "OLD:1: duplicate key"),
                arguments("brokers: {b1: mq}", "b1: address without a port: mq" + EXPECTED_ADDRESS),
                arguments("brokers: {b1: 'mq:0'}", "b1: invalid address: mq:0" + EXPECTED_ADDRESS),
                arguments("brokers: {b1: '10.0.1:1'}", "b1: invalid address: 10.0.1:1" + EXPECTED_ADDRESS),
                arguments("brokers: {b1: 'fd00::1:2'}", "b1: invalid address: fd00::1:2" + EXPECTED_ADDRESS),
                arguments(
                        "brokers: {b1: {master: 'mq:1'}}",
                        "master: not a broker ID (expected: 0 for the master, 1 or more for a slave)"),
                arguments(
                        "brokers: {b1: 'mq:1', b2: 'MQ:1'}", "b2: MQ:1 is already the address of the broker in line 4"),
                arguments("unmapped: drop", "unmapped: expected keep or omit"),
                arguments("unmapped: omit", "unmapped: omits all brokers (expected: addresses, brokers or pattern)"));
    }

    @ParameterizedTest
    @MethodSource("invalidKeys")
    void invalid_key_of_a_view_is_rejected_with_line_and_cause(String line, String message) {
        assertThatThrownBy(() -> mapping(line)).hasMessage("addressViewsFile: views.yml: line 4: " + message);
    }

    @Test
    void deeply_nested_file_is_rejected() {
        assertThatThrownBy(() -> parse("- ".repeat(200_000)))
                .hasMessage("addressViewsFile: views.yml: invalid YAML (nested too deeply)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "GBK"})
    void file_from_a_windows_editor_is_read(Charset charset) throws IOException {
        String text = (charset.name().equals("GBK") ? "" : "\uFEFF") + VIEW + "  brokers: # 办公室\n    b1: mq:1  \n";

        AddressView view = parse(text.replace("\n", "\r\n").getBytes(charset)).get(0);

        assertThat(view.mapping().addressOf(MASTER)).contains("mq:1");
    }

    @ParameterizedTest
    @CsvSource({
        "10.8.0.1, 9876, vpn",
        "10.8.0.1, 9877, vpn",
        "::ffff:10.8.0.1, 9876, vpn",
        "fd00:8::1, 9876, vpn",
        "192.0.2.1, 9877, docker",
        "192.0.2.1, 9876, public",
        "2001:db8::1, 9876, public",
        "10.0.0.1, 9878, public",
        "10.0.0.1, 9876, none",
        "fd00:9::1, 9876, none"
    })
    void first_matching_view_is_selected(String source, int port, String expected) throws IOException {
        AddressViews views = new AddressViews();
        views.replace(parse("""
                views:
                  - {name: vpn, networks: "10.8.0.0/16; 10.8.0.1, fd00:8::/32"}
                  - {name: docker, port: 9877}
                  - {name: public, networks: [0.0.0.0/0, "2000::/3"], except: [10.0.0.0/8], port: 9878}
                """));

        assertThat(views.select(NetUtil.createInetAddressFromIpAddressString(source), port)
                        .name())
                .isEqualTo(expected);
    }

    @Test
    void address_has_priority_over_name_and_name_over_pattern() throws IOException {
        AddressMapping mapping = mapping("""
                pattern: "{broker}-{id}.{cluster}.{host}.example:{port}"
                brokers:
                  b1: {0: "name:1", 1: "name:2"}
                addresses:
                  10.0.0.1:10911: address:1
                  "[fd00::1]:10911": "[2001:db8::1]:1"
                """);

        assertThat(mapping.addressOf(MASTER)).contains("address:1");
        assertThat(mapping.addressOf(SLAVE)).contains("name:2");
        assertThat(mapping.addressOf(new Broker("c1", "b1", 2, "pod:7"))).contains("b1-2.c1.pod.example:7");
        assertThat(mapping.addressOf(new Broker("c1", "b2", 0, "FD00:0:0:0:0:0:0:1:10911")))
                .contains("[2001:db8::1]:1");
    }

    @Test
    void conflicts_with_registered_brokers_name_the_rule() throws IOException {
        List<Broker> group = List.of(MASTER, SLAVE);
        String both = "line 4: b1 (id 0, 10.0.0.1:10911) and b1 (id 1, 10.0.0.2:10911) get the same address ";

        assertThat(mapping("pattern: '{broker}-{id}:1'").findConflicts(group)).isEmpty();
        assertThat(mapping("pattern: '{broker}:1'").findConflicts(group))
                .extractingByKey(MASTER)
                .extracting(Phrase::text)
                .isEqualTo(both + "b1:1");
        assertThat(mapping("brokers: {b1: '10.0.0.2:10911'}").findConflicts(group))
                .extractingByKey(MASTER)
                .extracting(Phrase::text)
                .isEqualTo(both + "10.0.0.2:10911");
        assertThat(mapping("pattern: mq:3{port}").findConflicts(group))
                .extractingByKey(MASTER)
                .extracting(Phrase::text)
                .isEqualTo("line 4: b1 (id 0, 10.0.0.1:10911) gets the invalid address mq:310911");
    }

    @ParameterizedTest
    @CsvSource({
        "mq:{port+20000}, mq:30911",
        "mq:{port-10910}, mq:1",
        "mq:{ port + 1 }, mq:10912",
        "{broker}-{id-1}:{id+30000}, b1-0:30001"
    })
    void pattern_adds_to_the_port_and_the_id(String pattern, String expected) throws IOException {
        assertThat(mapping("pattern: '" + pattern + "'").addressOf(SLAVE)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"+60000, 70911", "-10911, 0", "-20000, -9089"})
    void sum_that_is_no_port_is_a_conflict_and_maps_nothing(String offset, String sum) throws IOException {
        AddressMapping mapping = mapping("pattern: 'mq:{port" + offset + "}'");

        assertThat(mapping.addressOf(MASTER)).contains(MASTER.address());
        assertThat(mapping.findConflicts(List.of(MASTER)))
                .extractingByKey(MASTER)
                .extracting(Phrase::text)
                .isEqualTo("line 4: b1 (id 0, 10.0.0.1:10911) gets the invalid address mq:" + sum);
    }

    @Test
    void rules_without_a_registered_broker_are_found() throws IOException {
        AddressMapping mapping = mapping("brokers:\n  b1: mq:1\n  bl: mq:2\naddresses:\n  old:1: mq:3");

        assertThat(mapping.unusedRules(List.of(MASTER, SLAVE)).values()).containsExactlyInAnyOrder(6, 8);
    }

    @Test
    void examples_of_the_documentation_are_valid() throws IOException {
        List<String> examples = Pattern.compile("(?s)```yaml\n(views:.*?)```")
                .matcher(Files.readString(Checkout.root().resolve("docs/views.md")))
                .results()
                .map(example -> example.group(1))
                .toList();

        assertThat(examples)
                .isNotEmpty()
                .allSatisfy(example -> assertThat(parse(example)).isNotEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b1: a.example.com\uFF1A1",
                "\u00A0b1: a.example.com:1\u00A0",
                "b1\u200B:\u3000a\u3002example.com:1",
                "b1: a.example.com:1\u00A0# note"
            })
    void pasted_rule_is_read_like_a_clean_one(String rule) throws IOException {
        assertThat(mapping("networks: [10.0.0.0/8\uFF0C\u00A0::1]\nbrokers:\n  b0: b:1\n  " + rule)
                        .addressOf(MASTER))
                .contains("a.example.com:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "GB18030", "Big5", "Shift_JIS", "windows-1252"})
    void file_is_read_in_every_encoding_and_with_every_line_end(String charset) throws IOException {
        for (String end : List.of("\n", "\r\n", "\r", "\r\r\n")) {
            String text = "# 北京 – the staff’s laptops\n" + VIEW + "  brokers:\n    b1: a:1 # 上海\n";

            assertThat(parse(text.replace("\n", end).getBytes(Charset.forName(charset)))
                            .get(0)
                            .mapping()
                            .addressOf(MASTER))
                    .contains("a:1");
        }
    }

    @Test
    void section_without_rules_and_address_as_a_name_are_warnings() throws IOException {
        assertThat(mapping("addresses:\nbrokers:\n  10.0.0.1:10911: a:1").warnings())
                .containsExactly(
                        "line 4: addresses: has no rules",
                        "line 6: 10.0.0.1:10911 is an address, not a broker name (move the rule to addresses)");
    }

    @Test
    void member_can_be_named_as_the_commands_print_it() throws IOException {
        AddressMapping mapping = mapping("brokers: {b1/0: 'mq:1', b1/1: 'mq:2'}");

        assertThat(mapping.addressOf(MASTER)).contains("mq:1");
        assertThat(mapping.addressOf(SLAVE)).contains("mq:2");
        assertThatThrownBy(() -> mapping("brokers: {b1: 'mq:1', b1/0: 'mq:2'}"))
                .hasMessageEndingWith("line 4: b1/0: another rule names the same broker");
    }

    @Test
    void wildcard_target_loads_with_a_warning() throws IOException {
        AddressMapping mapping = mapping("""
                addresses: {'10.0.0.9:1': '[0::0]:1'}
                brokers: {b1: '0.0.0.0:2', b2: {1: '0.0.0.0:3'}, b3: '127.0.0.1:4'}
                pattern: '0.0.0.0:{port}'""");
        String problem = " is a wildcard address (expected: an address that clients can connect to)";

        assertThat(mapping.addressOf(MASTER)).contains("0.0.0.0:2");
        assertThat(mapping.warnings())
                .containsExactly(
                        "line 4: [0::0]:1" + problem,
                        "line 5: 0.0.0.0:2" + problem,
                        "line 5: 0.0.0.0:3" + problem,
                        "line 6: 0.0.0.0:{port}" + problem);
    }
}
