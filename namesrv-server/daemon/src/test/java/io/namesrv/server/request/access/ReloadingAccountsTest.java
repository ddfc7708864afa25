package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.LogLines;
import io.namesrv.server.file.ReloadingFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("reads the log")
class ReloadingAccountsTest {
    private static final InetSocketAddress PEER = new InetSocketAddress("192.0.2.1", 40122);

    @TempDir
    Path directory;

    @Test
    void file_that_is_still_changing_is_not_loaded() throws IOException {
        Path file = directory.resolve("accounts.yml");
        Files.writeString(file, "trusted: [{address: 192.0.2.2}]");
        ReloadingAccounts accounts = new ReloadingAccounts(file, true);

        Files.writeString(file, "trusted:\n- address: 192.0.2.1\n");
        accounts.reload();
        assertThat(accounts.current().permissionsWithoutSignature(PEER, List.of()))
                .isEmpty();

        Files.writeString(file, "trusted:\n- address: 192.0.2.1\n  certificate: operators\n");
        accounts.reload();
        accounts.reload();
        assertThat(accounts.current().permissionsWithoutSignature(PEER, List.of()))
                .isEmpty();
        assertThat(accounts.current().permissionsWithoutSignature(PEER, List.of("operators")))
                .containsExactly(AccessPermission.READ);
    }

    @Test
    void invalid_file_keeps_the_previous_accounts() throws IOException {
        Path file = directory.resolve("accounts.yml");
        Files.writeString(file, "trusted: [{address: 192.0.2.1}]");
        ReloadingAccounts accounts = new ReloadingAccounts(file, true);

        for (String invalid : List.of("trusted: [", "", "trust: [{address: 192.0.2.1}]")) {
            Files.writeString(file, invalid);
            accounts.reload();
            accounts.reload();
        }
        Files.delete(file);
        accounts.reload();
        assertThat(accounts.current().permissionsWithoutSignature(PEER, List.of()))
                .containsExactly(AccessPermission.READ);

        Files.writeString(file, "trusted: [{address: 192.0.2.1, namesrvPerm: ADMIN}]");
        accounts.reload();
        accounts.reload();
        assertThat(accounts.current().permissionsWithoutSignature(PEER, List.of()))
                .containsExactly(AccessPermission.ADMIN);
    }

    @Test
    void each_invalid_content_is_logged_once_even_if_the_error_is_the_same() throws IOException {
        Path file = Files.writeString(directory.resolve("accounts.yml"), "trusted: [{address: 192.0.2.1}]");
        ReloadingAccounts accounts = new ReloadingAccounts(file, true);

        try (LogLines log = new LogLines(ReloadingFile.class)) {
            for (String invalid : List.of("trust: [{address: 192.0.2.1}]", "trust: [{address: 192.0.2.2}]")) {
                Files.writeString(file, invalid);
                for (int check = 0; check < 4; check++) {
                    accounts.reload();
                }
            }

            List<String> lines = log.lines().stream()
                    .filter(line -> line.contains(file.toString()))
                    .toList();
            assertThat(lines).hasSize(2).containsOnly(lines.get(0));
            assertThat(lines.get(0)).startsWith("ERROR cannot reload accounts, the previous ones stay in effect: ");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"address: '*'\n  certificate: # operators", "certificate: operators\n  address: # 192.0.2.2"})
    void condition_that_is_commented_out_keeps_the_previous_accounts(String entry) throws IOException {
        Path file = Files.writeString(directory.resolve("accounts.yml"), "trusted: [{address: 192.0.2.2}]");
        ReloadingAccounts accounts = new ReloadingAccounts(file, true);

        Files.writeString(file, "trusted:\n- " + entry);
        accounts.reload();
        accounts.reload();

        assertThat(accounts.current().permissionsWithoutSignature(PEER, List.of("operators")))
                .isEmpty();
        assertThat(accounts.problem().orElseThrow()).contains("line 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            trusted: [{address: "*", namesrvPerm: ANY}]            | REGISTER and ADMIN
            trusted: [{address: 0.0.0.0/0, namesrvPerm: REGISTER}] | REGISTER
            trusted: [{address: "::/0", namesrvPerm: ADMIN}]       | ADMIN
            globalWhiteRemoteAddresses: ["*.*.*.*"]                | REGISTER and ADMIN
            trusted: [{address: "*", namesrvPerm: READ}]           |
            trusted: [{address: 10.*.*.*, namesrvPerm: ANY}]       |
            trusted: [{certificate: operators, namesrvPerm: ANY}]  |
            """)
    void file_that_lets_everybody_make_changes_causes_a_warning(String text, @Nullable String permissions)
            throws IOException {
        Path file = Files.writeString(directory.resolve("accounts.yml"), text);

        assertThat(new ReloadingAccounts(file, true).warning())
                .isEqualTo(AccountsFile.check(file).stream().findFirst())
                .isEqualTo(Optional.ofNullable(permissions)
                        .map(names -> "everybody is trusted with " + names
                                + "; remove the entry for all addresses when all programs sign their requests"));
    }
}
