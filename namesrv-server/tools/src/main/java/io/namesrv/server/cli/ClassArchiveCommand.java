package io.namesrv.server.cli;

import io.namesrv.server.cli.command.CliCommand;
import io.namesrv.server.cli.command.ExitCode;
import io.namesrv.server.sandbox.ClassArchiveBuilder;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** The command {@code class-archive}: creates the class archives that shorten the start of the name server and of commands. */
final class ClassArchiveCommand extends CliCommand implements Callable<Integer> {
    @Override
    public Integer call() throws InterruptedException {
        try {
            terminal().printRaw(ClassArchiveBuilder.build(CommandTraining.class, CommandLine.class) + "\n");
            return ExitCode.SUCCESS;
        } catch (IOException e) {
            terminal().error("cannot create the class archive: " + e.getMessage());
            return ExitCode.FAILURE;
        }
    }
}
