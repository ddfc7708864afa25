package io.namesrv.server.admin.http;

import io.netty.handler.codec.http.HttpResponseStatus;

/** An error that is returned to the caller as an HTTP response. */
public final class AdminException extends Exception {
    private final HttpResponseStatus status;
    private final String code;
    private final String hint;

    /**
     * Creates an error.
     *
     * @param code the error code for programs, for example {@code topic_not_found}
     * @param hint a suggestion for how the user can correct the error
     */
    public AdminException(HttpResponseStatus status, String code, String message, String hint) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
        this.hint = hint;
    }

    public static AdminException badRequest(String message) {
        return new AdminException(HttpResponseStatus.BAD_REQUEST, "bad_request", message, "see docs/admin.md");
    }

    public static AdminException notFound(String code, String message, String hint) {
        return new AdminException(HttpResponseStatus.NOT_FOUND, code, message, hint);
    }

    HttpResponseStatus status() {
        return status;
    }

    String code() {
        return code;
    }

    String hint() {
        return hint;
    }

    String message() {
        return String.valueOf(getMessage());
    }
}
