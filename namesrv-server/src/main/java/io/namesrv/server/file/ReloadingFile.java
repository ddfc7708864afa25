package io.namesrv.server.file;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parsed content of a file that can change while the server runs. If the changed file is invalid or unreadable, the
 * previous value stays in effect. A changed file is parsed only after two successive checks have found the same
 * content, because another program may still be writing it.
 */
public final class ReloadingFile<T> {
    private static final Logger log = LoggerFactory.getLogger(ReloadingFile.class);

    /** Reads the file. */
    @FunctionalInterface
    public interface Source {
        byte[] read() throws IOException;
    }

    /** Converts the content of the file. The message of an exception must name the file and the cause. */
    @FunctionalInterface
    public interface Parser<T> {
        T parse(byte[] content) throws IOException;
    }

    private final String subject;
    private final Source source;
    private final Parser<T> parser;

    /** The content that was parsed last, which can be invalid; null if the file was unreadable since then. */
    private byte @Nullable [] parsedContent;

    /** The content at the last check. */
    private byte[] lastContent;

    private volatile T current;
    private volatile @Nullable String error;

    /**
     * Reads the file.
     *
     * @param subject what the file contains, in the plural, for the log
     * @throws IOException if the file cannot be read or is invalid
     */
    public ReloadingFile(String subject, Source source, Parser<T> parser) throws IOException {
        this.subject = subject;
        this.source = source;
        this.parser = parser;
        lastContent = source.read();
        parsedContent = lastContent;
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
            boolean stable = Arrays.equals(content, lastContent);
            lastContent = content;
            if (stable && !Arrays.equals(content, parsedContent)) {
                parsedContent = content;
                changed = true;
                current = parser.parse(content);
                error = null;
            }
        } catch (IOException e) {
            String message = String.valueOf(e.getMessage());
            if (changed || !message.equals(error)) {
                log.error("cannot reload {}, the previous ones stay in effect: {}", subject, message);
            }
            error = message;
        }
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
