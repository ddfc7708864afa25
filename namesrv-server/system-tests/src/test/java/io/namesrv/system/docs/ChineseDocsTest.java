package io.namesrv.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each section of the Chinese pages with the English section, in all parts that are not translated. */
class ChineseDocsTest {
    private static final Path CHINESE = DocsTest.ROOT.resolve("docs/zh-CN");

    private static final Pattern CODE_BLOCK =
            Pattern.compile("(?m)^ *```\\w*\n[\\s\\S]*?^ *```$|(?<=\n\n)(?: {4}.*\n+)+");
    private static final Pattern COMMENT = Pattern.compile("(?m)(^| +)(#|//) .*");
    private static final Pattern ROW_OR_ITEM = Pattern.compile("(?m)^(\\||-|\\d+\\.) ");

    /** Single digits are not compared, because either language can write them as words. */
    private static final Pattern CODE_OR_NUMBER = Pattern.compile("`[^`]+`|\\d[\\d.,]*\\d");

    static List<Path> translations() throws IOException {
        return DocsTest.pages().stream()
                .filter(page -> page.startsWith(CHINESE))
                .toList();
    }

    @Test
    void pages_for_operators_are_translated() throws IOException {
        assertThat(translations())
                .map(page -> page.getFileName().toString())
                .contains(
                        "README.md",
                        "clients.md",
                        "install.md",
                        "migrate.md",
                        "migrate-containers.md",
                        "migrate-controller.md",
                        "migrate-production.md",
                        "operate.md",
                        "upgrade.md",
                        "changelog.md",
                        "failures.md",
                        "limits.md",
                        "checks.md",
                        "commands.md",
                        "troubleshooting.md",
                        "security.md");
    }

    @ParameterizedTest
    @MethodSource("translations")
    void translation_has_the_headings_commands_settings_numbers_and_links_of_its_original(Path page)
            throws IOException {
        Set<String> english = facts(original(page), Files.readString(original(page)));
        Set<String> chinese = facts(page, Files.readString(page));

        assertThat(Stream.concat(
                        english.stream()
                                .filter(fact -> !chinese.contains(fact))
                                .map(fact -> "only in English: " + fact),
                        chinese.stream()
                                .filter(fact -> !english.contains(fact))
                                .map(fact -> "only in Chinese: " + fact)))
                .as("differences of %s", page)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'## ', '### '", "status, health", "adminPort, listenPort", "30, 60", "admin.md, views.md", "'- ', ''"})
    void change_is_detected(String before, String after) throws IOException {
        Path page = DocsTest.ROOT.resolve("docs/example.md");
        String text = "## Title\n\n    mqnamesrv status\n\n- `adminPort`, 30 s, [API](admin.md)\n";

        assertThat(facts(page, text.replace(before, after))).isNotEqualTo(facts(page, text));
    }

    private static Set<String> facts(Path page, String text) throws IOException {
        String[] sections = CODE_BLOCK
                .matcher(text)
                .replaceAll(block ->
                        Matcher.quoteReplacement(COMMENT.matcher(block.group()).replaceAll("")))
                .split("(?m)^(?=#+ )", -1);
        Set<String> facts = new TreeSet<>();
        for (int i = 0; i < sections.length; i++) {
            for (String fact : sectionFacts(page, sections[i])) {
                facts.add("section " + (i + 1) + ": " + fact);
            }
        }
        return facts;
    }

    private static List<String> sectionFacts(Path page, String section) throws IOException {
        String prose = CODE_BLOCK.matcher(section).replaceAll("");
        List<String> facts = new ArrayList<>();
        facts.add("heading level " + section.indexOf(' '));
        facts.add(ROW_OR_ITEM.matcher(prose).results().count() + " table rows and list items");
        CODE_BLOCK
                .matcher(section)
                .results()
                .forEach(block -> facts.add(block.group().strip()));
        CODE_OR_NUMBER
                .matcher(prose)
                .results()
                .forEach(match -> facts.add(match.group().replaceAll("\\s+", " ")));
        for (MatchResult link : DocsTest.LINK.matcher(prose).results().toList()) {
            Path target = link.group(1).isEmpty()
                    ? page
                    : page.resolveSibling(link.group(1)).normalize();
            facts.add("link to " + original(target)
                    + (link.group(2) == null
                            ? ""
                            : ", heading " + DocsTest.anchors(target).indexOf(link.group(2))));
        }
        return facts;
    }

    /** Returns the English version of a Chinese page or picture, and any other file unchanged. */
    private static Path original(Path file) {
        if (!file.startsWith(CHINESE)) {
            return file;
        }
        return DocsTest.ROOT.resolve(file.endsWith("README.md") ? "" : "docs").resolve(CHINESE.relativize(file));
    }
}
