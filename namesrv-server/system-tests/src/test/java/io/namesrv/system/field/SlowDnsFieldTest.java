package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NetworkNamespace;
import io.namesrv.system.peers.Processes;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs commands on a host whose first DNS server is dead, so that each lookup takes 5 seconds. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class SlowDnsFieldTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** A DNS server that resolves every name to 127.0.0.1. */
    public static final class Dns {
        private static final short TYPE_A = 1;

        private Dns() {}

        public static void main(String[] args) throws IOException {
            try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(args[0], 53))) {
                System.out.println("listening");
                while (true) {
                    DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                    socket.receive(packet);
                    ByteBuffer message = ByteBuffer.wrap(packet.getData()).position(packet.getLength());
                    message.putShort(2, (short) 0x8180); // a response without an error
                    if (message.getShort(packet.getLength() - 4) == TYPE_A) {
                        message.putShort(6, (short) 1); // the number of records
                        message.putShort((short) 0xC00C).putShort(TYPE_A).putShort((short) 1); // name, type, class
                        message.putInt(0).putShort((short) 4).put(new byte[] {127, 0, 0, 1}); // lifetime, address
                    }
                    packet.setLength(message.position());
                    socket.send(packet);
                }
            }
        }
    }

    @Test
    void drain_its_printed_undo_and_compare_succeed() throws Exception {
        try (Processes processes = new Processes()) {
            NetworkNamespace host = NetworkNamespace.create("host", directory, processes);
            host.nft(
                    "add table t; add chain t c { type filter hook input priority 0; }; add rule t c ip daddr 127.0.0.2 drop");
            host.start(Dns.class, "127.0.0.3").awaitOutput(Pattern.compile("listening"), LIMIT);
            Files.writeString(directory.resolve("resolv.conf"), "nameserver 127.0.0.2\nnameserver 127.0.0.3\n");
            Files.writeString(directory.resolve("nsswitch.conf"), "hosts: files dns\n");
            // The drain is sticky, because a new broker creates an internal topic during the wait.
            for (String port : List.of("9876", "9877")) {
                processes.add(NamesrvProcess.startOn(
                        host,
                        directory.resolve(port),
                        Map.of(
                                "listenPort",
                                port,
                                "adminPort",
                                "1" + port,
                                "adminHosts",
                                "ns1.test",
                                "permWipeSticky",
                                "true")));
            }
            // A 4.x broker registers before it reports its start.
            processes.add(ApachePeers.of("4.9.7", directory, "127.0.0.1:9876;127.0.0.1:9877")
                    .on(host)
                    .startBroker(Clusters.master("field-a")));

            // The JVM's cache of addresses and the connections expire during the wait.
            String output = run(host, "drain", "mqnamesrv drain field-a --wait -n 'ns1.test:9876;ns2.test:9877'");
            assertThat(output)
                    .contains("ns1.test:9876: write permission removed", "ns2.test:9877: write permission removed");

            String undo = output.substring(output.indexOf("mqnamesrv drain"))
                    .lines()
                    .findFirst()
                    .orElseThrow();
            assertThat(run(host, "undo", undo))
                    .contains("ns1.test:9876: write permission restored", "ns2.test:9877: write permission restored");
            assertThat(run(host, "compare", "mqnamesrv compare 127.0.0.1:9876 ns2.test:9877"))
                    .contains("\nequal");
            assertThat(run(host, "brokers", "mqnamesrv brokers --admin ns1.test:19876"))
                    .contains("field-a");
        }
    }

    private String run(NetworkNamespace host, String name, String command) throws InterruptedException {
        String script = """
                mount --bind resolv.conf /etc/resolv.conf
                mount --bind nsswitch.conf /etc/nsswitch.conf
                export PATH="%s/bin:$PATH" JAVA_HOME="%s" JAVA_OPT="-Duser.home=$PWD"
                exec %s
                """.formatted(BuildPaths.home(), BuildPaths.jdk(), command);
        ChildProcess shell = host.start(name, "unshare", "--mount", "sh", "-ec", script);
        assertThat(shell.awaitExit(LIMIT)).as(shell::output).isZero();
        return shell.output();
    }
}
