package io.namesrv.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.NeedsPosix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JvmOptionComparatorTest {
    private static final String MODE = "tls.server.mode";
    private static final String FILE = "tls.config.file";
    private static final String PASSWORD = "tls.server.keyPassword";
    private static final String FRAME_LENGTH = "com.rocketmq.remoting.frameMaxLength";

    @TempDir
    private Path directory;

    private List<String> compare(Map<String, String> old, Map<String, String> ours, String... settings) {
        return new JvmOptionComparator(old, Map.of(), directory.resolve("bin"))
                .compare(ours, Map.of(), TestConfig.of(settings));
    }

    @Test
    void missing_and_different_options_are_reported_with_the_option_to_set() {
        Map<String, String> old = Map.of(MODE, "enforcing", FRAME_LENGTH, "33554432");

        assertThat(compare(old, Map.of(MODE, "disabled")))
                .containsExactly(
                        "tls.server.mode: the old server has enforcing, but namesrv has disabled; set this option in JAVA_OPT: -Dtls.server.mode=enforcing",
                        FRAME_LENGTH
                                + ": the old server has 33554432, but namesrv has 16777216; set this option in JAVA_OPT: -D"
                                + FRAME_LENGTH + "=33554432");
        assertThat(compare(old, old)).isEmpty();
    }

    @Test
    void options_that_lose_nothing_are_not_reported() {
        Map<String, String> old = Map.of(
                MODE,
                "permissive",
                "tls.test.mode.enable",
                "TRUE",
                FRAME_LENGTH,
                "33554432",
                "user.home",
                "/data",
                "rocketmq.home.dir",
                "/opt/rocketmq",
                "tls.unknown",
                "1",
                "com.rocketmq.remoting.clientAsyncSemaphoreValue",
                "1");

        assertThat(compare(old, Map.of("rocketmq.serialize.type", "ROCKETMQ"), "frameMaxLength=33554432"))
                .isEmpty();
    }

    @Test
    void passwords_are_compared_but_not_shown() {
        Map<String, String> old = Map.of(PASSWORD, "first");
        String repair = "; set this option in JAVA_OPT: -Dtls.server.keyPassword=***";

        assertThat(compare(old, Map.of()))
                .containsExactly(PASSWORD + ": the old server has ***, but namesrv has no value" + repair);
        assertThat(compare(old, Map.of(PASSWORD, "second")))
                .containsExactly(PASSWORD + ": the old server has ***, but namesrv has another value" + repair);
        assertThat(compare(old, old)).isEmpty();
    }

    @Test
    @NeedsPosix
    void paths_are_equal_if_they_lead_to_the_same_file_from_any_directory() throws Exception {
        Files.createDirectory(directory.resolve("bin"));
        Path file = Files.createFile(directory.resolve("tls.properties"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);
        Path copy = Files.copy(file, directory.resolve("copy"));
        Path relative = Path.of("").toAbsolutePath().relativize(file);
        Map<String, String> old = Map.of(FILE, "../tls.properties");

        assertThat(compare(old, Map.of(FILE, link.toString()))).isEmpty();
        for (Path other : List.of(copy, relative)) {
            assertThat(compare(old, Map.of(FILE, other.toString())))
                    .containsExactly(FILE + ": the old server has " + file + ", but namesrv has " + other
                            + "; set this option in JAVA_OPT: -D" + FILE + "=" + file);
        }
    }

    @Test
    void invalid_value_of_the_old_server_is_reported_until_namesrv_has_its_own() {
        Map<String, String> old = Map.of("tls.enable", "ture");

        assertThat(compare(old, Map.of()))
                .containsExactly(
                        "tls.enable: the old server has ture, which namesrv does not accept; set -Dtls.enable in JAVA_OPT to a valid value");
        assertThat(compare(old, Map.of("tls.enable", "false"))).isEmpty();
    }

    @Test
    void mode_of_apaches_server_is_permissive_unless_it_has_the_exact_spelling() {
        for (Map<String, String> old :
                List.<Map<String, String>>of(Map.of(), Map.of(MODE, "ENFORCING"), Map.of(MODE, "enforce"))) {
            assertThat(compare(old, Map.of())).isEmpty();
            assertThat(compare(old, Map.of(MODE, "enforcing")))
                    .containsExactly(
                            "tls.server.mode: the old server has permissive, but namesrv has enforcing; remove it from your JVM options and your TLS file, and set this option in JAVA_OPT: -Dtls.server.mode=permissive");
        }
    }

    @Test
    void mode_of_an_old_namesrv_counts_in_upper_case_too() {
        assertThat(compare(Map.of(MODE, "ENFORCING", "namesrv.compat", "any"), Map.of()))
                .singleElement()
                .asString()
                .endsWith(" -Dtls.server.mode=enforcing");
    }

    @ParameterizedTest
    @CsvSource({
        "tls.server.need.client.auth, require, none",
        "tls.server.authClient, true, false",
        "tls.client.authServer, true, false",
        "tls.test.mode.enable, true, false",
        "tls.enable, true, false"
    })
    void value_with_blanks_or_quotes_counts_as_apaches_server_reads_it(String name, String value, String effective) {
        for (String text : List.of(value + "\r", '"' + value + '"')) {
            assertThat(compare(Map.of(name, text), Map.of(name, text)))
                    .containsExactly(name + ": the old server has " + effective + ", but namesrv has " + value
                            + "; set this option in JAVA_OPT: -D" + name + "=" + effective);
            assertThat(compare(Map.of(name, text), Map.of(name, effective))).isEmpty();
            assertThat(compare(Map.of(name, text, "namesrv.compat", "any"), Map.of(name, text)))
                    .isEmpty();
        }
        assertThat(compare(Map.of(name, value.toUpperCase(Locale.ROOT)), Map.of(name, value)))
                .isEmpty();
    }

    @Test
    @NeedsPosix
    void options_of_the_jdks_tls_are_compared_without_showing_passwords() throws Exception {
        Files.createDirectory(directory.resolve("bin"));
        Path store = Files.createFile(directory.resolve("trust.jks"));
        Map<String, String> old = new HashMap<>(Map.of(
                "javax.net.ssl.keyStore", "NONE",
                "javax.net.ssl.keyStorePassword", "first",
                "javax.net.ssl.trustStore", "../trust.jks",
                "javax.net.ssl.trustStorePassword", "second",
                "javax.net.ssl.trustStoreType", "JKS"));
        Map<String, String> ours = new HashMap<>(old);
        ours.put("javax.net.ssl.trustStore", store.toString());

        assertThat(compare(old, Map.of()))
                .noneMatch(message -> message.contains("first") || message.contains("second"))
                .map(message -> message.replaceFirst(".* JAVA_OPT: -Djavax.net.ssl.", ""))
                .containsExactly(
                        "keyStore=NONE",
                        "keyStorePassword=***",
                        "trustStore=" + store,
                        "trustStorePassword=***",
                        "trustStoreType=JKS");
        assertThat(compare(old, ours)).isEmpty();
        old.put(MODE, "disabled");
        assertThat(compare(old, Map.of(MODE, "disabled"))).isEmpty();
    }

    @Test
    void order_of_the_tls_versions_does_not_matter() {
        assertThat(compare(Map.of("tls.protocols", "TLSv1.2,TLSv1.3"), Map.of()))
                .isEmpty();
        assertThat(compare(Map.of("tls.protocols", "TLSv1.2"), Map.of()))
                .singleElement()
                .asString()
                .endsWith(" -Dtls.protocols=TLSv1.2");
    }

    @Test
    void missing_key_of_the_old_server_can_be_replaced_by_an_empty_value() {
        String key = "tls.client.keyPath";
        Map<String, String> old = Map.of(key, directory.resolve("missing.key").toString());

        assertThat(compare(old, Map.of()))
                .singleElement()
                .asString()
                .endsWith(" to a copy, or to an empty value if the old server has never had one");
        assertThat(compare(old, Map.of(key, ""))).isEmpty();
    }

    @Test
    void missing_file_of_the_old_server_is_reported_until_namesrv_has_its_own() throws Exception {
        Path missing = directory.resolve("missing.properties");
        Map<String, String> old = Map.of(FILE, missing.toString());

        assertThat(compare(old, Map.of()))
                .containsExactly(FILE + ": the old server has " + missing + ", which does not exist; set -D" + FILE
                        + " in JAVA_OPT to a copy, or to an empty file if the old server has never had one");
        assertThat(compare(
                        old,
                        Map.of(
                                FILE,
                                Files.createFile(directory.resolve("empty")).toString())))
                .isEmpty();
    }

    @Test
    void other_tls_options_do_not_count_if_the_old_server_uses_no_tls() {
        Map<String, String> ours = Map.of(MODE, "disabled");

        assertThat(compare(Map.of(MODE, "disabled", "tls.test.mode.enable", "false"), ours))
                .isEmpty();
        assertThat(compare(Map.of(MODE, "disabled", "tls.test.mode.enable", "false", "tls.enable", "true"), ours))
                .map(message -> message.replaceFirst(".* ", ""))
                .containsExactly("-Dtls.enable=true", "-Dtls.test.mode.enable=false");
    }

    @Test
    void namesrv_may_enable_tls_for_its_peers_only_if_the_old_server_enforces_it() {
        assertThat(compare(
                        Map.of(MODE, "enforcing", "tls.enable", "false"),
                        Map.of(MODE, "enforcing", "tls.enable", "true")))
                .isEmpty();
        assertThat(compare(Map.of("tls.enable", "false"), Map.of("tls.enable", "true")))
                .singleElement()
                .asString()
                .endsWith(" -Dtls.enable=false");
    }

    @Test
    void serialize_type_can_come_from_the_environment() {
        Map<String, String> environment = Map.of("ROCKETMQ_SERIALIZE_TYPE", "ROCKETMQ");
        var comparator = new JvmOptionComparator(Map.of(), environment, directory);

        assertThat(comparator.compare(Map.of(), Map.of(), TestConfig.of()))
                .singleElement()
                .asString()
                .endsWith(" -Drocketmq.serialize.type=ROCKETMQ");
        assertThat(comparator.compare(Map.of(), environment, TestConfig.of())).isEmpty();
    }
}
