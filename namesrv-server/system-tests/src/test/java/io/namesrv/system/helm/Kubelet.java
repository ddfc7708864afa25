package io.namesrv.system.helm;

import com.alibaba.fastjson2.JSONObject;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** A stand-in for the scheduler, the kubelet and the DNS of a cluster: runs each pod that the API server lists. */
final class Kubelet {
    private static final int HOSTS_LENGTH = 2000;

    private final ControlPlane cluster;
    private final Path directory;
    private final Path image;
    private final Map<String, Pod> pods = new ConcurrentHashMap<>();
    private int lastNumber = 1;

    Kubelet(ControlPlane cluster, Path directory, Path image) throws Exception {
        this.cluster = cluster;
        this.directory = directory;
        this.image = image;
        try (InputStream script = Kubelet.class.getResourceAsStream("container.sh")) {
            Files.copy(Objects.requireNonNull(script), directory.resolve("container.sh"));
        }
    }

    /** Returns the pods whose processes run. */
    Collection<Pod> pods() {
        return pods.values();
    }

    /** Stops the deleted pods, and starts the new ones once their predecessors have exited. */
    void synchronize() throws Exception {
        pods.values().removeIf(Pod::hasExited);
        Set<String> listed = new HashSet<>();
        for (JSONObject item : cluster.get(ControlPlane.PODS).getList("items", JSONObject.class)) {
            JSONObject metadata = item.getJSONObject("metadata");
            listed.add(metadata.getString("uid"));
            if (!pods.containsKey(metadata.getString("name"))) {
                Pod pod = new Pod(cluster, item, ++lastNumber);
                pods.put(pod.name(), pod);
                writeHosts();
                pod.start(directory, image);
            }
        }
        pods().stream().filter(pod -> !listed.contains(pod.uid())).forEach(Pod::delete);
    }

    /** Overwrites the file in place and with a fixed length, because running pods have mounted it. */
    private void writeHosts() throws Exception {
        String hosts = pods().stream()
                .map(pod -> pod.address() + " " + pod.hostName() + " " + pod.name() + "\n")
                .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
        Files.writeString(
                directory.resolve("hosts"),
                hosts + "\n".repeat(HOSTS_LENGTH - hosts.length()),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
    }
}
