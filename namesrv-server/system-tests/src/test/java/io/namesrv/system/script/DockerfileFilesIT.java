package io.namesrv.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.server.support.DaemonProcess.ExitResult;
import io.namesrv.system.support.Distribution;
import io.namesrv.system.support.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the directories and files that the Dockerfile adds to the distribution. */
final class DockerfileFilesIT {
    private static final Pattern RUN = Pattern.compile("(?m)^RUN (.*)$");

    @TempDir
    private Path home;

    /** The commands of Apache's images contain a version. */
    @ParameterizedTest
    @ValueSource(strings = {"1.2.3", "5.3.3"})
    void commands_for_apaches_images_find_the_scripts(String version) throws Exception {
        Path script = home.resolve("namesrv-" + version + "/bin/mqnamesrv");
        Files.createDirectories(script.getParent());
        Files.writeString(script, "echo started");

        Scripts scripts = new Scripts(home).with("VERSION", version).workingDirectory(home);
        ExitResult result = scripts.run("sh", "-euc", runInstructions("ln -s"));

        assertThat(result).isEqualTo(new ExitResult(0, "", ""));
        for (String directory : new String[] {"rocketmq-" + version, "rocketmq-4.9.4", "rocketmq-5.5.1"}) {
            assertThat(scripts.run("sh", directory + "/bin/mqnamesrv").out()).isEqualTo("started\n");
            assertThat(home.resolve(directory).toRealPath())
                    .isEqualTo(home.resolve("rocketmq-" + version).toRealPath());
        }
    }

    @Test
    void image_from_the_sources_has_the_same_steps_after_unpacking() throws IOException {
        Path directory = Distribution.checkout().resolve("namesrv-server/distribution/docker");
        String[] fromArchive = Files.readString(directory.resolve("Dockerfile")).split("(?m)^ADD .*$", 2);

        assertThat(directory.resolve("source.Dockerfile")).content().endsWith(fromArchive[1]);
    }

    /** Returns the RUN instructions that contain this text. */
    private static String runInstructions(String text) throws IOException {
        String dockerfile = Files.readString(Distribution.root().resolve("share/docker/Dockerfile"));
        return RUN.matcher(dockerfile.replace("\\\n", " "))
                .results()
                .map(instruction -> instruction.group(1))
                .filter(command -> command.contains(text))
                .collect(Collectors.joining("\n"));
    }
}
