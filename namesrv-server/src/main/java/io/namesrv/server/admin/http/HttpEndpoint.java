package io.namesrv.server.admin.http;

import java.util.concurrent.CompletableFuture;

/**
 * Handles the requests for a path. Runs on the event loop of the admin server and must not block: slow operations
 * complete the returned future later. If the caller disconnects, the future is cancelled.
 */
@FunctionalInterface
public interface HttpEndpoint {
    CompletableFuture<AdminResponse> handle(AdminRequest request) throws AdminException;

    /** An endpoint that returns its response synchronously. */
    @FunctionalInterface
    interface Sync {
        AdminResponse handle(AdminRequest request) throws AdminException;
    }
}
