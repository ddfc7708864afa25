package io.namesrv.server.cli.command;

import io.namesrv.server.cli.output.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command of {@code mqnamesrv}. picocli sets its options, and {@link #in} sets its surroundings. */
@Command
public abstract class CliCommand {

    @SuppressWarnings("NullAway.Init")
    protected CliContext cliContext;

    /** Must be called before the command runs. */
    public final CliCommand in(CliContext context) {
        cliContext = context;
        return this;
    }

    @Option(names = "--full", description = "do not shorten tables and lists")
    final void setFull(boolean full) {
        terminal().setFull(full);
    }

    protected final Terminal terminal() {
        return cliContext.terminal();
    }
}
