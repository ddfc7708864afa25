package io.namesrv.server.cli;

import io.namesrv.core.testing.PublicApi;
import io.namesrv.server.cli.command.CliContext;
import io.namesrv.server.startup.SubCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

class CommandsPublicApiTest {
    @Test
    void commands_with_their_flags_and_defaults_equal_their_list() throws IOException {
        CommandLine commands = NamesrvCli.commandLine(CliContext.ofProcess(), List.of(SubCommand.values()));

        PublicApi.assertListed(
                "public-commands.txt", describe(commands).sorted().toList());
    }

    private static Stream<String> describe(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        List<String> lines = new ArrayList<>(List.of(spec.qualifiedName()));
        spec.optionsMap().forEach((flag, option) -> {
            if (!option.inherited()) {
                lines.add(spec.qualifiedName() + " " + flag + describeValues(option));
            }
        });
        spec.positionalParameters()
                .forEach(argument ->
                        lines.add(spec.qualifiedName() + " argument " + argument.index() + describeValues(argument)));
        return Stream.concat(
                lines.stream(), command.getSubcommands().values().stream().flatMap(CommandsPublicApiTest::describe));
    }

    private static String describeValues(ArgSpec argument) {
        Object value = argument.defaultValue() == null ? argument.initialValue() : argument.defaultValue();
        boolean hasDefault = value instanceof String || value instanceof Number || value instanceof Enum;
        return " values=" + argument.arity() + (argument.required() ? " required" : "")
                + (hasDefault ? " default=" + value : "");
    }
}
