package io.namesrv.system.peers;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A host with its own Linux network stack and no link to the network of the machine. The namespace has no name, needs
 * no privileges, and disappears with its last process.
 */
public final class NetworkNamespace {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final Map<String, String> ENVIRONMENT = Map.of("PATH", System.getenv("PATH") + ":/usr/sbin:/sbin");
    private static final String UNSHARE = "unshare --user --map-root-user --net";

    private final String name;
    private final Path directory;
    private final Processes processes;
    private final String pid;

    private NetworkNamespace(String name, Path directory, Processes processes, String unshare)
            throws InterruptedException {
        this.name = name;
        this.directory = directory;
        this.processes = processes;
        // The process prints its ID from inside, so that no command can enter it while it is in the machine's network.
        String holder = "exec " + unshare + " sh -ec 'ip link set lo up; echo pid=$$.; exec sleep 3600'";
        this.pid = processes
                .add(ChildProcess.start(name, directory, ENVIRONMENT, List.of("sh", "-c", holder)))
                .awaitOutput(Pattern.compile("pid=(\\d+)\\."), LIMIT)
                .group(1);
    }

    /** Creates the first host of a test. Skips the test if the system lacks namespaces or NAT. */
    public static NetworkNamespace create(String name, Path directory, Processes processes)
            throws InterruptedException {
        String script = """
                %s sh -ec 'command -v nsenter
                ip link add name one type veth peer name two
                echo 1 > /proc/sys/net/ipv4/ip_forward
                nft "add table t; add chain t c { type nat hook postrouting priority 100; }; add rule t c masquerade"'
                """.formatted(UNSHARE);
        try (ChildProcess probe = ChildProcess.start("probe", directory, ENVIRONMENT, List.of("sh", "-c", script))) {
            assumeTrue(
                    probe.awaitExit(LIMIT) == 0,
                    () -> "needs user and network namespaces, unshare, nsenter, ip and nft: " + probe.output());
        }
        return new NetworkNamespace(name, directory, processes, UNSHARE);
    }

    /** Creates another host, in a /24 network with this host. Each interface is named after the host at its other end. */
    public NetworkNamespace addNeighbour(String neighbourName, String ownAddress, String... neighbourAddresses)
            throws InterruptedException {
        NetworkNamespace neighbour = new NetworkNamespace(
                neighbourName, directory, processes, String.join(" ", launcher()) + " unshare --net");
        run("ip link add name " + neighbourName + " type veth peer name " + name + " netns " + neighbour.pid);
        addAddress(neighbourName, ownAddress);
        for (String address : neighbourAddresses) {
            neighbour.addAddress(name, address);
        }
        return neighbour;
    }

    private void addAddress(String device, String address) throws InterruptedException {
        run("ip address add " + address + "/24 dev " + device + "; ip link set dev " + device + " up");
    }

    /** Returns the words before a command that run the command on this host. */
    List<String> launcher() {
        return List.of("nsenter", "--target", pid, "--user", "--net", "--preserve-credentials");
    }

    /** Starts a program on this host. It ends with the other processes of the test. */
    public ChildProcess start(String program, String... command) {
        return processes.add(ChildProcess.start(
                program,
                directory,
                ENVIRONMENT,
                Stream.concat(launcher().stream(), Stream.of(command)).toList()));
    }

    /** Starts a main class of the tests on this host. */
    public ChildProcess start(Class<?> main, String... arguments) {
        Stream<String> java = Stream.of(
                BuildPaths.java().toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
        return start(
                name + "-" + main.getSimpleName(),
                Stream.concat(java, Stream.of(arguments)).toArray(String[]::new));
    }

    /** Runs commands of nftables on this host. */
    public void nft(String commands) throws InterruptedException {
        run("nft -f - <<'END'\n" + commands + "\nEND");
    }

    /** Runs a shell script on this host, and returns its output. */
    public String run(String script) throws InterruptedException {
        List<String> command = new ArrayList<>(launcher());
        command.addAll(List.of("sh", "-ec", script));
        try (ChildProcess shell = ChildProcess.start(name + "-setup", directory, ENVIRONMENT, command)) {
            if (shell.awaitExit(LIMIT) != 0) {
                throw shell.failure("failed: " + script);
            }
            return shell.output();
        }
    }
}
