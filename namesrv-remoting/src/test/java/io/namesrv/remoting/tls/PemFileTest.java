package io.namesrv.remoting.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads keys and certificates from files that OpenSSL and editors write. */
class PemFileTest {
    private static final Path KEYS = Path.of("src/test/resources/keys");
    private static final String PASSWORD = "123456";

    @TempDir
    Path directory;

    private static PrivateKey readKey(Path path, String password) throws IOException {
        return PrivateKeyReader.read(
                PemFile.read("tls.server.keyPath", Optional.of(path)), password, "tls.server.keyPassword");
    }

    private static PrivateKey readKey(String name, String password) throws IOException {
        return readKey(KEYS.resolve(name + ".pem"), password);
    }

    private List<X509Certificate> readCertificates(byte[] content) throws IOException {
        return PemFile.read("tls.server.certPath", Optional.of(Files.write(directory.resolve("cert.pem"), content)))
                .certificates();
    }

    /** Equal keys can have different encodings. */
    private static BigInteger secretNumber(PrivateKey key) {
        return key instanceof ECPrivateKey ec ? ec.getS() : ((RSAPrivateKey) key).getPrivateExponent();
    }

    @ParameterizedTest
    @CsvSource({
        "rsa-pkcs1, rsa-pkcs8",
        "rsa-pkcs1-aes256, rsa-pkcs8",
        "rsa-pkcs1-des3, rsa-pkcs8",
        "rsa-pkcs8-aes256, rsa-pkcs8",
        "rsa-pkcs8-des3, rsa-pkcs8",
        "rsa-pkcs8-rc4, rsa-pkcs8",
        "rsa-pkcs8-pbes1-des3, rsa-pkcs8",
        "ec-sec1, ec-pkcs8"
    })
    void key_is_read_in_every_format(String name, String plain) throws IOException {
        assertThat(secretNumber(readKey(name, PASSWORD))).isEqualTo(secretNumber(readKey(plain, "")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsa-pkcs1-aes256",
                "rsa-pkcs1-des3",
                "rsa-pkcs8-aes256",
                "rsa-pkcs8-des3",
                "rsa-pkcs8-rc4",
                "rsa-pkcs8-pbes1-des3"
            })
    void missing_and_wrong_passwords_are_named(String name) {
        assertThatThrownBy(() -> readKey(name, ""))
                .isInstanceOf(IOException.class)
                .hasMessage("tls.server.keyPath: " + KEYS.resolve(name + ".pem")
                        + ": the private key is encrypted: set tls.server.keyPassword");
        assertThatThrownBy(() -> readKey(name, "wrong"))
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith(": wrong password for the private key: check tls.server.keyPassword");
    }

    @Test
    void error_for_unsupported_encryption_contains_the_command_to_convert_the_key() {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> readKey("rsa-pkcs8-scrypt", PASSWORD))
                .withMessageContaining("tls.server.keyPath: " + KEYS.resolve("rsa-pkcs8-scrypt.pem"))
                .withMessageContaining("openssl pkcs8 -topk8 -v2 aes256 -in OLD -out NEW");
    }

    @Test
    void key_and_certificates_can_be_in_one_file() throws IOException {
        TestCertificates pair = TestCertificates.write(directory, "pair");
        Path both = Files.writeString(
                directory.resolve("both.pem"),
                "Bag Attributes\n" + Files.readString(pair.key()) + "subject=CN = localhost\n"
                        + Files.readString(pair.cert()));

        assertThat(PemFile.read("tls.server.certPath", Optional.of(both)).certificates())
                .containsExactly(pair.certificate());
        assertThat(readKey(both, "")).isEqualTo(readKey(pair.key(), ""));
    }

    @Test
    void certificates_are_read_as_editors_and_scripts_save_them() throws Exception {
        TestCertificates pair = TestCertificates.write(directory, "pair");
        X509Certificate certificate = pair.certificate();
        String text = Files.readString(pair.cert());

        assertThat(readCertificates(("\uFEFF" + text).getBytes(StandardCharsets.UTF_8)))
                .containsExactly(certificate);
        assertThat(readCertificates(("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE)))
                .containsExactly(certificate);
        assertThat(readCertificates(text.replace("\n", "\r\n").getBytes(StandardCharsets.US_ASCII)))
                .containsExactly(certificate);
        assertThat(readCertificates((text.strip() + text).getBytes(StandardCharsets.US_ASCII)))
                .containsExactly(certificate, certificate);
        assertThat(readCertificates(certificate.getEncoded())).containsExactly(certificate);
    }

    @Test
    void truncated_file_is_rejected() throws IOException {
        String text = Files.readString(TestCertificates.write(directory, "pair").cert());

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> readCertificates(
                        (text + text.substring(0, text.length() - 40)).getBytes(StandardCharsets.US_ASCII)))
                .withMessageContaining(
                        "cert.pem: line " + (text.lines().count() + 1) + ": the block CERTIFICATE is incomplete");
    }

    @Test
    void files_with_other_content_are_rejected_with_their_setting_and_content() throws IOException {
        TestCertificates pair = TestCertificates.write(directory, "pair");

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> readKey(pair.cert(), ""))
                .withMessage("tls.server.keyPath: " + pair.cert() + ": contains no private key (found: CERTIFICATE)");
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> readCertificates(Files.readAllBytes(pair.key())))
                .withMessageEndingWith("cert.pem: contains no certificate (found: PRIVATE KEY)");
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> readCertificates(new byte[] {1, 2, 3}))
                .withMessageEndingWith("cert.pem: contains no certificate (found: no text in PEM format)");
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> readKey(directory, ""))
                .withMessageContaining("tls.server.keyPath: " + directory + " cannot be read: ");
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> readKey(directory.resolve("missing"), ""))
                .withMessageEndingWith("missing cannot be read: no such file");
    }
}
