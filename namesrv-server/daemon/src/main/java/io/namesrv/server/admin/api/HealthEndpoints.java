package io.namesrv.server.admin.api;

import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.json.Phrase;
import io.namesrv.server.observe.metrics.NamesrvMetrics;
import io.namesrv.server.observe.status.HealthChecks;
import io.namesrv.server.observe.status.HealthChecks.HealthCheck;
import io.namesrv.server.observe.status.HealthChecks.Severity;
import io.namesrv.server.route.snapshot.LoadProgress;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;

/** The endpoints for liveness and readiness probes, the health report and the metrics. */
public final class HealthEndpoints {
    /** The health report. {@code status} is {@code ok}, {@code degraded} or {@code down}. */
    public record Health(String status, List<Outcome> checks) {}

    public record Outcome(String name, boolean ok, String detail, Phrase detailPhrase) {}

    record Loading(LoadProgress loading) {}

    private final HealthChecks health;
    private final NamesrvMetrics metrics;

    public HealthEndpoints(HealthChecks health, NamesrvMetrics metrics) {
        this.health = health;
        this.metrics = metrics;
    }

    public void addTo(Router router) {
        for (String path : List.of("/livez", "/live")) {
            router.add(path, request -> probe(request, Severity.LIVENESS));
        }
        for (String path : List.of("/readyz", "/ready")) {
            router.add(path, request -> probe(request, Severity.READINESS));
        }
        for (String path : List.of("/healthz", "/health")) {
            router.add(path, request -> summary());
        }
        router.add("/metrics", this::metrics);
    }

    private AdminResponse metrics(AdminRequest request) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        String contentType = metrics.scrape(request.headers().get("Accept", ""), body);
        return AdminResponse.of(contentType, body.toByteArray());
    }

    private AdminResponse probe(AdminRequest request, Severity severity) {
        List<HealthCheck> checks = health.evaluate();
        boolean healthy = HealthChecks.isHealthy(checks, severity);
        HttpResponseStatus status = healthy ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE;
        if (!request.has("verbose") && healthy) {
            return AdminResponse.text(status, "ok");
        }
        Optional<LoadProgress> loading = health.loading();
        if (!request.has("verbose") && severity == Severity.READINESS && loading.isPresent()) {
            return AdminResponse.json(status, new Loading(loading.get()));
        }
        StringBuilder text = new StringBuilder();
        for (HealthCheck check : checks) {
            if (check.severity().isAtLeast(severity) && (request.has("verbose") || !check.ok())) {
                text.append("[%s]%s %s\n"
                        .formatted(
                                check.ok() ? "+" : "-",
                                check.name(),
                                check.detail().text()));
            }
        }
        return AdminResponse.text(status, text.append(healthy ? "ok" : "failed").toString());
    }

    private AdminResponse summary() {
        List<HealthCheck> checks = health.evaluate();
        boolean ready = HealthChecks.isHealthy(checks, Severity.READINESS);
        boolean healthy = HealthChecks.isHealthy(checks, Severity.DEGRADED);
        List<Outcome> results = checks.stream()
                .map(check ->
                        new Outcome(check.name(), check.ok(), check.detail().text(), check.detail()))
                .toList();
        Health body = new Health(healthy ? "ok" : ready ? "degraded" : "down", results);
        return AdminResponse.json(ready ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE, body);
    }
}
