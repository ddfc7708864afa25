package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.support.Distribution;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the SBOM and the NOTICE file describe the jars of the distribution. */
final class PackedJarsIT {
    private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");
    private static final Pattern JAR_AND_LICENCE = Pattern.compile(" {4}([a-z0-9-]+) +(\\S.*)");

    private final Path tree = Distribution.root();
    private JSONObject sbom;

    @BeforeEach
    void setUp() throws IOException {
        sbom = JSON.parseObject(Files.readString(tree.resolve("sbom.cdx.json")));
    }

    @Test
    void sbom_lists_every_jar_with_its_hash_and_no_other() throws Exception {
        assertThat(components().stream().collect(Collectors.toMap(PackedJarsIT::fileName, PackedJarsIT::sha256)))
                .isEqualTo(packedJars());
    }

    @Test
    void sbom_contains_nothing_that_changes_with_each_build() {
        assertThat(sbom).doesNotContainKey("serialNumber");
        assertThat(sbom.getJSONObject("metadata")).doesNotContainKey("timestamp");
        assertThat(sbom.toString()).doesNotContain(System.getProperty("namesrv.home"));
    }

    @Test
    void notice_contains_the_licence_of_every_third_party_jar() throws IOException {
        Map<String, String> noticeLicences = new TreeMap<>();
        for (String line : Files.readAllLines(tree.resolve("NOTICE"))) {
            Matcher entry = JAR_AND_LICENCE.matcher(line);
            if (entry.matches()) {
                noticeLicences.put(entry.group(1), entry.group(2));
            }
        }

        Map<String, String> licences = new TreeMap<>();
        for (JSONObject component : components()) {
            if (!component.getString("group").equals("io.namesrv")) {
                licences.put(component.getString("name"), licence(component));
            }
        }
        assertThat(noticeLicences).isEqualTo(licences);
    }

    private List<JSONObject> components() {
        return sbom.getJSONArray("components").toList(JSONObject.class);
    }

    private static String fileName(JSONObject component) {
        if (component.getString("purl").contains("classifier=apache-main")) {
            return "apache-main-" + component.getString("version") + ".jar"; // renamed by the assembly
        }
        Matcher classifier = CLASSIFIER.matcher(component.getString("purl"));
        return component.getString("name") + "-" + component.getString("version")
                + (classifier.find() ? "-" + classifier.group(1) : "") + ".jar";
    }

    private static String sha256(JSONObject component) {
        return component.getJSONArray("hashes").toList(JSONObject.class).stream()
                .filter(hash -> hash.getString("alg").equals("SHA-256"))
                .map(hash -> hash.getString("content"))
                .collect(Collectors.joining());
    }

    private static String licence(JSONObject component) {
        return component.getJSONArray("licenses").toList(JSONObject.class).stream()
                .map(choice -> choice.getJSONObject("license").getString("id"))
                .collect(Collectors.joining(" or "));
    }

    /** Returns the SHA-256 hashes of the packed jars by file name. */
    private Map<String, String> packedJars() throws IOException, NoSuchAlgorithmException {
        Map<String, String> packed = new TreeMap<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(tree.resolve("lib"), "*.jar")) {
            for (Path jar : jars) {
                byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
                packed.put(jar.getFileName().toString(), HexFormat.of().formatHex(digest));
            }
        }
        return packed;
    }
}
