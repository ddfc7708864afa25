package io.namesrv.system.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.namesrv.system.peers.ChildProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs etcd, the API server and the controller manager on the loopback address of a private network namespace. */
final class ControlPlane {
    static final Duration LIMIT = Duration.ofMinutes(5);
    static final String PODS = "/api/v1/namespaces/default/pods";

    private final Path directory;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    ControlPlane(Path directory) throws Exception {
        this.directory = directory;
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                directory.resolve("key"),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                        + "\n-----END PRIVATE KEY-----\n");
        Files.writeString(directory.resolve("tokens"), "test,admin,1,system:masters\n");
        Files.writeString(directory.resolve("kubeconfig"), """
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true}}]
                users: [{name: test, user: {token: test}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """);
        run("ip link set lo up; ip address add 10.88.0.1 dev lo; echo 1 >/proc/sys/net/ipv4/ip_forward");
        start(
                "etcd",
                "etcd --unsafe-no-fsync --listen-client-urls=http://127.0.0.1:2379"
                        + " --advertise-client-urls=http://127.0.0.1:2379 --listen-peer-urls=http://127.0.0.1:2380");
        start(
                "apiserver",
                "kube-apiserver --bind-address=127.0.0.1 --cert-dir=certificates"
                        + " --advertise-address=10.88.0.1 --etcd-servers=http://127.0.0.1:2379 --token-auth-file=tokens"
                        + " --service-account-issuer=test --service-account-key-file=key --service-account-signing-key-file=key"
                        + " --service-cluster-ip-range=10.89.0.0/24 --disable-admission-plugins=ServiceAccount");
        start("ready", "until kubectl get --raw /readyz; do sleep 1; done; kubectl proxy")
                .awaitOutput(Pattern.compile("Starting to serve"), LIMIT);
        start(
                "controllers",
                "kube-controller-manager --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false"
                        + " --controllers=statefulset,garbagecollector");
    }

    /** Starts a shell script that has access to the cluster. */
    ChildProcess start(String name, String script) {
        Map<String, String> environment = Map.of(
                "PATH", System.getenv("PATH"),
                "HOME", directory.toString(),
                "KUBECONFIG", directory.resolve("kubeconfig").toString());
        return ChildProcess.start(name, directory, environment, List.of("sh", "-ec", script));
    }

    void run(String script) throws InterruptedException {
        try (ChildProcess shell = start("command", script)) {
            assertThat(shell.awaitExit(LIMIT))
                    .as("%s%n%s", script, shell.output())
                    .isZero();
        }
    }

    JSONObject get(String path) throws Exception {
        return send("GET", path, "");
    }

    /** Reports the status of a pod. Has no effect if the pod has been deleted or replaced. */
    void report(String name, String uid, Map<String, ?> status) throws Exception {
        Map<String, ?> patch = Map.of("metadata", Map.of("uid", uid), "status", status);
        send("PATCH", PODS + "/" + name + "/status", JSON.toJSONString(patch));
    }

    private JSONObject send(String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:8001" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/merge-patch+json")
                .timeout(LIMIT)
                .build();
        return JSON.parseObject(
                client.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }
}
