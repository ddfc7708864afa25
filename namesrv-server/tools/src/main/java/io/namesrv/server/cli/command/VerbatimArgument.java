package io.namesrv.server.cli.command;

import picocli.CommandLine.ITypeConverter;

/** Leaves a secret or a shell command unchanged. In all other text arguments, the escapes of names are replaced. */
final class VerbatimArgument implements ITypeConverter<String> {
    @Override
    public String convert(String argument) {
        return argument;
    }
}
