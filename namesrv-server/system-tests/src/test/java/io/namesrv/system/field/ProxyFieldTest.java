package io.namesrv.system.field;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.system.peers.ApachePeers;
import io.namesrv.system.peers.BrokerSetup;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.Clusters;
import io.namesrv.system.peers.FieldReport;
import io.namesrv.system.peers.NamesrvProcess;
import io.namesrv.system.peers.NamesrvUnderTest;
import io.namesrv.system.peers.Processes;
import io.namesrv.system.peers.RouteWatch;
import io.namesrv.system.peers.Traffic;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/** Tests clients that reach the cluster through the proxy of 5.x, with both of its protocols. */
@Tag("field")
@Execution(ExecutionMode.CONCURRENT)
final class ProxyFieldTest {
    private static final Pattern SUCCESS = Pattern.compile("rocketmq-proxy startup successfully");
    private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(15);

    @ParameterizedTest
    @ArgumentsSource(Clusters.ReleasesFrom5.class)
    void clients_reach_the_cluster_through_the_proxy(
            String version, NamesrvUnderTest server, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        BrokerSetup a = Clusters.master("field-a");
        BrokerSetup b = Clusters.master("field-b");
        int grpc = FreePorts.forServer();
        int remoting = FreePorts.forServer();
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(server.start(directory, Map.of()));
            ApachePeers peers = ApachePeers.allPrograms(version, directory, namesrv.address());
            ChildProcess firstA = processes.add(peers.startBroker(a));
            processes.add(peers.startBroker(b));
            Clusters.awaitRegistered(namesrv, a, b);
            Clusters.createTopic(peers, a, b);
            startProxy(processes, peers, grpc, remoting);

            try (RouteWatch watch = RouteWatch.start(namesrv);
                    Traffic traffic = Traffic.start(peers, "traffic", "127.0.0.1:" + remoting)) {
                firstA.kill();
                watch.awaitRoute("the killed broker is removed", REMOVAL_LIMIT, route -> !route.lists(a.address()));
                traffic.awaitFlow();
                processes.add(peers.startBroker(a));
                watch.awaitRoute("it is listed again", Clusters.REGISTRATION_LIMIT, route -> route.lists(a.address()));
                traffic.awaitFlow();
                assertThat(peers.mqadmin(
                                "updateTopic", "-c", Clusters.CLUSTER, "-t", "GrpcTopic", "-a", "+message.type=NORMAL"))
                        .contains("create topic to " + b.address() + " success");
                assertThat(ApachePeers.grpc(directory)
                                .run("grpc", "GrpcClient", "127.0.0.1:" + grpc, "GrpcTopic", "100"))
                        .contains("sent 100 of 100", "received 100 of 100");
                assertThat(peers.mqadmin("consumerProgress", "-g", "grpc_consumer", "-t", "GrpcTopic"))
                        .containsPattern("GrpcTopic +" + b.name() + " +\\d");
                FieldReport.add(
                        "through the proxy; one of two masters is killed and restarted",
                        version,
                        server,
                        traffic.finish(),
                        watch.longestWithoutRoute(),
                        "gRPC at the same time: 100 sent, 100 received");
            }
            server.stop(namesrv);
        }
    }

    @Test
    void grpc_producer_creates_no_topic_and_ignores_the_drain_of_an_order_topic(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        BrokerSetup a = Clusters.master("field-a").with("autoCreateTopicEnable", "true");
        BrokerSetup b = Clusters.master("field-b");
        int grpc = FreePorts.forServer();
        try (Processes processes = new Processes()) {
            NamesrvProcess namesrv = processes.add(
                    NamesrvProcess.start(directory, 0, Map.of("orderMessageEnable", "true", "permWipeSticky", "true")));
            ApachePeers peers = ApachePeers.allPrograms(Clusters.NEWEST, directory, namesrv.address());
            processes.add(peers.startBroker(a));
            processes.add(peers.startBroker(b));
            Clusters.awaitRegistered(namesrv, a, b);
            peers.mqadmin(
                    "updateTopic", "-c", Clusters.CLUSTER, "-t", "Ordered", "-o", "true", "-a", "+message.type=NORMAL");
            assertThat(peers.mqadmin("wipeWritePerm", "-b", b.name())).contains(" OK");
            startProxy(processes, peers, grpc, FreePorts.forServer());
            ApachePeers clients = ApachePeers.grpc(directory);

            processes
                    .add(clients.startClient("missing", "GrpcClient", "127.0.0.1:" + grpc, "Missing", "1"))
                    .awaitOutput(Pattern.compile("No topic route info"), Clusters.REGISTRATION_LIMIT);
            processes
                    .add(clients.startClient("ordered", "GrpcClient", "127.0.0.1:" + grpc, "Ordered", "32"))
                    .awaitOutput(Pattern.compile("sent 32 of 32"), Clusters.REGISTRATION_LIMIT);

            assertThat(peers.mqadmin("topicList")).contains("TBW102").doesNotContain("Missing");
            // The columns are the group, the queue, and its first and last offset.
            assertThat(peers.mqadmin("topicStatus", "-t", "Ordered")).containsPattern("field-b +\\d+ +0 +[1-9]");
        }
    }

    private static void startProxy(Processes processes, ApachePeers peers, int grpc, int remoting) throws Exception {
        Path home = peers.createHome("proxy");
        Files.writeString(
                home.resolve("conf/rmq-proxy.json"),
                JSON.toJSONString(Map.of(
                        "rocketMQClusterName",
                        Clusters.CLUSTER,
                        "namesrvAddr",
                        peers.namesrvAddresses(),
                        "localServeAddr",
                        "127.0.0.1",
                        "grpcServerPort",
                        grpc,
                        "remotingListenPort",
                        remoting,
                        "grpcThreadPoolNums",
                        4,
                        "metricsExporterType",
                        "DISABLE")),
                StandardCharsets.UTF_8);
        processes.add(peers.withJvmOptions("-DRMQ_PROXY_HOME=" + home)
                .startServer("proxy", "org.apache.rocketmq.proxy.ProxyStartup", SUCCESS));
    }
}
