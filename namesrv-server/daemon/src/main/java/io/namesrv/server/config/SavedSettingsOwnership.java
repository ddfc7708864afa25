package io.namesrv.server.config;

import io.namesrv.server.file.FileOperations;
import io.namesrv.server.file.FileOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a server from applying the run-time changes of another one, whose {@code nsaddrList} would send clients to the
 * wrong cluster. Servers of one user that start without {@code -c} share the default {@code configStorePath}. A path that
 * the operator has chosen has no owner.
 *
 * <p>Nobody sends lost settings again, so a server ignores the file only if it or the writer has run as a second
 * server. The name of a server omits the host name, because a new container can overlap with
 * the one that it replaces.
 */
final class SavedSettingsOwnership {
    private static final Logger log = LoggerFactory.getLogger(SavedSettingsOwnership.class);

    private final Path file;
    private final boolean isDefaultPath;
    private final FileOwnership ownership;

    SavedSettingsOwnership(Path file, ConfigSource source, String bindAddress, int listenPort) {
        this.file = file;
        this.isDefaultPath = source.kind() == ConfigSource.Kind.DEFAULT;
        this.ownership = new FileOwnership(file, bindAddress + ":" + listenPort);
    }

    /** Returns why this server must neither read nor write the file, and how to change this; empty if it may. */
    Optional<String> whyForeign() {
        if (!isDefaultPath || !Files.exists(file)) {
            return Optional.empty();
        }
        return ownership
                .otherOwner()
                .filter(owner -> owner.isMarkedAsSecond() || ownership.isMarkedAsSecond())
                .map(owner -> file + " is not used, because the name server at " + owner.server() + " has saved it (set"
                        + " configStorePath to another path; to use the file, remove the other server's settings from it,"
                        + " replace the content of " + ownership.ownerFile() + " with " + ownership.server()
                        + ", and restart this server)");
    }

    /**
     * Returns whether this server becomes the owner if it saves the file now. A second server owns only a file that it
     * creates, because an existing one can contain what the first server has saved with a release without owners.
     */
    boolean mayClaim() {
        return isDefaultPath && !(ownership.isMarkedAsSecond() && Files.exists(file));
    }

    /** Records this server as the owner. A failure is only logged, because the change is already on disk. */
    void claim() {
        try {
            if (!ownership.isOwner()) {
                ownership.claim();
            }
        } catch (IOException e) {
            log.warn("cannot record the owner of saved settings file={} reason={}", file, FileOperations.reason(e));
        }
    }

    void markAsSecond() {
        try {
            if (isDefaultPath) {
                ownership.markAsSecond();
            }
        } catch (IOException e) {
            log.warn("cannot mark shared saved settings file={} reason={}", file, FileOperations.reason(e));
        }
    }
}
