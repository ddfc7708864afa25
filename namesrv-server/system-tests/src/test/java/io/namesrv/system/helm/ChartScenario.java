package io.namesrv.system.helm;

import static io.namesrv.remoting.protocol.RequestCode.GET_NAMESRV_CONFIG;
import static io.namesrv.remoting.protocol.RequestCode.UPDATE_NAMESRV_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.ChildProcess;
import io.namesrv.system.peers.FakeBroker;
import io.namesrv.system.peers.RawQuery;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;

/**
 * Operates the chart in a real control plane while a broker registers. Fails as soon as a ready pod has no
 * routes. {@link KubernetesFieldTest} starts this program, with the distribution as its argument.
 */
final class ChartScenario {
    private static final FakeBroker BROKER = FakeBroker.withTopics("broker-a", 10);
    private static final String STATEFUL_SET = "/apis/apps/v1/namespaces/default/statefulsets/namesrv";

    /** The broker's period and the timeout of loaded routes are shorter than the defaults. */
    private static final Duration REGISTRATION_PERIOD = Duration.ofSeconds(10);

    private static final String VALUES = " --set settings.brokerExpiredTimeMillis=60000";

    /** The longest step replaces four pods, and Kubernetes waits a minute before each of them. */
    private static final Duration STEP_LIMIT = Duration.ofMinutes(10);

    interface Task {
        void run() throws Exception;
    }

    private final ControlPlane cluster;
    private final Kubelet kubelet;
    private final String upgrade;
    private final long startNanos = System.nanoTime();
    private final Map<Pod, Socket> brokerConnections = new HashMap<>();
    private final AtomicInteger checks = new AtomicInteger();
    private volatile String namesrvAddr = "";

    private ChartScenario(Path image) throws Exception {
        Path directory = Path.of("").toAbsolutePath();
        cluster = new ControlPlane(directory);
        kubelet = new Kubelet(cluster, directory, image);
        upgrade = "helm upgrade --install namesrv '" + image + "/share/helm/namesrv'" + VALUES;
    }

    public static void main(String[] args) {
        assertThat(ProcessHandle.current().pid())
                .as("the scenario changes the network, so it must be the first process of its own namespaces")
                .isOne();
        inBackground("scenario", () -> {
            new ChartScenario(Path.of(args[0])).run();
            System.exit(0);
        });
    }

    /** Runs a task on a new thread. Its failure ends the process. */
    static void inBackground(String name, Task task) {
        Runnable runnable = () -> {
            try {
                task.run();
            } catch (Exception | AssertionError e) {
                e.printStackTrace();
                System.exit(1);
            }
        };
        new Thread(runnable, name).start();
    }

    private static void repeat(String name, Duration delay, Task task) {
        inBackground(name, () -> {
            while (true) {
                task.run();
                Thread.sleep(delay.toMillis());
            }
        });
    }

    private void run() throws Exception {
        repeat("kubelet", Duration.ofMillis(200), kubelet::synchronize);
        boolean hasHistory = Files.exists(Path.of("old"));
        rollOut(
                hasHistory ? "installed the old chart" : "installed; no Git history, so no upgrade is tested",
                hasHistory ? "helm install namesrv ./old" + VALUES : upgrade);
        giveListToBroker();
        repeat("broker", REGISTRATION_PERIOD, this::register);
        await("all pods have routes", () -> kubelet.pods().stream().allMatch(pod -> pod.isReady() && hasRoute(pod)));
        repeat("client", Duration.ofMillis(100), this::checkReadyPods);

        change("evictionMisses=2");
        rollOut("upgraded", upgrade);
        change("orderMessageEnable=true");
        Pod previous = pod(0);
        rollOut("restarted a pod", "kubectl delete pod namesrv-0");
        assertThat(pod(0)).isNotSameAs(previous);
        assertThat(send(pod(0), GET_NAMESRV_CONFIG, "").body().lines())
                .contains("evictionMisses=2", "orderMessageEnable=true");

        try (ChildProcess helm = cluster.start("helm", upgrade + ",replicas=4,persistence.size=2Gi")) {
            assertThat(helm.awaitExit(ControlPlane.LIMIT)).isOne();
            assertThat(helm.output()).contains("cannot change persistence.size from 1Gi");
            assertThat(renderedList()).isEqualTo(namesrvAddr);
        }
        String withoutVolumes = upgrade + ",persistence.enabled=false";
        rollOut("rolled out without volumes", "kubectl delete statefulset namesrv --cascade=orphan;" + withoutVolumes);
        assertThat(send(pod(0), GET_NAMESRV_CONFIG, "").body().lines()).contains("orderMessageEnable=false");

        cluster.run(withoutVolumes + ",replicas=4");
        await("the added pod is ready", () -> pod(3).isReady());
        await("the added pod, which the broker does not know, is unready", () -> !pod(3).isReady());
        giveListToBroker();
        rollOut("scaled out", "true");
        assertThat(kubelet.pods()).hasSize(4).allMatch(ChartScenario::hasRoute);
        log(checks + " queries to ready pods have all returned a route");
    }

    /** Runs a command, and waits until all pods are up to date and ready. */
    private void rollOut(String step, String command) throws Exception {
        cluster.run(command);
        await(step, () -> {
            JSONObject set = cluster.get(STATEFUL_SET);
            JSONObject status = set.getJSONObject("status");
            int replicas = set.getJSONObject("spec").getIntValue("replicas");
            return status.getIntValue("observedGeneration")
                            == set.getJSONObject("metadata").getIntValue("generation")
                    && status.getIntValue("updatedReplicas") == replicas
                    && status.getIntValue("readyReplicas") == replicas
                    && kubelet.pods().stream().filter(Pod::isReady).count() == replicas;
        });
    }

    private void await(String step, Callable<Boolean> condition) {
        Awaitility.await(step)
                .atMost(STEP_LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(condition);
        log(step);
    }

    private void log(String text) {
        System.out.println(Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s: " + text);
    }

    private Pod pod(int ordinal) {
        return kubelet.pods().stream()
                .filter(pod -> pod.name().equals("namesrv-" + ordinal))
                .findFirst()
                .orElseThrow();
    }

    private void change(String setting) throws IOException {
        RawQuery.Response response = send(pod(0), UPDATE_NAMESRV_CONFIG, setting);
        assertThat(response.code()).as(response.header()).isZero();
    }

    private String renderedList() throws Exception {
        return cluster.get("/api/v1/namespaces/default/configmaps/namesrv")
                .getJSONObject("data")
                .getString("namesrvAddr");
    }

    private void giveListToBroker() throws Exception {
        namesrvAddr = renderedList();
    }

    private void register() {
        for (Pod pod : kubelet.pods()) {
            try {
                if (namesrvAddr.contains(pod.hostName() + ":9876") && !brokerConnections.containsKey(pod)) {
                    brokerConnections.put(pod, connect(pod));
                }
                if (brokerConnections.containsKey(pod)) {
                    BROKER.register(brokerConnections.get(pod), 1);
                }
            } catch (IOException e) {
                brokerConnections.remove(pod); // the pod starts or stops; a broker tries again in the next period
            }
        }
    }

    private void checkReadyPods() {
        for (Pod pod : kubelet.pods()) {
            if (pod.isReady()) {
                assertThat(hasRoute(pod))
                        .as("the ready pod %s has routes", pod.name())
                        .isTrue();
                checks.incrementAndGet();
            }
        }
    }

    private static boolean hasRoute(Pod pod) {
        try (Socket socket = connect(pod)) {
            return RawQuery.route(FakeBroker.topic(0)).send(socket).code() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static RawQuery.Response send(Pod pod, int code, String body) throws IOException {
        try (Socket socket = connect(pod)) {
            RawQuery.of(code, Map.of()).write(socket, body);
            return RawQuery.readResponse(socket);
        }
    }

    private static Socket connect(Pod pod) throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(10_000);
        socket.connect(new InetSocketAddress(pod.address(), 9876), 3_000);
        return socket;
    }
}
