package io.namesrv.server.cli.output;

import static io.namesrv.server.cli.output.Column.left;
import static io.namesrv.server.cli.output.Column.right;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests colours, escaping and the alignment of tables. */
final class TerminalTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private Terminal terminal(Map<String, String> environment) {
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        return new Terminal(InputStream.nullInputStream(), stream, stream, environment);
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void terminal_output_is_coloured() {
        terminal(Map.of("NAMESRV_TERMINAL", "yes")).line(StyledText.ofState("ALIVE"));

        assertThat(printed()).isEqualTo("\u001b[32mALIVE\u001b[0m\n");
    }

    @Test
    void output_is_plain_without_a_terminal_or_with_colours_disabled() {
        terminal(Map.of()).line(StyledText.ofState("ALIVE"));
        terminal(Map.of("NAMESRV_TERMINAL", "yes", "NO_COLOR", "1")).line(StyledText.ofState("ALIVE"));
        terminal(Map.of("NAMESRV_TERMINAL", "yes", "TERM", "dumb")).line(StyledText.ofState("ALIVE"));
        terminal(Map.of("CLICOLOR_FORCE", "1")).line(StyledText.ofState("ALIVE"));

        assertThat(printed()).isEqualTo("ALIVE\n".repeat(4));
    }

    @Test
    void control_characters_are_escaped() {
        Terminal terminal = terminal(Map.of("NAMESRV_TERMINAL", "yes"));

        terminal.line("\u001b]0;title\u0007");
        terminal.error("\u001b[2J");
        terminal.json("{\"a\":\"\u009b2J\"}");

        assertThat(printed()).isEqualTo("\\u001B]0;title\\u0007\n\\u001B[2J\n{\"a\":\"\\u009b2J\"}\n");
    }

    @Test
    void json_is_unchanged_without_a_terminal() {
        terminal(Map.of()).json("{\"a\":\"\u009b2J\"}\n");

        assertThat(printed()).isEqualTo("{\"a\":\"\u009b2J\"}\n");
    }

    @Test
    void paragraph_is_wrapped_between_words_only_at_a_terminal() {
        String text = "杭州-订单-02 at 10.0.0.1:10911 is lost";

        terminal(Map.of("NAMESRV_TERMINAL", "yes", "NO_COLOR", "1", "COLUMNS", "34"))
                .paragraph("Cause: ", text);
        terminal(Map.of("COLUMNS", "34")).paragraph("Cause: ", text);

        assertThat(printed()).isEqualTo("""
                Cause: 杭州-订单-02 at
                       10.0.0.1:10911 is lost
                Cause: 杭州-订单-02 at 10.0.0.1:10911 is lost
                """);
    }

    @Test
    void columns_are_aligned_and_numbers_right_aligned() {
        new Table(left("NAME"), right("COUNT"), left("LAST"))
                .row("a", 7, "x")
                .row("订单订单", 12345, "")
                .row("", 1, "y")
                .printTo(terminal(Map.of()));

        assertThat(printed()).isEqualTo("""
                        NAME      COUNT  LAST
                        a             7  x
                        订单订单  12345
                                      1  y
                        """);
    }

    @Test
    void durations_and_sizes_are_human_readable() {
        assertThat(HumanReadable.millis(812)).isEqualTo("812 ms");
        assertThat(HumanReadable.millis(59_999)).isEqualTo("59 s");
        assertThat(HumanReadable.millis(185_000)).isEqualTo("3m 5s");
        assertThat(HumanReadable.millis(7_260_000)).isEqualTo("2h 1m");
        assertThat(HumanReadable.millis(190_000_000)).isEqualTo("2d 4h");
        assertThat(HumanReadable.bytes(1023)).isEqualTo("1023 B");
        assertThat(HumanReadable.bytes(1536)).isEqualTo("1.5 KiB");
        assertThat(HumanReadable.bytes(Long.MAX_VALUE)).isEqualTo("8.0 EiB");
    }

    @Test
    void narrow_terminal_omits_optional_columns_and_wraps_between_words() {
        wideTable().printTo(terminal(Map.of("NAMESRV_TERMINAL", "yes", "NO_COLOR", "1", "COLUMNS", "20")));

        assertThat(printed()).isEqualTo("""
                NAME      DETAIL
                订单订单  is at
                          10.0.0.1:10911
                (3 columns omitted, use --full)
                """);
    }

    @Test
    void most_useful_column_that_is_not_empty_stays() {
        wideTable().printTo(terminal(Map.of("NAMESRV_TERMINAL", "yes", "NO_COLOR", "1", "COLUMNS", "36")));

        assertThat(printed()).startsWith("NAME      ZONE  DETAIL\n");
    }

    @Test
    void redirected_or_full_table_ignores_the_width() {
        Terminal full = terminal(Map.of("NAMESRV_TERMINAL", "yes", "NO_COLOR", "1", "COLUMNS", "20"));
        full.setFull(true);

        wideTable().printTo(full);
        wideTable().printTo(terminal(Map.of("COLUMNS", "20")));

        assertThat(printed()).isEqualTo("""
                NAME      ID  TLS  ZONE  DETAIL
                订单订单  1   -    east  is at 10.0.0.1:10911
                """.repeat(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void long_cell_shifts_only_its_own_row(boolean inFirstColumn) {
        Table table = new Table(left("KEY"), left("VALUE"), left("SOURCE"));
        for (int i = 0; i < 20; i++) {
            table.row("a", "b", "default");
        }
        String path = "/数据".repeat(20);
        table.row("订单订单", "杭州杭州", "default")
                .row(inFirstColumn ? path : "a", inFirstColumn ? "b" : path, "default")
                .printTo(terminal(Map.of("NAMESRV_TERMINAL", "yes", "NO_COLOR", "1", "COLUMNS", "80")));

        assertThat(printed().lines().filter(line -> !line.contains(path)))
                .containsOnly("KEY       VALUE     SOURCE", "a         b         default", "订单订单  杭州杭州  default");
    }

    @Test
    void long_cell_leaves_space_for_the_addresses_of_other_rows() {
        new Table(left("BROKER"), left("ADDRESSES"))
                .row("a", "0=10.0.0.1:10911")
                .row("b".repeat(66), "0=10.0.0.2:10911")
                .printTo(terminal(Map.of("NAMESRV_TERMINAL", "yes", "NO_COLOR", "1", "COLUMNS", "80")));

        assertThat(printed()).startsWith("BROKER  ADDRESSES\na       0=10.0.0.1:10911\n");
    }

    private static Table wideTable() {
        return new Table(
                        left("NAME"),
                        left("ID").optional(3),
                        left("TLS").optional(1),
                        left("ZONE").optional(2),
                        left("DETAIL"))
                .row("订单订单", 1, StyledText.NONE, "east", "is at 10.0.0.1:10911");
    }
}
