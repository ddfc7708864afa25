package io.namesrv.server.admin.api;

import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.observe.status.StatusReport;
import java.util.Map;

/** The endpoints that describe the server and its HTTP API. */
public final class StatusEndpoints {
    private final StatusReport report;

    public StatusEndpoints(StatusReport report) {
        this.report = report;
    }

    public void addTo(Router router) {
        router.add("/api/v1", request -> AdminResponse.json(Map.of("paths", router.describe())))
                .add("/api/v1/openapi.json", request -> openApi())
                .add("/api/v1/version", request -> AdminResponse.json(report.version()))
                .add("/api/v1/status", request -> AdminResponse.json(report.status()));
    }

    private static AdminResponse openApi() {
        byte[] document = ConsoleFiles.readResource("openapi.json").orElseThrow();
        return AdminResponse.of(AdminResponse.JSON_TYPE, document);
    }
}
