package io.namesrv.server.support;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * Pauses a restarted server while it loads its route snapshot. The file with the later changes is replaced by a named
 * pipe, from which the server cannot read until {@link #resume} is called. Needs {@code mkfifo}.
 */
public final class PausedSnapshotLoad implements AutoCloseable {
    private final TestDaemon daemon;
    private final Path changes;
    private boolean paused = true;

    /** Stops the server, which must have route snapshots enabled, and replaces the file of changes. */
    public PausedSnapshotLoad(TestDaemon daemon) throws Exception {
        this.daemon = daemon;
        daemon.stop();
        Path full;
        try (Stream<Path> files = Files.walk(daemon.home())) {
            full = files.filter(file -> String.valueOf(file.getFileName()).matches("full-\\d+\\.json"))
                    .max(Comparator.comparing(Path::toString))
                    .orElseThrow();
        }
        changes = full.resolveSibling(
                String.valueOf(full.getFileName()).replace("full-", "inc-").replace(".json", ".log"));
        Files.deleteIfExists(changes);
        assertThat(new ProcessBuilder("mkfifo", changes.toString()).start().waitFor())
                .isZero();
    }

    /** Starts the server in the background. The future completes after {@link #resume}, when the server is started. */
    public CompletableFuture<Void> restart() {
        return CompletableFuture.runAsync(() -> {
            try {
                daemon.restart();
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        });
    }

    /** Lets the server continue. It finds no changes. */
    public void resume() throws IOException {
        paused = false;
        // Opening the pipe for writing only would block until the server opens it.
        FileChannel pipe = FileChannel.open(changes, READ, WRITE);
        Files.delete(changes);
        pipe.close();
    }

    @Override
    public void close() throws IOException {
        if (paused) {
            resume();
        }
    }
}
