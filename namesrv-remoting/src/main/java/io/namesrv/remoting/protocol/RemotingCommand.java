package io.namesrv.remoting.protocol;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A decoded frame: a request or a response. Immutable until a pooled body is released. Copies share the body of the original. */
public final class RemotingCommand implements RequestHeader {
    /** Flag bit of a response. */
    public static final int FLAG_RESPONSE = 1;
    /** Flag bit of a one-way request, which gets no response. */
    public static final int FLAG_ONEWAY = 2;

    static final byte[] NO_BODY = {};

    private final SerializeType serializeType;
    private final int code;
    private final LanguageCode language;
    private final int version;
    private final int opaque;
    private final int flag;
    private final @Nullable String remark;
    private final Map<String, String> extFields;
    private final byte[] body;
    private final BodyPool.@Nullable PooledBody pooledBody;
    private final @Nullable RemotingCommandException defect;

    RemotingCommand(
            SerializeType serializeType,
            int code,
            LanguageCode language,
            int version,
            int opaque,
            int flag,
            @Nullable String remark,
            Map<String, String> extFields,
            byte[] body,
            BodyPool.@Nullable PooledBody pooledBody,
            @Nullable RemotingCommandException defect) {
        this.serializeType = serializeType;
        this.code = code;
        this.language = language;
        this.version = Math.max(version, 0); // in Apache's server, registrations with a negative version fail
        this.opaque = opaque;
        this.flag = flag;
        this.remark = remark;
        this.extFields = extFields;
        this.body = body;
        this.pooledBody = pooledBody;
        this.defect = defect;
    }

    /** Creates a request with JSON format, without a body; opaque, version and flag are 0. */
    public static RemotingCommand request(int code, Map<String, String> extFields) {
        return plain(code, null, copy(extFields), NO_BODY);
    }

    /** Creates a response with code 0 and no body. */
    public static RemotingCommand success() {
        return success(NO_BODY);
    }

    /** Creates a response with code 0 and a body. The array is not copied and must not be modified afterwards. */
    public static RemotingCommand success(byte[] body) {
        return plain(ResponseCode.SUCCESS, null, Map.of(), body);
    }

    /**
     * Creates an error response. Control characters in the remark other than line breaks are escaped, and a long remark
     * is truncated.
     */
    public static RemotingCommand error(int code, String remark) {
        return plain(code, UntrustedText.sanitizeWholeRemark(remark), Map.of(), NO_BODY);
    }

    private static RemotingCommand plain(
            int code, @Nullable String remark, Map<String, String> extFields, byte[] body) {
        return new RemotingCommand(
                SerializeType.JSON, code, LanguageCode.JAVA, 0, 0, 0, remark, extFields, body, null, null);
    }

    /** Returns the request code or, for a response, the response code. */
    @Override
    public int code() {
        return code;
    }

    /** Returns the programming language that the sender states. */
    @Override
    public LanguageCode language() {
        return language;
    }

    /**
     * Returns the sender's version number, 0 or more. The format of registrations changed with the version numbers 37
     * and 413, and the format of route responses changed with 401.
     */
    @Override
    public int version() {
        return version;
    }

    /**
     * Returns the request id that the sender chose, which may be any {@code int}. A response has the opaque of its
     * request.
     */
    public int opaque() {
        return opaque;
    }

    /** Returns the flag bits: {@link #FLAG_RESPONSE}, {@link #FLAG_ONEWAY}, and any others that the sender set. */
    public int flag() {
        return flag;
    }

    /** Returns the remark, which usually describes an error. */
    public Optional<String> remark() {
        return Optional.ofNullable(remark);
    }

    /** Returns the ext fields in their order in the header. Unmodifiable. */
    public Map<String, String> extFields() {
        return extFields;
    }

    @Override
    public @Nullable String extField(String name) {
        return extFields.get(name);
    }

    @Override
    public RemotingCommand toCommand() {
        return this;
    }

    /** Returns typed access to the ext fields. */
    public ExtFields fields() {
        return ExtFields.of(extFields);
    }

    /** Returns the body as an array, which the caller must not modify; empty if there is none. Copies a pooled body. */
    public byte[] bodyBytes() {
        return pooledBody == null
                ? body
                : readBody(buffer ->
                        ByteBuffer.allocate(buffer.limit()).put(buffer).array());
    }

    /** Reads a body without copying it. */
    @FunctionalInterface
    public interface BodyReader<T, E extends Exception> {
        /**
         * Reads the body, which is stored in the buffer's array from index 0 to the buffer's limit. The reader must not
         * modify the array or use it after the call.
         */
        T read(ByteBuffer body) throws E;
    }

    /** Passes the body to a reader. Throws an {@link IllegalStateException} if a pooled body has been released. */
    public <T, E extends Exception> T readBody(BodyReader<T, E> reader) throws E {
        return pooledBody == null ? reader.read(ByteBuffer.wrap(body)) : pooledBody.read(reader);
    }

    /** Returns the body to its {@link BodyPool}, if the body is pooled. */
    public void releaseBody() {
        if (pooledBody != null) {
            pooledBody.release();
        }
    }

    /** Returns the format of the header. A response uses the format of its request. */
    public SerializeType serializeType() {
        return serializeType;
    }

    @Override
    public boolean isResponse() {
        return (flag & FLAG_RESPONSE) != 0;
    }

    /** Returns whether the sender expects no response. */
    @Override
    public boolean isOneway() {
        return (flag & FLAG_ONEWAY) != 0;
    }

    /** Returns the reason to reject this request if it exceeds a limit; empty for a valid request. */
    public Optional<RemotingCommandException> defect() {
        return Optional.ofNullable(defect);
    }

    /** Returns a copy that the server must reject for this reason. */
    public RemotingCommand withDefect(RemotingCommandException reason) {
        return new RemotingCommand(
                serializeType, code, language, version, opaque, flag, remark, extFields, body, pooledBody, reason);
    }

    /** Returns a copy with an added or replaced ext field. */
    public RemotingCommand withExtField(String name, String value) {
        Map<String, String> newFields = new LinkedHashMap<>(extFields);
        newFields.put(name, value);
        return withFields(Collections.unmodifiableMap(newFields));
    }

    /** Returns a copy with these ext fields instead of the current ones. */
    public RemotingCommand withExtFields(Map<String, String> fields) {
        return withFields(copy(fields));
    }

    /** Returns a copy with this body. The array is not copied and must not be modified afterwards. */
    public RemotingCommand withBody(byte[] newBody) {
        return new RemotingCommand(
                serializeType, code, language, version, opaque, flag, remark, extFields, newBody, null, defect);
    }

    RemotingCommand withBody(BodyPool.PooledBody pooled) {
        return new RemotingCommand(
                serializeType, code, language, version, opaque, flag, remark, extFields, NO_BODY, pooled, defect);
    }

    /**
     * Returns a copy without ext fields, remark and body. The copy contains everything that is needed to create the
     * response.
     */
    public RemotingCommand withoutContent() {
        return new RemotingCommand(
                serializeType, code, language, version, opaque, flag, null, Map.of(), NO_BODY, null, null);
    }

    /** Returns a copy with this version number. */
    public RemotingCommand withVersion(int newVersion) {
        return withHeader(serializeType, newVersion, opaque, flag);
    }

    /** Returns a copy with this opaque. */
    public RemotingCommand withOpaque(int newOpaque) {
        return withHeader(serializeType, version, newOpaque, flag);
    }

    /** Returns a copy with exactly these flag bits. */
    public RemotingCommand withFlag(int newFlag) {
        return withHeader(serializeType, version, opaque, newFlag);
    }

    /** Returns a copy with this header format. */
    public RemotingCommand withSerializeType(SerializeType newType) {
        return withHeader(newType, version, opaque, flag);
    }

    /**
     * Returns a copy as the response to a request. The copy has the opaque and format of the request, the given
     * version, and only the response flag.
     */
    public RemotingCommand asResponseTo(RemotingCommand request, int protocolVersion) {
        return asResponseTo(request.serializeType, request.opaque, protocolVersion);
    }

    /** Returns a copy as the response to a request with this format and opaque. */
    RemotingCommand asResponseTo(SerializeType newType, int requestOpaque, int protocolVersion) {
        return withHeader(newType, protocolVersion, requestOpaque, FLAG_RESPONSE);
    }

    /** Returns a summary without the contents of ext fields and body. */
    @Override
    public String toString() {
        return "RemotingCommand[code=" + code + ", opaque=" + opaque + ", flag=" + flag + ", version=" + version + ", "
                + serializeType + ", fields=" + extFields.size() + ", body="
                + (pooledBody == null ? body.length : pooledBody.length) + "]";
    }

    private RemotingCommand withFields(Map<String, String> fields) {
        return new RemotingCommand(
                serializeType, code, language, version, opaque, flag, remark, fields, body, pooledBody, defect);
    }

    private RemotingCommand withHeader(SerializeType newType, int newVersion, int newOpaque, int newFlag) {
        return new RemotingCommand(
                newType, code, language, newVersion, newOpaque, newFlag, remark, extFields, body, pooledBody, defect);
    }

    private static Map<String, String> copy(Map<String, String> fields) {
        return fields.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }
}
