package io.namesrv.system.helm;

import static io.namesrv.system.helm.Chart.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONPath;
import io.namesrv.core.testing.FreePorts;
import io.namesrv.server.cli.CliInvocation;
import io.namesrv.server.config.ConfigLoader;
import io.namesrv.server.config.TypedAddressList;
import io.namesrv.server.support.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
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
    void pods_prefer_different_nodes_and_zones() {
        String terms = "spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution";

        assertThat(at(defaults.get("StatefulSet/namesrv"), terms + "[*].podAffinityTerm.topologyKey"))
                .isEqualTo(List.of("kubernetes.io/hostname", "topology.kubernetes.io/zone"));
    }

    @Test
    void image_has_the_version_of_the_build_unless_a_tag_is_set() {
        String image = "spec.template.spec.containers[0].image";

        assertThat(at(defaults.get("StatefulSet/namesrv"), image))
                .isEqualTo("namesrv:" + System.getProperty("namesrv.version"));
        assertThat(at(changed.get("StatefulSet/namesrv"), image)).isEqualTo("mq/namesrv:2");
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

    @Test
    void peers_repair_their_routes_unless_a_setting_disables_it() throws Exception {
        assertThat(setting(defaults, "repairFromPeers")).containsExactly("true");
        assertThat(setting(chart.objects("--set", "settings.repairFromPeers=false"), "repairFromPeers"))
                .containsExactly("false");
        assertThat(setting(chart.objects("--set", "replicas=1"), "repairFromPeers"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "mq/namesrv:2, mq/namesrv:2",
        "mq/namesrv@sha256:abcd, mq/namesrv@sha256:abcd",
        "mq:5000/namesrv, mq:5000/namesrv:VERSION"
    })
    void name_of_the_image_can_contain_a_tag_a_digest_or_a_port(String repository, String image) throws Exception {
        assertThat(at(containerWith("image: {repository: '" + repository + "'}"), "image"))
                .isEqualTo(image.replace("VERSION", System.getProperty("namesrv.version")));
    }

    @Test
    void tag_can_complete_a_digest() throws Exception {
        assertThat(at(containerWith("image: {repository: 'namesrv:1@sha256', tag: abcd}"), "image"))
                .isEqualTo("namesrv:1@sha256:abcd");
    }

    @Test
    void dash_selects_no_storage_class() throws Exception {
        Object statefulSet = objectsWith("persistence: {storageClass: '-'}").get("StatefulSet/namesrv");

        assertThat(at(statefulSet, "spec.volumeClaimTemplates[0].spec.storageClassName"))
                .isEqualTo("");
    }

    @Test
    void comments_in_a_block_hide_no_entry() throws Exception {
        Map<String, Map<?, ?>> objects = objectsWith("""
                settings:
                  clientAllowCidrs: |
                    # office
                    10.0.0.0/8, # wired
                    # remote
                    192.168.0.0/16 # vpn
                """);

        assertThat(setting(objects, "clientAllowCidrs")).containsExactly("10.0.0.0/8,192.168.0.0/16");
    }

    @Test
    void each_layout_of_an_address_list_gives_the_intended_list_or_an_error(@TempDir Path home) throws Exception {
        Random random = new Random(Long.getLong("layout.seed", 1));
        var loader =
                new ConfigLoader(Map.of("user.home", home.toString(), "rocketmq.home.dir", home.toString()), Map.of());
        int read = 0;
        for (int layout = 0; layout < 60; layout++) {
            TypedAddressList list = TypedAddressList.random(random);
            String values = list.asHelmValues("adminAllowCidrs", random);
            Chart.Result result = chart.template("-f", chart.valuesFile(values));
            if (result.exitCode() == 0) {
                List<String> entry = result.out()
                        .lines()
                        .filter(line -> line.contains("adminAllowCidrs="))
                        .toList();
                read += list.assertReadOrRejected(loader, Files.write(home.resolve("rendered"), entry), values) ? 1 : 0;
            } else {
                assertThat(result.err())
                        .as("%s", values)
                        .contains("settings.adminAllowCidrs: a comment hides a network");
            }
        }
        assertThat(read).as("lists that are read").isGreaterThan(15);
    }

    @Test
    void lines_of_a_block_are_the_entries_of_a_list(@TempDir Path directory) throws Exception {
        Path values = Files.writeString(directory.resolve("values.yaml"), """
                settings:
                  checksSilenced: |
                    uneven_queues:orders
                    broker_without_topics
                  routeOrder: >
                    name
                """);

        Map<String, Map<?, ?>> objects = chart.objects("-f", values.toString());

        assertThat(setting(objects, "checksSilenced")).containsExactly("uneven_queues:orders,broker_without_topics");
        assertThat(setting(objects, "routeOrder")).containsExactly("name");
    }

    private static List<String> comparePeers(Map<String, Map<?, ?>> objects) {
        return setting(objects, "comparePeers");
    }

    private static List<String> setting(Map<String, Map<?, ?>> objects, String key) {
        String properties = (String) at(objects.get("ConfigMap/namesrv"), "data['namesrv.properties']");
        return properties
                .lines()
                .filter(line -> line.startsWith(key + "="))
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
        "acl.secretNmae=accounts, secretNmae",
        "'addressViews.views[0].name=external,addressViews.views[0].patern=a:1', patern",
        "addressViews.views[0].port=9877, name",
        "'addressViews.views[0].name=a,addressViews.views[0].port=9557', port 9557 is already in use",
        "'image.repository=namesrv:1,image.tag=v2', image.tag must be empty",
        "clusterDomain=.cluster.local, clusterDomain",
        "resources.limits.memory=512m, 'resources.limits.memory: 512m is less than a megabyte'",
        "resources.limit.memory=1Gi, limit",
        "resources.limits.memory=1GB, memory",
        "resources.requests.memory=1G, 'resources.requests.memory: 1G is above resources.limits.memory, which is 768Mi'",
        "'extraEnv[0].name=JAVA_OPT,extraEnv[0].valueFrom.secretKeyRef.name=a', use javaOptions",
        "'extraEnv[0].name=NAMESRV_CONF_METRICS_PORT,extraEnv[0].value=1', the chart manages this setting"
    })
    void invalid_value_is_rejected(String value, String message) throws Exception {
        Chart.Result result = chart.template("--set", value);

        assertThat(result.exitCode()).isOne();
        assertThat(result.err()).contains(message);
    }

    private static Map<String, Map<?, ?>> objectsWith(String values) throws Exception {
        return chart.objects("-f", chart.valuesFile(values));
    }

    private static Object containerWith(String values) throws Exception {
        return at(objectsWith(values).get("StatefulSet/namesrv"), "spec.template.spec.containers[0]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "\"\""})
    void empty_single_values_have_their_defaults(String empty) throws Exception {
        String values = Files.readString(DEFAULT_VALUES)
                .replaceAll("(?m)^( *\\w+): (\\d+|true|false)$", "$1: null")
                .replaceAll("(?m)^( *\\w+): (?!null)[\\w\"].*$", "$1: " + empty);
        String monitor = "serviceMonitor.enabled=true";

        assertThat(chart.objects("-f", chart.valuesFile(values), "--set", monitor))
                .isEqualTo(chart.objects("--set", monitor));
    }

    @Test
    void null_sections_have_their_defaults() throws Exception {
        Map<String, Map<?, ?>> objects = objectsWith(
                Files.readString(DEFAULT_VALUES).replaceAll("(?m)^ +.*$", "").replace("settings: {}", "settings:"));

        assertThat(objects).isEqualTo(defaults);
    }

    @Test
    void null_lists_and_maps_are_empty() throws Exception {
        Map<String, Map<?, ?>> objects = objectsWith(Files.readString(DEFAULT_VALUES)
                .replaceAll("(?m)^( *\\w+): [\\[{].*$", "$1:")
                .replace("enabled: false", "enabled: true"));

        assertThat(at(objects.get("ConfigMap/namesrv"), "data"))
                .isEqualTo(at(defaults.get("ConfigMap/namesrv"), "data"));
        assertThat((List<?>) at(objects.get("NetworkPolicy/namesrv"), "spec.ingress"))
                .hasSize(1);
        assertThat(at(objects.get("StatefulSet/namesrv"), "spec.template.spec.containers[0].resources"))
                .isEqualTo(Map.of());
    }

    @Test
    void chart_can_be_a_conditional_dependency() throws Exception {
        assertThat(objectsWith("enabled: true")).isEqualTo(defaults);
    }

    @Test
    void list_setting_is_joined_and_null_setting_is_omitted() throws Exception {
        var objects = objectsWith("settings: {adminAllowCidrs: [10.0.0.0/8, 127.0.0.1], comparePeers: null}");

        assertThat(at(objects.get("ConfigMap/namesrv"), "data['namesrv.properties']"))
                .isEqualTo(at(defaults.get("ConfigMap/namesrv"), "data['namesrv.properties']")
                        + "adminAllowCidrs=10.0.0.0/8,127.0.0.1\n");
    }

    @Test
    void each_variable_is_rendered_once() throws Exception {
        Object container = containerWith("""
                javaOptions: [-Da=1, -Db=2]
                extraEnv:
                  - {name: TZ, value: CET}
                  - {name: NAMESRV_LOG_DIR, value: /data/logs}
                  - {name: TZ, valueFrom: {configMapKeyRef: {name: site, key: zone}}}
                  - {name: JAVA_OPT, value: -Duser.timezone=$(TZ)}
                  - {name: JAVA_OPT_EXT, value: -Dc=3}
                  - {name: NAMESRV_CONF_TOPICS_MAX, value: 2000000}
                """);

        assertThat(at(container, "env")).isEqualTo(yaml("""
                - {name: NAMESRV_CONF_CONFIG_STORE_PATH, value: /data/namesrv/namesrv.properties}
                - {name: NAMESRV_LOG_FORMAT, value: stdout}
                - {name: NAMESRV_LOG_DIR, value: /data/logs}
                - {name: TZ, valueFrom: {configMapKeyRef: {name: site, key: zone}}}
                - {name: JAVA_OPT, value: -Duser.home=/data -Dtls.server.mode=permissive -Duser.timezone=$(TZ)}
                - {name: JAVA_OPT_EXT, value: -Da=1 -Db=2 -Dc=3}
                - {name: NAMESRV_CONF_TOPICS_MAX, value: "2000000"}
                """));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{memory: 256Mi}              | {cpu: 100m, memory: 256Mi}",
                "{cpu: 0.05, memory: 400M}    | {cpu: 0.05, memory: 400M}",
                "{cpu: 1, memory: 1073741824} | {cpu: 100m, memory: 384Mi}"
            })
    void default_requests_fit_the_limits(String limits, String requests) throws Exception {
        assertThat(at(containerWith("resources: {limits: " + limits + "}"), "resources.requests"))
                .isEqualTo(yaml(requests));
    }

    @Test
    void probes_wait_for_a_busy_server() {
        Object container = at(defaults.get("StatefulSet/namesrv"), "spec.template.spec.containers[0]");

        assertThat(List.of("startupProbe", "livenessProbe", "readinessProbe"))
                .map(probe -> at(container, probe + ".timeoutSeconds"))
                .containsExactly(5, 10, 5);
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
                .with("configStorePath", root.toString() + at(container, "env[2].value"))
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
