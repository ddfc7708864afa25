package io.namesrv.server.support;

import java.util.Map;
import java.util.TreeMap;

/**
 * The parts of a response that depend on the request. {@link DaemonConnection} has checked the rest of the header.
 *
 * @param remark the remark; empty if the response has none
 * @param body the body; empty if the response has none. JSON is {@linkplain Json#sorted sorted}
 */
public record Reply(int code, String remark, Map<String, String> fields, String body) {
    public static final Reply SUCCESS = new Reply(0, "", Map.of(), "");

    static Reply of(Frame response) {
        String body = response.body();
        return new Reply(
                response.code(), response.remark(), response.fields(), body.startsWith("{") ? Json.sorted(body) : body);
    }

    public static Reply error(int code, String remark) {
        return new Reply(code, remark, Map.of(), "");
    }

    /** Returns a successful response with this JSON as its body. */
    public static Reply json(String body) {
        return new Reply(0, "", Map.of(), Json.sorted(body));
    }

    public Reply with(String field, String value) {
        Map<String, String> changed = new TreeMap<>(fields);
        changed.put(field, value);
        return new Reply(code, remark, changed, body);
    }
}
