package io.namesrv.server.admin;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** An immutable HTTP response. */
final class AdminResponse {
    static final String JSON_TYPE = "application/json; charset=utf-8";

    private final HttpResponseStatus status;
    private final String contentType;
    private final byte[] body;
    private final Map<String, String> headers;
    private final Optional<Consumer<ChannelHandlerContext>> stream;

    private AdminResponse(
            HttpResponseStatus status,
            String contentType,
            byte[] body,
            Map<String, String> headers,
            Optional<Consumer<ChannelHandlerContext>> stream) {
        this.status = status;
        this.contentType = contentType;
        this.body = body;
        this.headers = headers;
        this.stream = stream;
    }

    private static AdminResponse of(HttpResponseStatus status, String contentType, byte[] body) {
        return new AdminResponse(status, contentType, body, Map.of(), Optional.empty());
    }

    /**
     * Returns a response with status 200. The caller must not modify {@code body} afterwards, because the array is not
     * copied.
     */
    static AdminResponse of(String contentType, byte[] body) {
        return of(HttpResponseStatus.OK, contentType, body);
    }

    static AdminResponse text(HttpResponseStatus status, String text) {
        return of(status, "text/plain; charset=utf-8", (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a response with status 304, for callers that already have the current version. */
    static AdminResponse notModified() {
        return of(HttpResponseStatus.NOT_MODIFIED, JSON_TYPE, new byte[0]);
    }

    static AdminResponse json(Object value) {
        return json(HttpResponseStatus.OK, value);
    }

    static AdminResponse json(HttpResponseStatus status, Object value) {
        return of(status, JSON_TYPE, JsonBodies.encode(value));
    }

    /**
     * Returns a response that is streamed until the connection closes.
     *
     * @param writer writes the body; called on the event loop of the connection after the headers are written
     */
    static AdminResponse stream(String contentType, Consumer<ChannelHandlerContext> writer) {
        return new AdminResponse(HttpResponseStatus.OK, contentType, new byte[0], Map.of(), Optional.of(writer));
    }

    static AdminResponse error(AdminException exception) {
        Map<String, Object> error = new LinkedHashMap<>();
        error.put("code", exception.code());
        error.put("message", exception.message());
        error.put("hint", exception.hint());
        AdminResponse response = json(exception.status(), Map.of("error", error));
        return exception.status().equals(HttpResponseStatus.UNAUTHORIZED)
                ? response.with("WWW-Authenticate", "Bearer") // required by RFC 9110, section 15.5.2
                : response;
    }

    /** Returns a copy with an additional header. */
    AdminResponse with(String name, String value) {
        Map<String, String> extended = new LinkedHashMap<>(headers);
        extended.put(name, value);
        return new AdminResponse(status, contentType, body, extended, stream);
    }

    HttpResponseStatus status() {
        return status;
    }

    String contentType() {
        return contentType;
    }

    /** Returns the body. The array must not be modified. */
    byte[] body() {
        return body;
    }

    /** Returns the headers that were added with {@link #with}. */
    Map<String, String> headers() {
        return headers;
    }

    /** Returns the writer of the body; empty if the response is not streamed. */
    Optional<Consumer<ChannelHandlerContext>> stream() {
        return stream;
    }
}
