package io.namesrv.server.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A table with aligned columns, separated by two spaces. Lines have no trailing spaces. */
public final class Table {
    private static final String GAP = "  ";

    private final List<StyledText> head = new ArrayList<>();
    private final List<Boolean> rightAligned = new ArrayList<>();
    private final List<List<StyledText>> rows = new ArrayList<>();

    /**
     * Creates an empty table.
     *
     * @param columns the column names; a name that starts with {@code >} makes the column right-aligned
     */
    public Table(String... columns) {
        for (String column : columns) {
            boolean right = column.startsWith(">");
            rightAligned.add(right);
            head.add(new StyledText(right ? column.substring(1) : column, AnsiStyle.HEADING));
        }
    }

    /** Creates a table of names and values, without column names. */
    public static Table ofPairs() {
        return new Table("", "");
    }

    /** Adds a row to a table of names and values. */
    public Table add(String name, Object value) {
        return row(new StyledText(name, AnsiStyle.HEADING), value);
    }

    /** Adds a row. See {@link StyledText#of} for the values. */
    public Table row(Object... values) {
        if (values.length != head.size()) {
            throw new IllegalArgumentException(values.length + " cells for " + head.size() + " columns");
        }
        rows.add(Stream.of(values).map(StyledText::of).toList());
        return this;
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    public void printTo(Terminal terminal) {
        int[] widths = new int[head.size()];
        measure(head, widths);
        rows.forEach(row -> measure(row, widths));
        if (head.get(0).width() > 0) {
            print(terminal, head, widths);
        }
        rows.forEach(row -> print(terminal, row, widths));
    }

    private static void measure(List<StyledText> row, int[] widths) {
        for (int i = 0; i < widths.length; i++) {
            widths[i] = Math.max(widths[i], row.get(i).width());
        }
    }

    private void print(Terminal terminal, List<StyledText> row, int[] widths) {
        List<StyledText> line = new ArrayList<>();
        int padding = 0;
        for (int i = 0; i < widths.length; i++) {
            StyledText styledText = row.get(i);
            int fill = widths[i] - styledText.width();
            padding += rightAligned.get(i) ? fill : 0;
            if (!styledText.text().isEmpty()) {
                line.add(StyledText.of(" ".repeat(padding)));
                line.add(styledText);
                padding = 0;
            }
            padding += (rightAligned.get(i) ? 0 : fill) + GAP.length();
        }
        terminal.line(line.toArray());
    }
}
