package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.peers.BuildPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads shell commands from a section of the manual. A section ends at the next heading of any level. */
final class ManualCommands {
    private static final Pattern BLOCK = Pattern.compile("(?m)(^ {4}.*\n)+");
    private static final Pattern FENCED = Pattern.compile("(?ms)^( *)```\\w+\n(.*?)^ *```$");
    private static final Pattern INLINE = Pattern.compile("`([^`]+)`");

    private ManualCommands() {}

    /** Returns all indented code blocks as one script. */
    static String section(String page, String heading) throws IOException {
        return String.join("", blocks(page, heading));
    }

    /** Returns the indented code blocks, without their indentation. */
    static List<String> blocks(String page, String heading) throws IOException {
        List<String> blocks = BLOCK.matcher(text(page, heading))
                .results()
                .map(block -> block.group().indent(-4))
                .toList();
        assertThat(blocks).as(heading).isNotEmpty();
        return blocks;
    }

    /** Returns the fenced code blocks, without the indentation of their list items. */
    static List<String> fencedBlocks(String page, String heading) throws IOException {
        return FENCED.matcher(text(page, heading))
                .results()
                .map(block -> block.group(2).indent(-block.group(1).length()))
                .toList();
    }

    /** Returns the first group of a pattern in an instruction, whose line breaks count as blanks. */
    static String instruction(String page, String heading, String pattern) throws IOException {
        Matcher instruction =
                Pattern.compile(pattern).matcher(text(page, heading).replaceAll("\\s+", " "));
        assertThat(instruction.find()).as("%s in %s", pattern, heading).isTrue();
        return instruction.group(1);
    }

    /** Returns the only command in code quotes that contains a word. */
    static String inlineCommand(String page, String heading, String word) throws IOException {
        List<String> commands = INLINE.matcher(text(page, heading))
                .results()
                .map(code -> code.group(1))
                .filter(code -> code.contains(word))
                .toList();
        assertThat(commands).as("%s in %s", word, heading).hasSize(1);
        return commands.get(0);
    }

    private static String text(String page, String heading) throws IOException {
        Matcher section = Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "$(.*?)(?=^##+ |\\z)")
                .matcher(Files.readString(BuildPaths.home().resolve("docs/" + page)));
        assertThat(section.find()).as(heading).isTrue();
        return section.group(1);
    }
}
