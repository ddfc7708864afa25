package io.namesrv.system.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a run as root leaves no files that the server's usual user cannot write. */
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can change owners")
final class FileOwnerTest {
    @Test
    void new_files_get_the_owner_of_the_directory_and_replaced_files_keep_theirs(@TempDir Path directory)
            throws IOException {
        UserPrincipalLookupService users = directory.getFileSystem().getUserPrincipalLookupService();
        UserPrincipal nobody = users.lookupPrincipalByName("nobody");
        AtomicFile file = new AtomicFile(directory.resolve("name"));
        Files.setOwner(directory, nobody);

        file.write(new byte[] {1});
        new AtomicFile(directory.resolve("a/b")).write(new byte[] {2});
        Files.setOwner(directory, users.lookupPrincipalByName("root"));
        file.write(new byte[] {3});

        for (String name : List.of("name", "name.prev", "a", "a/b")) {
            assertThat(Files.getOwner(directory.resolve(name))).as(name).isEqualTo(nobody);
        }
    }
}
