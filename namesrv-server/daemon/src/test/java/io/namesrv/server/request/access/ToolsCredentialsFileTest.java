package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.namesrv.remoting.protocol.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolsCredentialsFileTest {
    @TempDir
    Path directory;

    private Optional<Credentials> read(String text) throws IOException {
        return ToolsCredentialsFile.read(Files.writeString(directory.resolve("tools.yml"), text));
    }

    @Test
    void account_is_read_as_by_mqadmin() throws IOException {
        assertThat(read("accessKey: operators\nsecretKey: 012345670\n"))
                .contains(Credentials.of("operators", "2739128"));
        assertThat(read("# accessKey: operators\n")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "{accesskey: operators, secretKey: made-up} > accesskey: unknown (did you mean accessKey?)",
                "{accessKey: operators} > secretKey: missing",
                "{secretKey: made-up} > accessKey: missing",
                "accounts: [] > accounts: unknown (expected: accessKey, secretKey"
            })
    void file_without_a_complete_account_is_rejected(String text, String reason) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("tools.yml: line 1: " + reason);
    }
}
