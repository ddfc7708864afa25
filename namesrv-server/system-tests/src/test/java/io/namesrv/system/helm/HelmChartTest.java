package io.namesrv.system.helm;

import static io.namesrv.system.helm.Chart.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONPath;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.support.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the chart with its defaults and with all values changed. */
@EnabledIf(value = "io.namesrv.system.helm.Chart#isHelmInstalled", disabledReason = "helm is not on the PATH")
final class HelmChartTest {
    private static final Path DEFAULT_VALUES = Chart.SOURCE.resolve("values.yaml");
    private static final Path ALL_VALUES = Path.of("src/test/resources/io/namesrv/system/helm/all-values.yaml");
    private static final String POD_LABELS = "{app.kubernetes.io/name: namesrv, app.kubernetes.io/instance: namesrv}";

    private static Chart chart;
    private static Map<String, Map<?, ?>> defaults;
    private static Map<String, Map<?, ?>> changed;

    @BeforeAll
    static void render(@TempDir Path home) throws Exception {
        chart = new Chart(home);
        defaults = chart.objects();
        changed = chart.objects("-f", ALL_VALUES.toString());
    }

    private static Object at(Object object, String path) {
        return JSONPath.eval(object, "$." + path);
    }

    @Test
    void lint_finds_no_problems() throws Exception {
        assertThat(List.of(chart.lint(DEFAULT_VALUES), chart.lint(ALL_VALUES)))
                .allMatch(result -> result.exitCode() == 0);
    }

    @Test
    void defaults_run_three_name_servers() {
        assertThat(defaults)
                .containsOnlyKeys(
                        "StatefulSet/namesrv",
                        "Service/namesrv",
                        "Service/namesrv-clients",
                        "ConfigMap/namesrv",
                        "PodDisruptionBudget/namesrv");
        assertThat(at(defaults.get("StatefulSet/namesrv"), "spec.replicas")).isEqualTo(3);
        assertThat(at(defaults.get("StatefulSet/namesrv"), "spec.serviceName")).isEqualTo("namesrv");
        assertThat(at(defaults.get("ConfigMap/namesrv"), "data.namesrvAddr"))
                .isEqualTo("namesrv-0.namesrv.mq.svc.cluster.local:9876;namesrv-1.namesrv.mq.svc.cluster.local:9876;"
                        + "namesrv-2.namesrv.mq.svc.cluster.local:9876");
    }

    @Test
    void objects_match_the_kubernetes_schemas() throws Exception {
        for (var objects : List.of(defaults, changed, chart.objects("--set", "persistence.enabled=false"))) {
            for (Map<?, ?> object : objects.values()) {
                assertThat(KubernetesSchema.violations(object)).isEmpty();
            }
        }
    }

    @Test
    void schema_violations_are_detected() throws Exception {
        assertThat(KubernetesSchema.violations(
                        (Map<?, ?>) yaml("{kind: Service, spec: {ports: [{prot: 1}], selector: {a: 1}}}")))
                .containsExactly(
                        "Service.spec.ports[].port: missing",
                        "Service.spec.ports[].prot: unknown",
                        "Service.spec.selector.*: expected String");
        assertThat(KubernetesSchema.violations((Map<?, ?>) yaml("""
                apiVersion: monitoring.coreos.com/v1
                kind: PrometheusRule
                spec: {groups: [{name: a, rules: [{exp: up, for: 5}]}]}
                """)))
                .containsExactly(
                        "PrometheusRule.spec.groups[].rules[].exp: unknown",
                        "PrometheusRule.spec.groups[].rules[].for: expected String");
    }

    @Test
    void pods_are_peers_of_each_other() {
        for (var objects : List.of(defaults, changed)) {
            assertThat(comparePeers(objects))
                    .containsExactly((String) at(objects.get("ConfigMap/namesrv"), "data.namesrvAddr"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"peers.enabled=false", "replicas=1", "replicas=16", "acl.secretName=accounts"})
    void pods_have_no_peers_if_they_cannot_compare(String value) throws Exception {
        assertThat(comparePeers(chart.objects("--set", value))).isEmpty();
    }

    @Test
    void setting_replaces_the_peers() throws Exception {
        assertThat(comparePeers(chart.objects("--set", "settings.comparePeers=old:9876")))
                .containsExactly("old:9876");
    }

    private static List<String> comparePeers(Map<String, Map<?, ?>> objects) {
        String properties = (String) at(objects.get("ConfigMap/namesrv"), "data['namesrv.properties']");
        return properties
                .lines()
                .filter(line -> line.startsWith("comparePeers="))
                .map(line -> line.split("=", 2)[1])
                .toList();
    }

    @Test
    void pods_have_an_account_and_a_certificate_for_their_peers() {
        Object container = at(changed.get("StatefulSet/namesrv"), "spec.template.spec.containers[0]");

        assertThat(at(container, "volumeMounts[?(@.name == 'peers')]")).isEqualTo(yaml("""
                - {name: peers, mountPath: /home/rocketmq/rocketmq-current/conf/tools.yml, subPath: tools.yml}
                """));
        assertThat(((String) at(container, "env[0].value")).split(" ", -1))
                .contains(
                        "-Dtls.enable=true",
                        "-Dtls.client.certPath=/etc/namesrv/tls/tls.crt",
                        "-Dtls.client.authServer=true");
    }

    @ParameterizedTest
    @CsvSource({
        "peers.enabled=true, true",
        "peers.enabled=false, false",
        "settings.comparePeers=, false",
        "settings.comparePeers=old:9876, true",
        "'replicas=1,settings.bootstrapPeers=old:9876', true"
    })
    void outgoing_connections_use_tls_only_with_peers(String values, boolean usesTls) throws Exception {
        Object pods = chart.objects("--set", "tls.mode=enforcing," + values).get("StatefulSet/namesrv");
        String options = (String) at(pods, "spec.template.spec.containers[0].env[0].value");

        assertThat(options.contains("-Dtls.enable=true")).as(options).isEqualTo(usesTls);
    }

    /** Returns the path of each value, and the line above it. The file has two levels and one line per value. */
    static List<String[]> values() throws IOException {
        List<String[]> values = new ArrayList<>();
        String section = "";
        String previous = "";
        for (String line : Files.readAllLines(DEFAULT_VALUES)) {
            if (line.matches("\\w+:")) {
                section = line.replace(':', '.');
            } else if (line.matches(" *\\w.*")) {
                String key = line.substring(0, line.indexOf(':')).strip();
                values.add(new String[] {line.startsWith(" ") ? section + key : key, previous.strip()});
            }
            previous = line;
        }
        return values;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("values")
    void value_has_a_description_and_an_effect(String path, String description, @TempDir Path directory)
            throws Exception {
        Object values = yaml(Files.readString(ALL_VALUES));
        Object other =
                at(values, path) instanceof Boolean flag ? !flag : at(yaml(Files.readString(DEFAULT_VALUES)), path);
        JSONPath.set(values, "$." + path, "".equals(other) ? "other" : other);
        Path file = Files.writeString(directory.resolve("values.json"), JSON.toJSONString(values));

        assertThat(description).matches("# .+\\.");
        assertThat(chart.objects("-f", file.toString())).isNotEqualTo(changed);
    }

    @ParameterizedTest
    @CsvSource({
        "settings.listenPort=1, settings.listenPort: the chart manages this setting",
        "tls.clientAuth=require, tls.clientAuth requires tls.secretName",
        "serviceMonitor.interval=30sec, interval",
        "acl.secretNmae=accounts, secretNmae"
    })
    void invalid_value_is_rejected(String value, String message) throws Exception {
        Chart.Result result = chart.template("--set", value);

        assertThat(result.exitCode()).isOne();
        assertThat(result.err()).contains(message);
    }

    @Test
    void monitoring_uses_the_shared_files_and_the_job_name_of_the_alerts() throws IOException {
        assertThat(at(changed.get("PrometheusRule/namesrv"), "spec"))
                .isEqualTo(yaml(Files.readString(Chart.SHARE.resolve("prometheus/alerts.yml"))));
        assertThat((String) at(changed.get("ConfigMap/namesrv-dashboard"), "data['namesrv.json']"))
                .isEqualToIgnoringNewLines(Files.readString(Chart.SHARE.resolve("grafana/namesrv.json")));
        assertThat(at(changed.get("ServiceMonitor/namesrv"), "spec")).isEqualTo(yaml("""
                jobLabel: app.kubernetes.io/name
                selector: {matchLabels: %s}
                endpoints: [{port: metrics, interval: 10s}]
                """.formatted(POD_LABELS)));
    }

    @Test
    void network_policy_does_not_open_a_port_without_peers() {
        assertThat(at(changed.get("NetworkPolicy/namesrv"), "spec.ingress")).isEqualTo(yaml("""
                - {ports: [{port: 9876}], from: [{podSelector: {matchLabels: %s}}]}
                - {ports: [{port: 9876}], from: [{podSelector: {matchLabels: {team: mq}}}]}
                - {ports: [{port: 9877}], from: [{ipBlock: {cidr: 192.0.2.0/24}}]}
                """.formatted(POD_LABELS)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void server_accepts_the_rendered_settings(boolean useDefaults, @TempDir Path root) throws Exception {
        var objects = useDefaults ? defaults : changed;
        Object container = at(objects.get("StatefulSet/namesrv"), "spec.template.spec.containers[0]");
        UnaryOperator<String> relocate =
                text -> text.replace("=/", "=" + root + "/").replace("port: 9877", "port: " + FreePorts.forServer());
        for (Object mount : (List<?>) at(container, "volumeMounts")) {
            Path directory = Files.createDirectories(Path.of(root.toString(), (String) at(mount, "mountPath")));
            switch ((String) at(mount, "name")) {
                case "config" -> {
                    for (var file : ((Map<?, ?>) at(objects.get("ConfigMap/namesrv"), "data")).entrySet()) {
                        Files.writeString(
                                directory.resolve((String) file.getKey()), relocate.apply((String) file.getValue()));
                    }
                }
                case "tls" -> writeTlsSecret(directory);
                case "acl" -> writeAclSecret(directory);
                default -> {}
            }
        }
        CliInvocation invocation = new CliInvocation(root)
                .with("bindAddress", "127.0.0.1")
                .with("listenPort", 0)
                .with("adminPort", 0)
                .with("metricsPort", 0);
        for (String option : ((String) at(container, "env[0].value")).split(" ", -1)) {
            String[] property = relocate.apply(option).substring("-D".length()).split("=", 2);
            invocation.property(property[0], property[1]);
        }

        CliInvocation.Result result = invocation.run("check-config", "-c", root.toString() + at(container, "args[2]"));

        assertThat(result.out()).doesNotContain("error:", "warning:");
        assertThat(result.exitCode()).isZero();
    }

    private static void writeTlsSecret(Path directory) throws Exception {
        TestAuthority authority = new TestAuthority();
        authority.writeTo(directory.resolve("ca.crt"));
        TestAuthority.write(authority.issue("CN=namesrv"), directory, "tls");
        Files.move(directory.resolve("tls.pem"), directory.resolve("tls.crt"));
    }

    private static void writeAclSecret(Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("namesrv_acl.yml"), "accounts: [{accessKey: clients, secretKey: change-me}]");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
    }
}
