package io.namesrv.server.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Finds the files of the repository from the tests of any module. */
public final class Checkout {
    private Checkout() {}

    public static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(directory.resolve(".mvn"))) {
            directory = Objects.requireNonNull(directory.getParent(), "the tests run outside of a checkout");
        }
        return directory;
    }
}
