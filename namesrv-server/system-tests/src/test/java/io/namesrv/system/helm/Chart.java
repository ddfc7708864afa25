package io.namesrv.system.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONPath;
import io.namesrv.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The chart as the distribution contains it. Helm runs without the user's environment, so it knows no cluster. */
final class Chart {
    static final Path SHARE = Path.of("../distribution");
    static final Path SOURCE = SHARE.resolve("helm/namesrv");

    record Result(int exitCode, String out, String err) {}

    private final Path home;
    private final Path directory;

    Chart(Path home) throws IOException {
        this.home = home;
        directory = home.resolve("namesrv");
        copy(SOURCE, directory);
        copy(SHARE.resolve("prometheus"), directory.resolve("files/prometheus"));
        copy(SHARE.resolve("grafana"), directory.resolve("files/grafana"));
    }

    static boolean isHelmInstalled() {
        return Programs.isOnPath("helm");
    }

    static Object yaml(String text) {
        return new Load(LoadSettings.builder().build()).loadFromString(text);
    }

    /** Writes values to a file, and returns its path. */
    String valuesFile(String values) throws IOException {
        return Files.writeString(home.resolve("values.yaml"), values).toString();
    }

    Result lint(Path values) throws Exception {
        return helm(List.of("lint", "--strict"), "-f", values.toString());
    }

    Result template(String... options) throws Exception {
        return helm(List.of("template", "--namespace=mq", "namesrv"), options);
    }

    /** Returns the rendered objects by {@code KIND/NAME}. */
    Map<String, Map<?, ?>> objects(String... options) throws Exception {
        Result result = template(options);
        assertThat(result.exitCode()).as(result.err()).isZero();
        Map<String, Map<?, ?>> objects = new LinkedHashMap<>();
        for (Object object : new Load(LoadSettings.builder().build()).loadAllFromString(result.out())) {
            objects.put(JSONPath.eval(object, "$.kind") + "/" + JSONPath.eval(object, "$.metadata.name"), (Map<?, ?>)
                    object);
        }
        return objects;
    }

    private Result helm(List<String> action, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of("helm"));
        command.addAll(action);
        command.add(directory.toString());
        command.addAll(List.of(options));
        Path out = home.resolve("out");
        Path err = home.resolve("err");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().clear();
        builder.environment().put("HOME", home.toString());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES))
                    .as("%s has ended", command)
                    .isTrue();
            return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
        }
    }

    private static void copy(Path source, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file)));
            }
        }
    }
}
