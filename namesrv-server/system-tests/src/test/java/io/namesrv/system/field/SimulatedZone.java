package io.namesrv.system.field;

import io.namesrv.server.support.TestBroker;
import io.namesrv.server.support.TestBroker.Topic;
import io.namesrv.system.peers.RawQuery;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Runs the brokers of one of three zones: {@code SimulatedZone ZONE_NUMBER DIRECTORY}. Each slave is in another zone than
 * its master. A group is shut down while the directory has a file with its name.
 */
final class SimulatedZone {
    static final int GROUPS = 60;
    private static final Duration REGISTRATION_INTERVAL = Duration.ofSeconds(30);
    private static final int TIMEOUT_MILLIS = 10_000;

    private SimulatedZone() {}

    public static void main(String[] arguments) {
        int zone = Integer.parseInt(arguments[0]);
        for (int group = 0; group < GROUPS; group++) {
            int id = Math.floorMod(zone - 1 - group, 3);
            if (id > 1) {
                continue;
            }
            String name = "g" + group;
            TestBroker broker = TestBroker.master()
                    .cluster("simulated")
                    .name(name)
                    .id(id)
                    .addr("10.2." + zone + "." + (10 + group) + ":10911")
                    .with("__ZONE_NAME", "z" + zone)
                    .topics(new Topic(name), new Topic("topic-" + group / 6));
            for (String server : ProductionServers.ADDRESSES.split(";", -1)) {
                var address = new InetSocketAddress(server.substring(0, server.indexOf(':')), 9876);
                new Thread(() -> run(broker, address, Path.of(arguments[1], name))).start();
            }
        }
    }

    private static void run(TestBroker broker, InetSocketAddress server, Path stopFile) {
        while (true) {
            try (Socket socket = new Socket()) {
                do {
                    Thread.sleep(1_000);
                } while (Files.exists(stopFile));
                socket.connect(server, TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                for (long second = 0; !Files.exists(stopFile); second++) {
                    if (second % REGISTRATION_INTERVAL.toSeconds() == 0) {
                        send(socket, broker.register().frame());
                    }
                    Thread.sleep(1_000);
                }
                send(socket, broker.unregister().frame());
            } catch (IOException e) {
                System.out.println(broker.addr() + " cannot reach " + server + ": " + e);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private static void send(Socket socket, byte[] frame) throws IOException {
        socket.getOutputStream().write(frame);
        RawQuery.readResponse(socket);
    }
}
