package io.namesrv.system.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.namesrv.core.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Apache's HA controllers, and a broker group whose master they elect (5.x). */
public final class Controllers {
    private static final Pattern SUCCESS = Pattern.compile("The Controller Server boot success");
    private static final int ATTEMPTS = 10;

    private Controllers() {}

    /**
     * Returns the settings of the controller with index {@code self}, which runs in its own process or in Apache's name
     * server.
     */
    public static Map<String, String> settings(List<Integer> ports, int self, Path store) {
        String peers = IntStream.range(0, ports.size())
                .mapToObj(i -> "n" + i + "-127.0.0.1:" + ports.get(i))
                .collect(Collectors.joining(";"));
        return Map.of(
                "controllerDLegerGroup", "group1",
                "controllerDLegerPeers", peers,
                "controllerDLegerSelfId", "n" + self,
                "controllerStorePath", store.toString(),
                "mappedFileSize", "4194304",
                "scanNotActiveBrokerInterval", "1000",
                "notifyBrokerRoleChanged", "true");
    }

    /** Starts a controller in its own process. */
    public static ChildProcess start(ApachePeers peers, Path file) throws IOException, InterruptedException {
        return peers.startServer(
                "controller", "org.apache.rocketmq.controller.ControllerStartup", SUCCESS, "-c", file.toString());
    }

    /**
     * Creates a broker of the group. The controllers assign its id. While two brokers are in sync, both store a message
     * before it is acknowledged.
     */
    public static BrokerSetup broker(List<Integer> controllerPorts) {
        return new BrokerSetup(
                Clusters.CLUSTER,
                "field-a",
                -1,
                FreePorts.forBroker(),
                Map.ofEntries(
                        Map.entry("enableControllerMode", "true"),
                        Map.entry("controllerAddr", addresses(controllerPorts)),
                        Map.entry("brokerRole", "SYNC_MASTER"),
                        Map.entry("allAckInSyncStateSet", "true"),
                        Map.entry("minInSyncReplicas", "1"),
                        Map.entry("brokerHeartbeatInterval", "500"),
                        Map.entry("sendHeartbeatTimeoutMillis", "500"),
                        Map.entry("controllerHeartBeatTimeoutMills", "3000"),
                        Map.entry("syncBrokerMetadataPeriod", "1000"),
                        Map.entry("checkSyncStateSetPeriod", "1000"),
                        Map.entry("haMaxTimeSlaveNotCatchup", "3000"),
                        Map.entry("haSendHeartbeatInterval", "1000")));
    }

    /** Waits until the controllers report this master and two brokers in sync. */
    public static void awaitBothInSync(ApachePeers peers, List<Integer> ports, BrokerSetup master) throws Exception {
        String output = "";
        for (int attempt = 0; attempt < ATTEMPTS && !output.contains("#SyncStateSetNums\t2"); attempt++) {
            output = peers.mqadmin("getSyncStateSet", "-a", addresses(ports), "-b", master.name());
        }
        assertThat(output).contains("#SyncStateSetNums\t2", "#MasterAddr\t" + master.address());
    }

    private static String addresses(List<Integer> ports) {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(";"));
    }
}
