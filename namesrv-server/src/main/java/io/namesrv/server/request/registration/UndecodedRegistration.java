package io.namesrv.server.request.registration;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.protocol.RequestHeaders.RegisterBroker;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A registration (103) with a parsed header and an unparsed body.
 *
 * @param fingerprint a value that is equal for identical registrations
 */
record UndecodedRegistration(RemotingCommand command, Fingerprint fingerprint) {
    /** The parts of a registration that are compared to detect a change. */
    record Fingerprint(RegisterBroker header, int callerVersion, int bodyLength, long bodyChecksum) {}

    /** The minimum size of a large body, in bytes. */
    private static final int LARGE_BODY = 32 << 10;

    /** The minimum size of a large compressed body, in bytes. Topic tables shrink to about a tenth. */
    private static final int LARGE_COMPRESSED_BODY = 4 << 10;

    /**
     * Returns a 64-bit checksum that consists of two CRCs with different polynomials. Unlike a hash in Java code, CRCs
     * are fast before the JIT compiler has run. A caller can construct a collision, so that a change is ignored, but
     * repeating the data version has the same effect.
     */
    static long checksum(ByteBuffer body) {
        CRC32 high = new CRC32();
        high.update(body.duplicate());
        CRC32C low = new CRC32C();
        low.update(body.duplicate());
        return high.getValue() << 32 | low.getValue();
    }

    static UndecodedRegistration from(RemotingCommand request) throws RemotingCommandException {
        RegisterBroker header = RegisterBroker.from(request.fields());
        return new UndecodedRegistration(
                request,
                request.readBody(body -> new Fingerprint(header, request.version(), body.limit(), checksum(body))));
    }

    /** Returns the checksum of the body as brokers compute it: CRC-32 with the sign bit cleared. */
    int bodyCrc32() {
        return (int) (fingerprint.bodyChecksum() >>> 32) & Integer.MAX_VALUE;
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
