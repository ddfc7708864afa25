package io.namesrv.server.request.access;

import io.namesrv.remoting.protocol.Credentials;
import io.namesrv.server.config.yaml.YamlMap;
import io.namesrv.server.config.yaml.YamlMap.BadYamlException;
import io.namesrv.server.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the account that signs the requests of the command line, and the requests that the name server itself sends.
 * The default file is {@code conf/tools.yml}, as with {@code mqadmin}.
 */
public final class ToolsCredentialsFile {
    private static final String NAME = "conf/tools.yml";
    private static final int BYTES_MAX = 1 << 20;
    private static final String ACCESS_KEY = "accessKey";
    private static final String SECRET_KEY = "secretKey";
    private static final Set<String> KEYS = Set.of(ACCESS_KEY, SECRET_KEY, "securityToken");

    private ToolsCredentialsFile() {}

    /**
     * Reads the account from {@code conf/tools.yml} in an installation directory. Returns an empty result if there is
     * no such file.
     *
     * @throws IOException if the file cannot be read or is invalid
     */
    public static Optional<Credentials> ofHome(Path home) throws IOException {
        Path file = home.resolve(NAME);
        return Files.exists(file) ? read(file) : Optional.empty();
    }

    /** Like {@link #ofHome}, but for a file that was readable before. A failing disk does not count as a deletion. */
    public static Optional<Credentials> reread(Path home) throws IOException {
        Path file = home.resolve(NAME);
        return Files.notExists(file) ? Optional.empty() : read(file);
    }

    /**
     * Reads the account from a file. The result is empty if the file contains neither {@code accessKey} nor {@code
     * secretKey}.
     *
     * @throws IOException if the file cannot be read or is invalid
     */
    public static Optional<Credentials> read(Path file) throws IOException {
        try {
            return YamlMap.read(TextFile.read(file, BYTES_MAX).text(), ToolsCredentialsFile::credentials);
        } catch (BadYamlException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private static Optional<Credentials> credentials(YamlMap map) throws BadYamlException {
        map.rejectUnknownKeys(KEYS);
        if (map.text(ACCESS_KEY).isBlank() && map.text(SECRET_KEY).isBlank()) {
            return Optional.empty();
        }
        map.required(ACCESS_KEY);
        map.required(SECRET_KEY);
        return Optional.of(Credentials.of(
                map.normalizedText(ACCESS_KEY).strip(),
                map.normalizedText(SECRET_KEY).strip()));
    }
}
