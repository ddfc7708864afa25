package io.namesrv.system.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Checks that the parts of {@code share/k8s/namesrv.yaml} match each other and the container image. */
final class KubernetesManifestTest {
    private static final Path SHARE = Path.of("../distribution");

    private final Map<Object, Object> objects = new HashMap<>();
    private String text;

    @BeforeEach
    void setUp() throws IOException {
        text = Files.readString(SHARE.resolve("k8s/namesrv.yaml"));
        for (Object document : new Load(LoadSettings.builder().build()).loadAllFromString(text)) {
            objects.put(JSONPath.eval(document, "$.kind"), document);
        }
    }

    private Object value(String kind, String path) {
        return JSONPath.eval(objects.get(kind), "$." + path);
    }

    private Object pod(String path) {
        return value("StatefulSet", "spec.template." + path);
    }

    private Object container(String path) {
        return pod("spec.containers[0]." + path);
    }

    @Test
    void all_selectors_match_the_pod_labels() {
        Object labels = pod("metadata.labels");

        assertThat(labels).isEqualTo(Map.of("app", "namesrv"));
        assertThat(value("Service", "spec.selector")).isEqualTo(labels);
        assertThat(value("PodDisruptionBudget", "spec.selector.matchLabels")).isEqualTo(labels);
        assertThat(value("StatefulSet", "spec.selector.matchLabels")).isEqualTo(labels);
    }

    @Test
    void pods_prefer_different_nodes_and_zones() {
        String terms = "spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution";

        assertThat(pod(terms + "[*].podAffinityTerm.topologyKey"))
                .isEqualTo(List.of("kubernetes.io/hostname", "topology.kubernetes.io/zone"));
    }

    @Test
    void documented_addresses_match_the_pods() {
        Object service = value("Service", "metadata.name");
        String addresses = IntStream.range(0, (int) value("StatefulSet", "spec.replicas"))
                .mapToObj(i -> value("StatefulSet", "metadata.name") + "-" + i + "." + service + ":9876")
                .collect(Collectors.joining(";"));

        assertThat(value("StatefulSet", "spec.serviceName")).isEqualTo(service);
        assertThat(text).contains("#     " + addresses + "\n");
    }

    @Test
    void probes_and_prometheus_use_the_metrics_port_of_the_image() throws IOException {
        String dockerfile = Files.readString(SHARE.resolve("docker/Dockerfile"));

        assertThat(container("ports[*].containerPort")).isEqualTo(List.of(9876, 9557));
        assertThat(container("ports[*].name")).isEqualTo(List.of("main", "metrics"));
        assertThat(List.of("startupProbe", "livenessProbe", "readinessProbe"))
                .allSatisfy(
                        probe -> assertThat(container(probe + ".httpGet.port")).isEqualTo("metrics"));
        assertThat(pod("metadata.annotations['prometheus.io/port']")).isEqualTo("9557");
        assertThat(dockerfile).contains("EXPOSE 9876 9557\n", "NAMESRV_DEFAULT_METRICS_PORT=9557 ");
    }

    /** The hook takes 5 seconds, the default wait 30, and the stop itself up to 10. */
    @Test
    void pod_has_time_for_a_graceful_stop() {
        assertThat((int) pod("spec.terminationGracePeriodSeconds")).isGreaterThan(45);
    }

    @Test
    void every_volume_mount_has_a_volume() {
        List<Object> volumes =
                new ArrayList<>((List<?>) value("StatefulSet", "spec.volumeClaimTemplates[*].metadata.name"));
        volumes.addAll((List<?>) pod("spec.volumes[*].name"));

        assertThat(container("volumeMounts[*].name")).isEqualTo(volumes);
    }

    @Test
    void pods_start_independently_and_keep_their_routes_during_an_update() {
        assertThat(value("StatefulSet", "spec.podManagementPolicy")).isEqualTo("Parallel");
        assertThat(value("StatefulSet", "spec.minReadySeconds")).isEqualTo(60);
        assertThat(container("env[?(@.name == 'NAMESRV_DEFAULT_REPAIR_FROM_PEERS')].value"))
                .isEqualTo(List.of("true"));
    }
}
