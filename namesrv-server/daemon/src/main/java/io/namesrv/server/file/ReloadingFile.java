package io.namesrv.server.file;

import io.namesrv.core.MonotonicClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parsed content of a file that can change while the server runs. If the changed file is invalid or unreadable, the
 * previous value stays in effect.
 *
 * <p>Another program may still be writing a changed file, and a part of a file can be valid. The file is therefore
 * parsed only after two successive checks have found the same content. If it {@linkplain #looksTruncated looks
 * truncated}, the content must stay the same for 10 seconds.
 */
public final class ReloadingFile<T> {
    private static final Logger log = LoggerFactory.getLogger(ReloadingFile.class);

    private static final long TRUNCATED_WAIT_MILLIS = 10_000;

    /** Converts the content of the file. The message of an exception must name the file and the cause. */
    @FunctionalInterface
    public interface Parser<T> {
        T parse(byte[] content) throws IOException;
    }

    /**
     * A file that a setting names.
     *
     * @param subject what the file contains, in the plural, for the log
     * @param partsDoHarm whether a part of the file does more harm than a delay. The removal of an account or of a
     *     server must not be delayed.
     */
    public record Source(String setting, String subject, Path path, int maxBytes, boolean partsDoHarm) {
        /** Reads the file. The message of an exception names the setting, the file and the cause. */
        public byte[] read() throws IOException {
            try {
                return TextFile.readBytes(path, maxBytes);
            } catch (IOException e) {
                throw new IOException(setting + ": " + e.getMessage(), e);
            }
        }
    }

    private final Source source;
    private final Parser<T> parser;
    private final MonotonicClock clock;

    /** The content that was parsed last, which can be invalid; null if the file was unreadable since then. */
    private byte @Nullable [] parsedContent;

    /** The content at the last check, and the time of the first check that found it. */
    private byte[] lastContent;

    private long lastContentSince;

    /** The content and the identity of the file that is in effect. */
    private byte[] currentContent;

    private Optional<Object> currentIdentity;

    private volatile T current;
    private volatile @Nullable String error;

    /**
     * Reads the file.
     *
     * @throws IOException if the file cannot be read or is invalid
     */
    public ReloadingFile(Source source, Parser<T> parser) throws IOException {
        this(source, parser, MonotonicClock.system());
    }

    ReloadingFile(Source source, Parser<T> parser, MonotonicClock clock) throws IOException {
        this.source = source;
        this.parser = parser;
        this.clock = clock;
        lastContent = source.read();
        parsedContent = lastContent;
        currentContent = lastContent;
        currentIdentity = FileOperations.identityOf(source.path());
        current = parser.parse(lastContent);
    }

    /** Returns the value of the last valid content. */
    public T current() {
        return current;
    }

    /** Returns why the file is not in effect; empty if it is valid. */
    public Optional<String> error() {
        return Optional.ofNullable(error);
    }

    /** Checks the file and parses it if it has changed. Logs each invalid version once. Not thread-safe. */
    public void reload() {
        boolean changed = false;
        try {
            byte[] content = read();
            if (!Arrays.equals(content, lastContent)) {
                lastContent = content;
                lastContentSince = clock.millis();
            } else if (Arrays.equals(content, parsedContent)) {
                currentIdentity =
                        FileOperations.identityOf(source.path()); // an editor can save the same content as a new file
            } else if (clock.millis() - lastContentSince >= TRUNCATED_WAIT_MILLIS || !looksTruncated(content)) {
                parsedContent = content;
                changed = true;
                current = parser.parse(content);
                currentContent = content;
                currentIdentity = FileOperations.identityOf(source.path());
                error = null;
            }
        } catch (IOException e) {
            String message = String.valueOf(e.getMessage());
            if (changed || !message.equals(error)) {
                log.error("cannot reload {}, the previous ones stay in effect: {}", source.subject(), message);
            }
            error = message;
        }
    }

    /**
     * Returns whether the file was overwritten, and now ends where its previous version continued: within a value, or
     * after a line that was not the last one. A file that was renamed to this name is complete.
     */
    private boolean looksTruncated(byte[] content) {
        if (!source.partsDoHarm() || !FileOperations.identityOf(source.path()).equals(currentIdentity)) {
            return false;
        }
        String previous = TextFile.decode(currentContent).text();
        String text = TextFile.decode(content).text();
        if (text.isBlank()) {
            return false; // an empty file is invalid, and is reported
        }
        if (previous.endsWith("\n") && "\n]}\"".indexOf(text.charAt(text.length() - 1)) < 0) {
            return true;
        }
        List<String> previousLines = previous.strip().lines().toList();
        String lastLine = text.strip().lines().reduce("", (first, second) -> second);
        int index = previousLines.lastIndexOf(lastLine);
        return (previous.startsWith(text) || index >= 0) && index != previousLines.size() - 1;
    }

    private byte[] read() throws IOException {
        try {
            return source.read();
        } catch (IOException e) {
            parsedContent = null;
            throw e;
        }
    }
}
