package io.namesrv.server.cli.command;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.JsonFields;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.cli.output.Table;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code config}: lists the current settings and where their values come from. */
@Command(name = "config", description = "list the current settings and where their values come from")
public final class ConfigCommand extends ListCommand {
    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "part of a key or description")
    private Optional<String> text = Optional.empty();

    @Option(names = "--changed", description = "omit settings whose source is default")
    private boolean changed;

    public ConfigCommand(CliContext cliContext) {
        super(cliContext, "/api/v1/config");
    }

    @Override
    String query() {
        return parameter("q", text);
    }

    @Override
    Table table() {
        return new Table("KEY", "VALUE", "MUTABLE", "SOURCE");
    }

    @Override
    void addRow(JSONObject item, Table table) {
        String source = JsonFields.text(item, "source");
        boolean byDefault = source.equals("default");
        if (changed && byDefault) {
            return;
        }
        table.row(
                JsonFields.cell(item, "key"),
                new StyledText(JsonFields.text(item, "value"), byDefault ? AnsiStyle.PLAIN : AnsiStyle.HEADING),
                JsonFields.flag(item, "mutable") ? "yes" : "no",
                new StyledText(source, byDefault ? AnsiStyle.FAINT : AnsiStyle.PLAIN));
    }
}
