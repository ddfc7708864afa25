package io.namesrv.server.cli;

import io.namesrv.server.cli.command.CliCommand;
import io.namesrv.server.cli.command.CliContext;
import io.namesrv.server.cli.command.ExitCode;
import io.namesrv.server.cli.output.AnsiStyle;
import io.namesrv.server.cli.output.StyledText;
import io.namesrv.server.sandbox.SimulatedCluster;
import io.namesrv.server.sandbox.TemporaryServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;

/** The command {@code demo}: shows an incident and its repair on a temporary name server. */
final class DemoCommand extends CliCommand implements Callable<Integer> {
    /** The time to read a step, in which the server also repeats its checks. */
    private static final Duration PAUSE = Duration.ofSeconds(6);

    @Override
    public Integer call() {
        try (TemporaryServer server = new TemporaryServer("namesrv-demo")) {
            String address = server.start();
            try (SimulatedCluster cluster = new SimulatedCluster(address, List.of("orders", "payments", "coupons"))) {
                cluster.configureServerList();
                play(server, address, cluster);
                if (terminal().isInteractive()) {
                    narrate("Explore the console at http://" + server.adminAddress()
                            + "/. Ctrl-C stops the demo and deletes its files.");
                    while (true) {
                        pause();
                    }
                }
            }
            return ExitCode.SUCCESS;
        } catch (IOException | CompletionException e) {
            terminal().error("the demo failed: " + e.getMessage());
            return ExitCode.FAILURE;
        } catch (InterruptedException e) {
            return ExitCode.FAILURE;
        }
    }

    private void play(TemporaryServer server, String address, SimulatedCluster cluster)
            throws IOException, InterruptedException {
        String admin = " --admin " + server.adminAddress();
        terminal().line("The name server and the output of the commands are real. Brokers and clients are simulated.");
        terminal()
                .line(
                        "Follow the incident in the console: ",
                        new StyledText("http://" + server.adminAddress() + "/", AnsiStyle.HEADING));

        narrate("1. Two brokers register. Three clients use their topics.");
        cluster.startBroker("broker-a");
        cluster.startBroker("broker-b");
        cluster.startClient("shop", "orders");
        cluster.startClient("warehouse", "orders");
        cluster.startClient("billing", "payments");
        pause();
        run(server, "brokers" + admin);
        pause();

        narrate("2. An operator drains broker-a for maintenance. Producers now send only to broker-b.");
        run(server, "drain broker-a --no-impact -n " + address);
        pause();

        narrate("3. broker-b crashes. Every send now fails with \"No route info of this topic\". What is wrong?");
        cluster.crash("broker-b");
        pause();
        run(server, "status" + admin);
        pause();
        run(server, "explain orders" + admin);
        pause();

        narrate("4. The operator ends the drain, so that producers can send again. Then broker-b restarts.");
        run(server, "drain broker-a --undo -n " + address);
        cluster.startBroker("broker-b");
        pause();
        pause();

        narrate("5. The incident is over.");
        run(server, "status" + admin);
    }

    private void narrate(String text) {
        terminal().line();
        terminal().line(new StyledText(text, AnsiStyle.HEADING));
    }

    /** Runs a command without the settings and credentials of the user. In an incident, commands exit with errors. */
    private void run(TemporaryServer server, String command) {
        terminal().line();
        terminal().line(new StyledText("$ mqnamesrv " + command, AnsiStyle.FAINT));
        Map<String, String> properties = Map.of(
                "user.home",
                server.home().toString(),
                "rocketmq.home.dir",
                server.home().toString());
        NamesrvCli.run(
                new CliContext(terminal(), properties, Map.of(), cliContext.clock(), cliContext.sleeper()),
                command.split(" ", -1));
    }

    /** Waits, or ends the demo if its output is closed. */
    private void pause() throws InterruptedException {
        if (!terminal().flush() || !cliContext.sleeper().sleep(PAUSE)) {
            throw new InterruptedException();
        }
    }
}
