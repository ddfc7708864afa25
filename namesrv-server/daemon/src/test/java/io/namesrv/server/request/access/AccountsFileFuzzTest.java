package io.namesrv.server.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads random bytes as an accounts file. They are rejected with a message, or result in usable accounts. */
class AccountsFileFuzzTest {
    private static final List<InetSocketAddress> CALLERS =
            List.of(new InetSocketAddress("192.0.2.1", 0), new InetSocketAddress("2001:db8::1", 0));

    @FuzzTest
    void files(byte[] bytes) {
        read(bytes).ifPresent(AccountsFileFuzzTest::assertUsable);
    }

    private static Optional<Accounts> read(byte[] bytes) {
        try {
            return Optional.of(AccountsFile.parse(Path.of("fuzzed.yml"), bytes));
        } catch (IOException e) {
            assertThat(e).hasMessageStartingWith("aclFile: fuzzed.yml: ");
            return Optional.empty();
        }
    }

    private static void assertUsable(Accounts accounts) {
        accounts.byAccessKey().forEach((accessKey, account) -> {
            assertThat(accessKey).isNotEmpty();
            assertThat(account.keys()).isNotEmpty();
        });
        for (InetSocketAddress caller : CALLERS) {
            assertThat(accounts.permissionsWithoutSignature(caller, List.of()))
                    .as("a certificate only adds permissions")
                    .isSubsetOf(accounts.permissionsWithoutSignature(caller, List.of("a.brokers.example.com")));
        }
    }
}
