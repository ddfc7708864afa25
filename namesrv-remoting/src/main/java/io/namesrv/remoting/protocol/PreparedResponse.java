package io.namesrv.remoting.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A response without ext fields that can be sent to many callers, in either header format. The body is stored once for
 * all callers.
 */
public final class PreparedResponse {

    private final int code;
    private final @Nullable String remark;
    private final byte[] body;
    private final boolean cacheMiss;

    private PreparedResponse(int code, @Nullable String remark, byte[] body, boolean cacheMiss) {
        this.code = code;
        this.remark = remark;
        this.body = body;
        this.cacheMiss = cacheMiss;
    }

    /** Creates a response with code 0. The array is not copied and must not be modified afterwards. */
    public static PreparedResponse success(byte[] body) {
        return new PreparedResponse(ResponseCode.SUCCESS, null, body, false);
    }

    /** Like {@link #success}, for a body that was encoded for this request only. */
    public static PreparedResponse uncached(byte[] body) {
        return new PreparedResponse(ResponseCode.SUCCESS, null, body, true);
    }

    /** Creates an error response, as {@link RemotingCommand#error} does. */
    public static PreparedResponse error(int code, String remark) {
        return new PreparedResponse(code, remark, RemotingCommand.NO_BODY, false);
    }

    public boolean isCacheMiss() {
        return cacheMiss;
    }

    public int code() {
        return code;
    }

    /** Returns the body, which the caller must not modify. */
    public byte[] body() {
        return body;
    }

    /** Returns the remark of an error response; null for success. */
    @Nullable
    String remark() {
        return remark;
    }

    /** Converts this response to a command, with opaque 0. */
    RemotingCommand toCommand() {
        return remark == null ? RemotingCommand.success(body) : RemotingCommand.error(code, remark);
    }
}
