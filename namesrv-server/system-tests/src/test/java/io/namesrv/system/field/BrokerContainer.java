package io.namesrv.system.field;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A real broker below {@code sh mqbroker}, which is process 1 of a PID namespace, as in Apache's image. The scripts stand in
 * for Apache's, which are not in its jars.
 */
final class BrokerContainer {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final NetworkNamespace host;
    private final Path home;
    private @Nullable ChildProcess process;

    BrokerContainer(NetworkNamespace host, ApachePeers programs, BrokerSetup setup) throws IOException {
        this.host = host;
        this.home = programs.createHome(setup.label());
        Path settings = programs.writeSettings(setup.with("namesrvAddr", programs.namesrvAddresses()));
        List<String> java = programs.command(home, "-Xmx384m", "org.apache.rocketmq.broker.BrokerStartup");
        Files.writeString(
                home.resolve("mqbroker"),
                "echo $$ >shell.pid\n'" + String.join("' '", java) + "' -c " + settings + "\nexit\n");
        Files.writeString(
                home.resolve("mqshutdown"), "[ \"$1\" = broker ] && kill $(pgrep -P $(cat shell.pid) java)\n");
    }

    void start() throws InterruptedException {
        startBelow("");
    }

    /** Starts the container with another process 1, such as {@code tini}. */
    void startBelow(String init) throws InterruptedException {
        String script =
                "cd " + home + "; echo $$ >pid; exec unshare --pid --mount-proc --kill-child " + init + " sh mqbroker";
        process = host.start(home.getFileName().toString(), "sh", "-c", script);
        process.awaitOutput(Pattern.compile("boot success"), LIMIT);
    }

    /** Sends the signals of {@code docker stop}. The second one fails if the first has reached the broker. */
    void stop() throws InterruptedException {
        stopWith("kill -TERM $init; sleep 10; kill -KILL $init");
    }

    /** Runs a command in the container, as Kubernetes runs {@code preStop}. The end of the container kills it. */
    void stopWithHook(String command) throws InterruptedException {
        stopWith("nsenter --target $init --pid --mount --wd " + command + " || exit 0; kill -TERM $init");
    }

    private void stopWith(String script) throws InterruptedException {
        host.run("init=$(pgrep -P $(cat " + home + "/pid)); " + script);
        Objects.requireNonNull(process).awaitExit(LIMIT);
    }
}
