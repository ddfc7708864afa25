package io.namesrv.system.peers;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A private key and its certificate, created with the JDK's keytool and written as PEM files. */
public final class KeyFiles {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final char[] PASSWORD = "changeit".toCharArray();

    private final Path directory;
    private final Path store;

    private KeyFiles(Path directory, Path store) {
        this.directory = directory;
        this.store = store;
    }

    /** Creates a new key and certificate. The directory also gets their key store. */
    public static KeyFiles create(Path directory, String name) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        KeyFiles files = new KeyFiles(directory, directory.resolve(name + ".p12"));
        files.keytool("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-validity", "30");
        return files;
    }

    /** Replaces the certificate by a new one for the same key. */
    public void renewCertificate() throws IOException, InterruptedException {
        keytool("-selfcert", "-validity", "60");
    }

    private void keytool(String command, String... options) throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of(BuildPaths.jdk().resolve("bin/keytool").toString(), command));
        arguments.addAll(List.of("-alias", "server", "-dname", "CN=localhost"));
        arguments.addAll(List.of("-keystore", store.toString(), "-storetype", "PKCS12", "-storepass", "changeit"));
        arguments.addAll(List.of(options));
        try (ChildProcess tool = ChildProcess.start("keytool", directory, Map.of(), arguments)) {
            if (tool.awaitExit(LIMIT) != 0) {
                throw tool.failure("keytool failed");
            }
        }
    }

    public X509Certificate certificate() throws IOException, GeneralSecurityException {
        return (X509Certificate) loadKeyStore().getCertificate("server");
    }

    public void writeKey(Path file) throws IOException, GeneralSecurityException {
        write(file, "PRIVATE KEY", loadKeyStore().getKey("server", PASSWORD).getEncoded());
    }

    public void writeCertificate(Path file) throws IOException, GeneralSecurityException {
        write(file, "CERTIFICATE", certificate().getEncoded());
    }

    private KeyStore loadKeyStore() throws IOException, GeneralSecurityException {
        KeyStore keyStore = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keyStore.load(in, PASSWORD);
        }
        return keyStore;
    }

    /** Replaces the file atomically, so that a reader sees the previous or the new content. */
    private static void write(Path file, String kind, byte[] der) throws IOException {
        String text = "-----BEGIN " + kind + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + kind + "-----\n";
        Path temporaryFile = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(temporaryFile, text, StandardCharsets.US_ASCII);
        Files.move(temporaryFile, file, ATOMIC_MOVE, REPLACE_EXISTING);
    }
}
