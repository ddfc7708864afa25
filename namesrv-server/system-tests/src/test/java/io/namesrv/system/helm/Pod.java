package io.namesrv.system.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import com.alibaba.fastjson2.JSONPath;
import io.namesrv.system.peers.BuildPaths;
import io.namesrv.system.peers.ChildProcess;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A pod that runs its rendered arguments, variables, volumes, probes and stop hook. The image is the distribution. */
final class Pod {
    private final ControlPlane cluster;
    private final JSONObject pod;
    private final JSONObject container;
    private final int number;
    private volatile boolean ready;
    private volatile boolean deleted;
    private volatile boolean exited;

    Pod(ControlPlane cluster, JSONObject pod, int number) {
        this.cluster = cluster;
        this.pod = pod;
        this.container = (JSONObject) JSONPath.eval(pod, "$.spec.containers[0]");
        this.number = number;
    }

    private static String text(JSONObject object, String path) {
        return (String) JSONPath.eval(object, "$." + path);
    }

    private static JSONObject named(JSONObject object, String list, String name) {
        return object.getList(list, JSONObject.class).stream()
                .filter(item -> name.equals(item.getString("name")))
                .findFirst()
                .orElseThrow();
    }

    String name() {
        return text(pod, "metadata.name");
    }

    String uid() {
        return text(pod, "metadata.uid");
    }

    String hostName() {
        return name() + "." + text(pod, "spec.subdomain") + "." + text(pod, "metadata.namespace")
                + ".svc.cluster.local";
    }

    String address() {
        return "10.88.0." + number;
    }

    /** Returns whether a service would send clients to this pod. */
    boolean isReady() {
        return ready && !deleted;
    }

    boolean hasExited() {
        return exited;
    }

    void delete() {
        deleted = true;
    }

    void start(Path node, Path image) throws Exception {
        Path directory = Files.createDirectory(node.resolve(uid()));
        List<String> command = new ArrayList<>(List.of("unshare", "--net", "--mount", "sh", "-e", "../container.sh"));
        command.addAll(List.of("" + number, image.toString(), BuildPaths.jdk().toString(), node + "/hosts"));
        for (JSONObject mount : container.getList("volumeMounts", JSONObject.class)) {
            JSONObject volume = named(pod.getJSONObject("spec"), "volumes", mount.getString("name"));
            String mode = volume.containsKey("configMap") ? "ro" : "rw";
            command.add(createVolume(volume, directory) + ":" + mount.getString("mountPath") + ":" + mode);
        }
        command.add("--");
        container
                .getList("env", JSONObject.class)
                .forEach(variable -> command.add(variable.get("name") + "=" + variable.getOrDefault("value", "")));
        command.add("./docker-entrypoint.sh");
        command.addAll(container.getList("args", String.class));
        ChildProcess process = ChildProcess.start(name(), directory, Map.of("PATH", System.getenv("PATH")), command);
        ChartScenario.inBackground(name(), () -> supervise(process));
    }

    private Path createVolume(JSONObject volume, Path directory) throws Exception {
        if (volume.containsKey("persistentVolumeClaim")) {
            return Files.createDirectories(directory.resolveSibling(text(volume, "persistentVolumeClaim.claimName")));
        }
        Path files = Files.createDirectory(directory.resolve(volume.getString("name")));
        if (volume.containsKey("configMap")) {
            JSONObject map = cluster.get("/api/v1/namespaces/default/configmaps/" + text(volume, "configMap.name"));
            for (var file : map.getJSONObject("data").entrySet()) {
                Files.writeString(files.resolve(file.getKey()), (String) file.getValue());
            }
        }
        return files;
    }

    /** Runs the probes until the pod is deleted. Fails where a kubelet would restart the container. */
    private void supervise(ChildProcess process) throws Exception {
        Probe startup = new Probe("startupProbe");
        Probe liveness = new Probe("livenessProbe");
        Probe readiness = new Probe("readinessProbe");
        report();
        while (!deleted) {
            Probe vital = startup.succeeded ? liveness : startup;
            vital.runIfDue();
            assertThat(vital.hasFailed())
                    .as(() -> "a probe has ended " + name() + "\n" + process.output())
                    .isFalse();
            if (startup.succeeded) {
                readiness.runIfDue();
            }
            if (ready != (readiness.succeeded && !readiness.hasFailed())) {
                ready = !ready;
                report();
            }
            Thread.sleep(50);
        }
        List<?> hook = (List<?>) JSONPath.eval(container, "$.lifecycle.preStop.exec.command");
        new ProcessBuilder(hook.stream().map(String::valueOf).toList()).start().waitFor();
        process.terminate();
        Duration grace = Duration.ofSeconds(pod.getJSONObject("spec").getLongValue("terminationGracePeriodSeconds"));
        assertThat(process.awaitExit(grace)).as(process.output()).isZero();
        exited = true;
    }

    private void report() throws Exception {
        Map<String, String> condition = Map.of(
                "type",
                "Ready",
                "status",
                ready ? "True" : "False",
                "lastTransitionTime",
                Clock.tickSeconds(ZoneOffset.UTC).instant().toString());
        cluster.report(name(), uid(), Map.of("phase", "Running", "conditions", List.of(condition)));
    }

    /** Sends the request of a probe once. */
    private boolean passes(String probeName) {
        JSONObject probe = container.getJSONObject(probeName);
        int port = named(container, "ports", text(probe, "httpGet.port")).getIntValue("containerPort");
        try {
            URI uri = URI.create("http://" + address() + ":" + port + text(probe, "httpGet.path"));
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout(probe.getIntValue("timeoutSeconds") * 1000);
            connection.setReadTimeout(connection.getConnectTimeout());
            try {
                return connection.getResponseCode() == 200;
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            return false;
        }
    }

    private final class Probe {
        private final String name;
        private long dueNanos = System.nanoTime();
        private int failures;
        private boolean succeeded;

        Probe(String name) {
            this.name = name;
        }

        void runIfDue() {
            if (System.nanoTime() - dueNanos >= 0) {
                long period = container.getJSONObject(name).getLongValue("periodSeconds");
                dueNanos = System.nanoTime() + Duration.ofSeconds(period).toNanos();
                failures = passes(name) ? 0 : failures + 1;
                succeeded |= failures == 0;
            }
        }

        boolean hasFailed() {
            return failures >= container.getJSONObject(name).getIntValue("failureThreshold");
        }
    }
}
