package io.namesrv.server.admin.api;

import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.observe.status.StatusReport;
import java.util.List;

/** The endpoints that describe the server and its HTTP API. */
public final class StatusEndpoints {
    record Index(List<String> paths) {}

    private final StatusReport report;

    public StatusEndpoints(StatusReport report) {
        this.report = report;
    }

    public void addTo(Router router) {
        router.add("/api/v1", request -> AdminResponse.json(new Index(router.describe())))
                .add("/api/v1/openapi.json", request -> openApi())
                .add("/api/v1/version", request -> AdminResponse.json(report.about()))
                .add("/api/v1/status", request -> AdminResponse.json(report.status()));
    }

    static AdminResponse openApi() {
        byte[] document = ConsoleFiles.readResource("openapi.json").orElseThrow();
        return AdminResponse.of(AdminResponse.JSON_TYPE, document);
    }
}
