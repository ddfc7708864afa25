package io.namesrv.server.request.access;

import io.namesrv.server.file.ReloadingFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The current accounts, {@linkplain ReloadingFile reloaded} when their file changes. */
public final class ReloadingAccounts {
    private static final Logger log = LoggerFactory.getLogger(ReloadingAccounts.class);

    private final Path file;
    private final boolean certificatesVerified;
    private final ReloadingFile<Accounts> reloadingFile;

    /**
     * Reads the accounts.
     *
     * @param certificatesVerified whether the TLS handshake verifies client certificates
     * @throws IOException if the file cannot be read or is invalid
     */
    ReloadingAccounts(Path file, boolean certificatesVerified) throws IOException {
        this.file = file;
        this.certificatesVerified = certificatesVerified;
        this.reloadingFile = new ReloadingFile<>(AccountsFile.source(file), this::parse);
    }

    Accounts current() {
        return reloadingFile.current();
    }

    /**
     * Returns why the file is not in effect. The text ends after the line number, because {@code /healthz} needs no
     * token on the metrics port, and the cause can quote a mistyped line with a secret key.
     */
    public Optional<String> problem() {
        return reloadingFile
                .error()
                .map(error -> error.replaceFirst(
                        "(?s)(: line \\d+): .*", "$1 is invalid (mqnamesrv check-config shows the cause)"));
    }

    /** Returns a warning if the accounts in effect trust everybody. */
    public Optional<String> warning() {
        return current().openAccessWarning();
    }

    /** Checks the file and reloads it if necessary. Not thread-safe. */
    public void reload() {
        reloadingFile.reload();
    }

    private Accounts parse(byte[] content) throws IOException {
        Accounts accounts = AccountsFile.parse(file, content);
        log.info(
                "accounts loaded file={} accounts={} trustedPeers={}",
                file,
                accounts.byAccessKey().size(),
                accounts.trusted().size());
        if (accounts.requireCertificates() && !certificatesVerified) {
            log.warn("the accounts file contains certificate names, but client certificates are not verified: set"
                    + " tls.server.need.client.auth, tls.server.authClient=true, tls.server.trustCertPath and"
                    + " tls.test.mode.enable=false");
        }
        accounts.openAccessWarning().ifPresent(warning -> log.warn("{} file={}", warning, file));
        if (AccountsFile.isWorldReadable(file)) {
            log.warn("{} {}", file, AccountsFile.WORLD_READABLE_WARNING);
        }
        return accounts;
    }
}
