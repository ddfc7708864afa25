package io.namesrv.server.admin.api;

import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.cluster.compare.ComparisonJson;
import io.namesrv.server.cluster.compare.ComparisonResult;
import io.namesrv.server.cluster.compare.PeerComparisonJob;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** The endpoint for the latest comparison with other name servers. */
public final class ComparisonEndpoint {
    private final PeerComparisonJob comparisonJob;
    private final Clock clock;

    public ComparisonEndpoint(PeerComparisonJob comparisonJob, Clock clock) {
        this.comparisonJob = comparisonJob;
        this.clock = clock;
    }

    public void addTo(Router router) {
        router.add("/api/v1/compare", request -> latest());
    }

    private AdminResponse latest() throws AdminException {
        if (!comparisonJob.isEnabled()) {
            throw AdminException.notFound(
                    "no_peers",
                    "comparePeers is empty or contains only this name server",
                    "set comparePeers to the other name servers, or run mqnamesrv compare");
        }
        ComparisonResult latest = comparisonJob
                .latest()
                .orElseThrow(() -> new AdminException(
                        HttpResponseStatus.SERVICE_UNAVAILABLE,
                        "not_yet",
                        "the first comparison has not finished yet",
                        "retry after comparePeersIntervalSeconds"));
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(
                "ageMs",
                Math.max(0, Duration.between(latest.at(), clock.instant()).toMillis()));
        json.putAll(ComparisonJson.of(latest));
        return AdminResponse.json(json);
    }
}
