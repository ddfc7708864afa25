package io.namesrv.server.cli.output;

import java.util.ArrayList;
import java.util.List;

/** A table of names and values, one pair per line. */
public final class KeyValueTable {
    private record Row(String name, StyledText value) {}

    private final List<Row> rows = new ArrayList<>();

    public KeyValueTable add(String name, StyledText value) {
        rows.add(new Row(name, value));
        return this;
    }

    public void printTo(Terminal terminal) {
        int widest = rows.stream().mapToInt(row -> row.name().length()).max().orElse(0);
        for (Row row : rows) {
            String padding = " ".repeat(widest + 2 - row.name().length());
            terminal.line(new StyledText(row.name(), AnsiStyle.HEADING), StyledText.of(padding), row.value());
        }
    }
}
