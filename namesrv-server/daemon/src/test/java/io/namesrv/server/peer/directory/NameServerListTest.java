package io.namesrv.server.peer.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.server.config.ConfigLoader;
import io.namesrv.server.config.DynamicConfig;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NameServerListTest {
    private final Map<String, List<String>> dns = new HashMap<>();

    @TempDir
    Path home;

    private NameServerList list(String key, Object value) throws Exception {
        Map<String, String> properties = Map.of(
                "user.home", home.toString(), "rocketmq.home.dir", home.toString(), "namesrv." + key, value.toString());
        return new NameServerList(new DynamicConfig(new ConfigLoader(properties, Map.of()).load()), this::resolve);
    }

    private InetAddress[] resolve(String host) throws UnknownHostException {
        List<String> records = dns.get(host);
        if (records == null) {
            throw new UnknownHostException(host);
        }
        return records.stream()
                .map(NetUtil::createInetAddressFromIpAddressString)
                .toArray(InetAddress[]::new);
    }

    private Path write(String text) throws IOException {
        return Files.writeString(home.resolve("nsaddr"), text);
    }

    /** A file takes effect after two checks with the same content. */
    private static List<String> refreshed(NameServerList list) {
        list.refresh();
        list.refresh();
        return list.current();
    }

    @Test
    void file_can_have_lines_separators_and_comments() throws Exception {
        try (NameServerList list =
                list("nsaddrFile", write("\uFEFF# old:1\r\n a:1 # first\r\n\r\nb:2; [::1]:3,a:1;"))) {
            assertThat(list.current()).containsExactly("a:1", "b:2", "[::1]:3");
        }
    }

    @Test
    void invalid_empty_or_missing_file_keeps_the_previous_list() throws Exception {
        try (NameServerList list = list("nsaddrFile", write("a:1"))) {
            write("b:2;c");
            assertThat(refreshed(list)).containsExactly("a:1");
            Path file = write("");
            assertThat(refreshed(list)).containsExactly("a:1");
            Files.delete(file);
            assertThat(refreshed(list)).containsExactly("a:1");
            write("b:2");
            assertThat(refreshed(list)).containsExactly("b:2");
        }
    }

    @Test
    void invalid_file_prevents_the_start() throws Exception {
        Path file = write("a:1\nb\n");
        assertThatThrownBy(() -> list("nsaddrFile", file))
                .hasMessageStartingWith("nsaddrFile: " + file + ":2: address without a port: b");
        write("# none");
        assertThatThrownBy(() -> list("nsaddrFile", file))
                .hasMessage("nsaddrFile: 0 name servers in " + file + ": expected 1..64");
    }

    @Test
    void dns_records_are_sorted_and_survive_a_failed_query() throws Exception {
        try (NameServerList list = list("nsaddrDns", "east.test:9876;west.test:9877")) {
            assertThat(refreshed(list)).isEmpty();

            dns.put("east.test", List.of("10.0.0.2", "fd00::2", "10.0.0.1"));
            dns.put("west.test", List.of("fd00::9"));
            assertThat(refreshed(list)).containsExactly("10.0.0.1:9876", "10.0.0.2:9876", "[fd00::9]:9877");

            dns.put("east.test", List.of("10.0.0.3"));
            dns.remove("west.test");
            assertThat(refreshed(list)).containsExactly("10.0.0.3:9876", "[fd00::9]:9877");
            assertThat(list.problem()).contains("nsaddrDns: cannot resolve west.test:9877");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "GB18030", "windows-1252"})
    void file_is_read_in_every_encoding_and_with_every_line_end(String charset) throws Exception {
        for (String end : List.of("\n", "\r\n", "\r", "\r\r\n")) {
            Path file = Files.write(
                    home.resolve("nsaddr"),
                    "# 生产环境 –\na:1 # one\nb:2\n".replace("\n", end).getBytes(Charset.forName(charset)));
            try (NameServerList list = list("nsaddrFile", file)) {
                assertThat(list.current()).containsExactly("a:1", "b:2");
            }
        }
    }

    @Test
    void more_than_64_dns_records_are_reported() throws Exception {
        dns.put(
                "all.test",
                IntStream.rangeClosed(1, 65).mapToObj(host -> "10.0.0." + host).toList());
        try (NameServerList list = list("nsaddrDns", "all.test:9876")) {
            assertThat(refreshed(list)).hasSize(64);
            assertThat(list.problem()).contains("nsaddrDns: 65 addresses, of which only the first 64 are served");
        }
    }
}
