package io.namesrv.server.registration;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hasher128;
import com.dynatrace.hash4j.hashing.Hashing;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.protocol.RequestHeaders.RegisterBroker;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/** A registration (103) with a parsed header and an unparsed body. */
final class UndecodedRegistration {
    /**
     * The parts of a registration that are compared to detect a change. The hash is not cryptographic: a caller who knew
     * the seed could build two bodies with the same hash, and the server would treat the second as a repetition.
     */
    record Fingerprint(RegisterBroker header, int callerVersion, int bodyLength, HashValue128 bodyHash) {}

    /** Hashes bodies with a seed that differs in each process. */
    static final Hasher128 HASHER = Hashing.xxh3_128(new SecureRandom().nextLong());

    /** The minimum size of a large body, in bytes. */
    private static final int LARGE_BODY = 32 << 10;

    /** The minimum size of a large compressed body, in bytes. Topic tables shrink to about a tenth. */
    private static final int LARGE_COMPRESSED_BODY = 4 << 10;

    private final RegisterBroker header;
    private final RemotingCommand request;
    private final Fingerprint fingerprint;

    private UndecodedRegistration(RegisterBroker header, RemotingCommand request) {
        this.header = header;
        this.request = request;
        this.fingerprint = request.readBody(body -> new Fingerprint(
                header,
                request.version(),
                body.limit(),
                HASHER.hashBytesTo128Bits(body.array(), body.arrayOffset(), body.limit())));
    }

    static UndecodedRegistration from(RemotingCommand request) throws RemotingCommandException {
        return new UndecodedRegistration(RegisterBroker.from(request.fields()), request);
    }

    RegisterBroker header() {
        return header;
    }

    RemotingCommand command() {
        return request;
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
        return request.readBody(body -> body.limit() >= (looksCompressed(body) ? LARGE_COMPRESSED_BODY : LARGE_BODY));
    }

    BrokerIdentity broker() {
        return header.broker();
    }

    /** Returns a value that is equal for identical registrations. */
    Fingerprint fingerprint() {
        return fingerprint;
    }
}
