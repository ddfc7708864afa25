package io.namesrv.server.admin.api;

import io.namesrv.server.admin.http.AdminException;
import io.namesrv.server.admin.http.AdminRequest;
import io.namesrv.server.admin.http.AdminResponse;
import io.namesrv.server.admin.http.Router;
import io.namesrv.server.file.FileOperations;
import io.namesrv.server.observe.status.StatusReport;
import io.namesrv.server.process.JobScheduler;
import io.namesrv.server.route.snapshot.RouteSnapshotManager;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The endpoints that return the state of the route snapshot and write a new one. */
public final class SnapshotEndpoints {
    private final RouteSnapshotManager snapshots;
    private final JobScheduler jobs;
    private final StatusReport status;

    /**
     * Creates the endpoints.
     *
     * @param jobs the scheduler on whose thread snapshots are written
     */
    public SnapshotEndpoints(RouteSnapshotManager snapshots, JobScheduler jobs, StatusReport status) {
        this.snapshots = snapshots;
        this.jobs = jobs;
        this.status = status;
    }

    public void addTo(Router router) {
        router.add("/api/v1/snapshot", request -> AdminResponse.json(status.snapshot()))
                .add(HttpMethod.POST, "/api/v1/actions/snapshot", this::write);
    }

    private CompletableFuture<AdminResponse> write(AdminRequest request) throws AdminException {
        Optional<String> inactive = snapshots.whyInactive();
        if (inactive.isPresent()) {
            throw new AdminException(
                    HttpResponseStatus.CONFLICT, "snapshots_off", inactive.get(), "no snapshot was written");
        }
        CompletableFuture<AdminResponse> response = new CompletableFuture<>();
        boolean submitted = jobs.submit("route snapshot", () -> {
            try {
                snapshots.writeNow(request.peer());
                response.complete(AdminResponse.json(status.snapshot()));
            } catch (IOException | RuntimeException e) {
                response.completeExceptionally(notWritten(FileOperations.reason(e)));
            } catch (Throwable e) {
                response.completeExceptionally(e);
            }
        });
        if (!submitted) {
            throw notWritten("the server is stopping");
        }
        return response;
    }

    private static AdminException notWritten(String reason) {
        return AdminException.unavailable(
                "snapshot_failed",
                "the route snapshot was not written: " + reason,
                "check the disk and the permissions of routeSnapshotDir");
    }
}
