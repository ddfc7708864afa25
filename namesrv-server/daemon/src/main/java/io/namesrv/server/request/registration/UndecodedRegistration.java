package io.namesrv.server.request.registration;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.protocol.RequestHeaders.RegisterBroker;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A registration (103) with a parsed header and an unparsed body.
 *
 * @param fingerprint a value that is equal for registrations with the same meaning
 */
record UndecodedRegistration(RemotingCommand command, Fingerprint fingerprint) {
    /**
     * The parts of a registration that are compared to detect a change.
     *
     * @param header the header without the broker's checksum, which changes with the time in the body
     * @param isIntact whether the body matches the broker's checksum. Only intact registrations are accepted, so a
     *     damaged one never equals an accepted one.
     */
    record Fingerprint(RegisterBroker header, boolean isIntact, int callerVersion, int bodyLength, long bodyChecksum) {}

    /**
     * A 5.x broker creates this data version anew for each registration, with the current time. Name servers ignore it.
     * Quotes in strings are escaped, so in valid JSON the pattern can match only such an object.
     */
    private static final Pattern CURRENT_TIME =
            Pattern.compile("\"mappingDataVersion\":\\{\"counter\":0,\"stateVersion\":0,\"timestamp\":([1-9]\\d{12})}");

    /** The time comes before the topics, so only this many bytes are searched. */
    private static final int SEARCHED_BYTES = 512;

    /** The minimum size of a large body, in bytes. */
    private static final int LARGE_BODY = 32 << 10;

    /** The minimum size of a large compressed body, in bytes. Topic tables shrink to about a tenth. */
    private static final int LARGE_COMPRESSED_BODY = 4 << 10;

    /**
     * Returns a 64-bit checksum that consists of two CRCs with different polynomials. Unlike a hash in Java code, CRCs
     * are fast before the JIT compiler has run. A caller can construct a collision, so that a change is ignored, but
     * repeating the data version has the same effect. The checksum omits {@link #CURRENT_TIME}.
     */
    static long checksum(ByteBuffer body) {
        CRC32 high = new CRC32();
        CRC32C low = new CRC32C();
        for (ByteBuffer part : withoutCurrentTime(body)) {
            high.update(part.duplicate());
            low.update(part.duplicate());
        }
        return high.getValue() << 32 | low.getValue();
    }

    private static List<ByteBuffer> withoutCurrentTime(ByteBuffer body) {
        byte[] start = new byte[Math.min(body.limit(), SEARCHED_BYTES)];
        body.get(0, start);
        Matcher time = CURRENT_TIME.matcher(new String(start, StandardCharsets.ISO_8859_1));
        if (looksCompressed(body) || !time.find()) {
            return List.of(body);
        }
        return List.of(body.slice(0, time.start(1)), body.slice(time.end(1), body.limit() - time.end(1)));
    }

    static UndecodedRegistration from(RemotingCommand request) throws RemotingCommandException {
        RegisterBroker header = RegisterBroker.from(request.fields());
        int bodyCrc32 = RegisterBroker.bodyCrc32(request.fields());
        return new UndecodedRegistration(
                request,
                request.readBody(body -> new Fingerprint(
                        header, isIntact(bodyCrc32, body), request.version(), body.limit(), checksum(body))));
    }

    /** Verifies the broker's checksum, a CRC-32 with the sign bit cleared. 0 means that the broker has sent none. */
    private static boolean isIntact(int bodyCrc32, ByteBuffer body) {
        if (bodyCrc32 == 0) {
            return true;
        }
        CRC32 checksum = new CRC32();
        checksum.update(body.duplicate());
        return bodyCrc32 == (checksum.getValue() & Integer.MAX_VALUE);
    }

    RegisterBroker header() {
        return fingerprint.header();
    }

    /**
     * Returns whether a body starts with the first byte of a zlib stream. The header field {@code compressed} is not
     * reliable: 5.x brokers set it to false for compressed bodies.
     */
    static boolean looksCompressed(ByteBuffer body) {
        return body.hasRemaining() && body.get(0) == 0x78;
    }

    /** Returns whether decoding can take several milliseconds. */
    boolean isLarge() {
        return command.readBody(body -> body.limit() >= (looksCompressed(body) ? LARGE_COMPRESSED_BODY : LARGE_BODY));
    }

    BrokerIdentity broker() {
        return header().broker();
    }
}
