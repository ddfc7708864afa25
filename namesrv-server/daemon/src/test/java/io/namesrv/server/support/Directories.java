package io.namesrv.server.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the directories that the code under test has written. */
public final class Directories {
    private Directories() {}

    /** Returns the sorted names of the files in a directory. */
    public static List<String> fileNames(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
