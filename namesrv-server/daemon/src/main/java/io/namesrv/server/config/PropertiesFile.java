package io.namesrv.server.config;

import io.namesrv.server.file.AtomicFile;
import io.namesrv.server.file.AtomicFile.BadContentException;
import io.namesrv.server.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of a properties file with settings, written by an operator or by run-time changes.
 *
 * @param entries the entries in the order of the file, for messages that name a line
 */
record PropertiesFile(TextFile source, Map<String, String> values, List<PropertiesEditor.Entry> entries) {
    static final PropertiesFile EMPTY = new PropertiesFile(TextFile.decode(new byte[0]), Map.of(), List.of());

    /** The maximum size of a file with settings, so that a wrong file does not fill the memory. */
    private static final int MAX_BYTES = 1 << 20;

    static PropertiesFile parse(byte[] bytes) throws BadContentException {
        TextFile source = TextFile.decode(bytes);
        return new PropertiesFile(
                source, PropertiesEditor.parse(source.text()), PropertiesEditor.entries(source.text()));
    }

    /**
     * Reads a file that an operator wrote. Fails if the file is missing or invalid. Unlike {@link #readSaved}, this
     * method never renames the file or reads its backup.
     */
    static PropertiesFile read(Path path) throws ConfigException {
        if (Files.notExists(path)) {
            throw new ConfigException("cannot read settings from " + path + ": no such file");
        }
        try {
            return parse(TextFile.readBytes(new AtomicFile(path).current(), MAX_BYTES));
        } catch (BadContentException e) {
            throw new ConfigException(path + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Reads the saved run-time changes. If the file is damaged, adds a warning and reads its backup instead.
     *
     * @param repairs whether a damaged file is renamed and an unreadable file is fatal, as at a start
     */
    static PropertiesFile readSaved(Path path, boolean repairs, ConfigProblems problems) throws ConfigException {
        AtomicFile file = new AtomicFile(path);
        try {
            try {
                return Files.notExists(path) ? EMPTY : parse(TextFile.readBytes(file.current(), MAX_BYTES));
            } catch (BadContentException e) {
                problems.warning(
                        path + ": " + e.getMessage() + "; a start renames this damaged file and reads its backup");
            }
            return (repairs ? file.read(PropertiesFile::parse) : file.inspect(PropertiesFile::parse))
                    .map(AtomicFile.Loaded::value)
                    .orElse(EMPTY);
        } catch (IOException e) {
            if (repairs) {
                throw new ConfigException(String.valueOf(e.getMessage()), e);
            }
            // The file belongs to the user of the server. The commands of other users need only the remaining settings.
            problems.error(String.valueOf(e.getMessage()));
            return EMPTY;
        }
    }

    /**
     * Saves changed values in a file.
     *
     * @throws IOException if the changes could not be written; the file is then unchanged
     */
    static void save(Path path, Map<String, String> changes) throws IOException {
        AtomicFile file = new AtomicFile(path);
        try {
            file.write(parse(file.readRaw().orElse(new byte[0])).with(changes));
        } catch (BadContentException e) {
            throw new IOException(path + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the bytes of this file with the given changes. Other lines, comments and the character set are preserved.
     * If the next read would detect another character set because of the changes, all values are written in ASCII.
     */
    byte[] with(Map<String, String> changes) throws BadContentException {
        Map<String, String> expected = new TreeMap<>(values);
        expected.putAll(changes);
        byte[] edited = source.encode(PropertiesEditor.edit(source.text(), changes));
        if (!TextFile.decode(edited).charset().equals(source.charset())) {
            // Only comments can still contain NUL. Near the start of the file, it would indicate UTF-16.
            String escaped = PropertiesEditor.edit(source.text(), expected);
            edited = source.encode(escaped.replace('\0', ' '));
        }
        if (edited.length > MAX_BYTES) { // the next start would reject the file
            throw new BadContentException("the edited file would be larger than " + MAX_BYTES + " bytes");
        }
        if (!parse(edited).values().equals(expected)) {
            throw new BadContentException("the edited file would not contain the expected values");
        }
        return edited;
    }
}
