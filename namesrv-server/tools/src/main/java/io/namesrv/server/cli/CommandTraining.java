package io.namesrv.server.cli;

import io.namesrv.server.cli.command.CliContext;
import io.namesrv.server.sandbox.ServerTraining;
import java.util.List;

/**
 * Runs the common commands in one JVM, so that the JVM can store their classes in a class archive. Every command loads
 * all of it, so rare commands do not belong here.
 */
final class CommandTraining {
    private CommandTraining() {}

    /** Queries a server of {@link ServerTraining}. The arguments are its configuration file and its address for clients. */
    public static void main(String[] args) {
        List<String> commands = List.of(
                "status",
                "health --ready",
                "wait --masters 1 --timeout 5",
                "brokers",
                "topics",
                "clients",
                "events",
                "doctor",
                "route " + ServerTraining.TOPIC,
                "explain " + ServerTraining.TOPIC,
                "explain unknown",
                "impact " + ServerTraining.BROKER,
                "drain " + ServerTraining.BROKER + " --undo -n " + args[1]);
        for (String command : commands) {
            // A command also loads its classes if it reports a problem.
            int _ = NamesrvCli.run(CliContext.ofProcess(), (command + " -c " + args[0]).split(" ", -1));
        }
        System.exit(0);
    }
}
