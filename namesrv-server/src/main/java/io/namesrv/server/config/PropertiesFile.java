package io.namesrv.server.config;

import io.namesrv.server.file.AtomicFile;
import io.namesrv.server.file.DataFileLock;
import io.namesrv.server.file.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A properties file with settings, written by an operator or by run-time changes. */
final class PropertiesFile {
    /** The maximum size of a file with settings, so that a wrong file does not fill the memory. */
    private static final int MAX_BYTES = 1 << 20;

    /** The content of a file. */
    record Content(TextFile source, SortedMap<String, String> values) {
        static final Content EMPTY =
                new Content(new TextFile("", StandardCharsets.UTF_8, false), Collections.emptySortedMap());

        static Content of(byte[] bytes) throws PropertiesEditor.MalformedException {
            TextFile source = TextFile.decode(bytes);
            return new Content(source, Collections.unmodifiableSortedMap(PropertiesEditor.parse(source.text())));
        }

        /** Returns the entries in the order of the file, for messages that name a line. */
        List<PropertiesEditor.Entry> entries() {
            try {
                return PropertiesEditor.entries(source.text());
            } catch (PropertiesEditor.MalformedException e) {
                throw new IllegalStateException("text was valid before", e);
            }
        }

        /**
         * Returns the bytes of this file with the given changes. Other lines, comments and the character set are
         * preserved.
         *
         * <p>If the next read would detect another character set because of the changes, all values are written in
         * ASCII.
         */
        byte[] with(Map<String, String> changes) throws PropertiesEditor.MalformedException {
            byte[] edited = source.encode(PropertiesEditor.edit(source.text(), changes));
            if (of(edited).source().charset().equals(source.charset())) {
                return edited;
            }
            SortedMap<String, String> all = new TreeMap<>(values);
            all.putAll(changes);
            return source.encode(PropertiesEditor.edit(source.text(), all));
        }
    }

    private final Path path;
    private final DataFileLock lock;
    private final AtomicFile file;

    /** Creates an accessor that is only used to read the file. */
    PropertiesFile(Path path) {
        this(path, DataFileLock.none());
    }

    /** Creates an accessor that locks the file before the first write. */
    PropertiesFile(Path path, DataFileLock lock) {
        this.path = path;
        this.lock = lock;
        this.file = new AtomicFile(path);
    }

    /**
     * Reads a file that an operator wrote. Fails if the file is missing or invalid. Unlike {@link #readSaved}, this
     * method never renames the file or reads its backup.
     */
    Content readStrictly() throws ConfigException {
        if (Files.notExists(path)) {
            throw new ConfigException("cannot read settings from " + path + ": no such file");
        }
        try {
            return Content.of(TextFile.readBytes(file.current(), MAX_BYTES));
        } catch (PropertiesEditor.MalformedException e) {
            throw new ConfigException(path + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Reads the saved run-time changes. If the file is damaged, reads its backup instead.
     *
     * @param renamesDamaged whether a damaged file is renamed, as at a start
     * @param warnings called if the file is damaged
     */
    Content readSaved(boolean renamesDamaged, Consumer<String> warnings) throws ConfigException {
        if (Files.notExists(path)) {
            return Content.EMPTY;
        }
        try {
            try {
                return Content.of(TextFile.readBytes(file.current(), MAX_BYTES));
            } catch (PropertiesEditor.MalformedException e) {
                warnings.accept(
                        path + ": " + e.getMessage() + "; a start renames this damaged file and reads its backup");
            }
            return (renamesDamaged ? file.read(PropertiesFile::parseSaved) : file.inspect(PropertiesFile::parseSaved))
                    .map(AtomicFile.Loaded::value)
                    .orElse(Content.EMPTY);
        } catch (IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Content parseSaved(byte[] bytes) throws AtomicFile.BadContentException {
        try {
            return Content.of(bytes);
        } catch (PropertiesEditor.MalformedException e) {
            throw new AtomicFile.BadContentException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Saves the changed values in the file. Other lines and comments are preserved.
     *
     * @throws IOException if the changes could not be written; the file is then unchanged
     */
    void save(Map<String, String> changes) throws IOException {
        lock.requireWritable();
        try {
            Content previous = Content.of(file.readRaw().orElse(new byte[0]));
            byte[] edited = previous.with(changes);
            SortedMap<String, String> expected = new TreeMap<>(previous.values());
            expected.putAll(changes);
            if (!Content.of(edited).values().equals(expected)) {
                throw new IOException(path + ": the edited file would not contain the expected values");
            }
            file.write(edited);
        } catch (PropertiesEditor.MalformedException e) {
            throw new IOException(path + ": " + e.getMessage(), e);
        }
    }
}
