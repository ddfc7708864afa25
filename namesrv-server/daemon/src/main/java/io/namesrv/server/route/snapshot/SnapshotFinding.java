package io.namesrv.server.route.snapshot;

import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.file.FileOperations;
import io.namesrv.server.file.Quarantine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A problem or progress message that a {@link SnapshotLoader} reports. The server {@linkplain #handle handles} findings
 * at startup. The command line only reports them.
 *
 * @param path the file or directory
 * @param logText the log line; for a corrupt file, the reason
 * @param reportText the text for the command line; empty for {@link Kind#PROGRESS}
 */
record SnapshotFinding(Kind kind, Path path, String logText, String reportText) {
    private static final Logger log = LoggerFactory.getLogger(SnapshotLoader.class);

    enum Kind {
        PROGRESS,
        NOTE,
        WARNING,
        ERROR,
        /** A full snapshot is corrupt. The loader skips it. */
        CORRUPT,
        /** A change log has an invalid line. The lines before it were applied. */
        CORRUPT_TAIL
    }

    static SnapshotFinding progress(Path path, String logText) {
        return new SnapshotFinding(Kind.PROGRESS, path, logText, "");
    }

    static SnapshotFinding corrupt(Path file, BadContentException e) {
        return new SnapshotFinding(Kind.CORRUPT, file, String.valueOf(e.getMessage()), file + ": " + e.getMessage());
    }

    static SnapshotFinding unreadable(Path file, IOException e) {
        String reason = FileOperations.reason(e);
        return new SnapshotFinding(
                Kind.ERROR,
                file,
                "cannot read route snapshot file=" + file + " reason=" + reason,
                file + ": cannot read file: " + reason);
    }

    /** Logs the finding, and quarantines a corrupt file. */
    void handle(Clock clock) {
        switch (kind) {
            case PROGRESS, NOTE -> log.info(logText);
            case WARNING -> log.warn(logText);
            case ERROR -> log.error(logText);
            case CORRUPT -> quarantine(Files::move, clock);
            case CORRUPT_TAIL -> {
                log.warn("route snapshot changes are corrupt, later changes ignored file={} reason={}", path, logText);
                // Copied, not moved: the lines before the invalid one are needed until the next full snapshot.
                quarantine(Files::copy, clock);
            }
        }
    }

    private void quarantine(Quarantine.Mover mover, Clock clock) {
        try {
            Path target = Quarantine.add(path, clock, mover);
            log.error("corrupt route snapshot quarantined file={} as={} reason={}", path, target, logText);
        } catch (IOException e) {
            log.error("cannot quarantine corrupt route snapshot file={} reason={}", path, FileOperations.reason(e));
        }
    }

    /** Adds the finding to a report. */
    void addTo(List<String> notes, List<String> faults) {
        switch (kind) {
            case PROGRESS -> {}
            case NOTE, WARNING -> notes.add(reportText);
            case ERROR, CORRUPT, CORRUPT_TAIL -> faults.add(reportText);
        }
    }
}
