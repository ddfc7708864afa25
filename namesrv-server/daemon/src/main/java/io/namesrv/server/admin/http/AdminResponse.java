package io.namesrv.server.admin.http;

import io.namesrv.server.json.RecordJson;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An immutable HTTP response.
 *
 * @param body the body, which is not copied and must not be modified
 * @param stream the writer of the body; empty if the response is not streamed
 */
@SuppressWarnings("ArrayRecordComponent") // responses are never compared
public record AdminResponse(
        HttpResponseStatus status,
        Map<String, String> headers,
        byte[] body,
        Optional<Consumer<ChannelHandlerContext>> stream) {
    public static final String JSON_TYPE = "application/json; charset=utf-8";

    private static AdminResponse of(HttpResponseStatus status, String contentType, byte[] body) {
        return new AdminResponse(status, Map.of("content-type", contentType), body, Optional.empty());
    }

    /** Returns a response with status 200. */
    public static AdminResponse of(String contentType, byte[] body) {
        return of(HttpResponseStatus.OK, contentType, body);
    }

    /** Returns a text with a final line feed. */
    public static AdminResponse text(HttpResponseStatus status, String text) {
        return exactText(status, text + "\n");
    }

    public static AdminResponse exactText(HttpResponseStatus status, String text) {
        return of(status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a response with status 304, for callers that already have the current version. */
    public static AdminResponse notModified() {
        return of(HttpResponseStatus.NOT_MODIFIED, JSON_TYPE, new byte[0]);
    }

    public static AdminResponse json(Object value) {
        return json(HttpResponseStatus.OK, value);
    }

    public static AdminResponse json(HttpResponseStatus status, Object value) {
        return of(status, JSON_TYPE, RecordJson.encode(value));
    }

    /**
     * Returns a response that is streamed until the connection closes.
     *
     * @param writer writes the body; called on the event loop of the connection after the headers are written
     */
    public static AdminResponse stream(String contentType, Consumer<ChannelHandlerContext> writer) {
        return new AdminResponse(
                HttpResponseStatus.OK, Map.of("content-type", contentType), new byte[0], Optional.of(writer));
    }

    public static AdminResponse error(AdminException exception) {
        AdminResponse response = json(exception.status(), new AdminException.Body(exception.details()));
        return exception.status().equals(HttpResponseStatus.UNAUTHORIZED)
                ? response.with("WWW-Authenticate", "Bearer") // required by RFC 9110, section 15.5.2
                : response;
    }

    /** Returns a copy with an additional header. */
    public AdminResponse with(String name, String value) {
        Map<String, String> extended = new LinkedHashMap<>(headers);
        extended.put(name, value);
        return new AdminResponse(status, extended, body, stream);
    }
}
