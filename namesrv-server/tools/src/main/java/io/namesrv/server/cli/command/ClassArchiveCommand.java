package io.namesrv.server.cli.command;

import io.namesrv.server.sandbox.CdsArchiveBuilder;
import java.io.IOException;
import java.util.concurrent.Callable;

/** The command {@code class-archive}: creates the class data archive, which shortens the start of the name server. */
public final class ClassArchiveCommand extends CliCommand implements Callable<Integer> {

    @Override
    public Integer call() throws CliException, InterruptedException {
        try {
            terminal().printRaw(CdsArchiveBuilder.build() + "\n");
            return ExitCode.SUCCESS;
        } catch (IOException e) {
            throw new CliException("cannot create the class data archive: " + e.getMessage());
        }
    }
}
