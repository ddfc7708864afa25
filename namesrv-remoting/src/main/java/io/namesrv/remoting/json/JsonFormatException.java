package io.namesrv.remoting.json;

/**
 * Thrown when a text is not valid JSON, does not have the expected structure, or exceeds a limit. Has no stack trace,
 * because peers can cause it at a high rate.
 */
public final class JsonFormatException extends RuntimeException {
    private final String problem;

    public JsonFormatException(String message) {
        super(message, null, false, false);
        this.problem = message;
    }

    public JsonFormatException(long byteOffset, String problem) {
        super("malformed JSON at byte " + byteOffset + ": " + problem, null, false, false);
        this.problem = problem;
    }

    /** Returns the message without the offset, for callers that parse a part of a longer text. */
    public String problem() {
        return problem;
    }
}
