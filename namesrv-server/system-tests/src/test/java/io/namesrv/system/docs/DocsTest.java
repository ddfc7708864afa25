package io.namesrv.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the names and links in the README and in all pages under {@code docs/}. */
class DocsTest {
    static final Path ROOT =
            Path.of(System.getProperty("basedir", "."), "../..").normalize();

    private static final List<String> SOURCE_FOLDERS = List.of(
            "namesrv-core/src",
            "namesrv-remoting/src",
            "namesrv-server/daemon/src",
            "namesrv-server/bench/src",
            "namesrv-server/client/src",
            "namesrv-server/tools/src",
            "namesrv-server/embedded/src",
            "namesrv-server/route-watch/src",
            "namesrv-server/system-tests/src");

    private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`\n]*`");

    /** A link within the repository: the path of the file, the heading, or both. */
    static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");

    /** A test class in code quotes or in a Maven option, optionally with a method. A variable such as UNIT is no class. */
    private static final Pattern TEST = Pattern.compile("(?:`|test=)([A-Z]+[a-z]\\w*(?:Test|IT))\\b(?:[.#](\\w+))?");

    /** A word in code quotes that begins like the name of a class. */
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w*)`");

    static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of(ROOT.resolve("README.md")),
                            files.filter(file -> file.toString().endsWith(".md")))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void named_tests_exist(Path page) throws IOException {
        Map<String, Path> sources = sources();
        List<String> missing = new ArrayList<>();

        Matcher test = TEST.matcher(Files.readString(page));
        while (test.find()) {
            Path source = sources.get(test.group(1));
            String method = test.group(2);
            if (source == null || (method != null && !Files.readString(source).contains("void " + method + "("))) {
                missing.add(test.group());
            }
        }

        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"architecture.md", "contributing.md"})
    void named_classes_exist(String page) throws IOException {
        Map<String, Path> sources = sources();

        assertThat(CLASS.matcher(Files.readString(ROOT.resolve("docs").resolve(page)))
                        .results()
                        .map(match -> match.group(1)))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(sources).containsKey(name));
    }

    /** Maven reads the terminal, so it can swallow the next line of a pasted block. */
    @ParameterizedTest
    @ValueSource(strings = {"install.md", "zh-CN/install.md"})
    void build_is_the_last_command_of_its_block(String page) throws IOException {
        assertThat(ROOT.resolve("docs").resolve(page))
                .content(StandardCharsets.UTF_8)
                .contains(" mvn package")
                .doesNotContainPattern("(?m)^ {4}.*\\bmvn .*\n {4}");
    }

    @ParameterizedTest
    @MethodSource("pages")
    void links_lead_to_existing_files_and_headings(Path page) throws IOException {
        List<String> broken = new ArrayList<>();

        Matcher link = LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll(""));
        while (link.find()) {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            String anchor = link.group(2);
            if (!Files.exists(target) || (anchor != null && !anchors(target).contains(anchor))) {
                broken.add(link.group());
            }
        }

        assertThat(broken).isEmpty();
    }

    /** Returns the anchors that GitHub creates for the headings of a page. */
    static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    /** Returns the source files of the repository by class name. */
    private static Map<String, Path> sources() {
        return SOURCE_FOLDERS.stream()
                .flatMap(folder -> javaFiles(ROOT.resolve(folder)).stream())
                .collect(Collectors.toMap(
                        file -> file.getFileName().toString().replace(".java", ""),
                        file -> file,
                        (first, second) -> first));
    }

    private static List<Path> javaFiles(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
