package io.namesrv.server.registration;

import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.RemotingCommandException;
import io.namesrv.server.protocol.RequestHeaders.BrokerIdentity;
import io.namesrv.server.protocol.RequestHeaders.RegisterBroker;

/** A registration (103) with a parsed header and an unparsed body. */
final class UndecodedRegistration {
    /** The parts of a registration that are compared to detect a change. */
    private record Content(RegisterBroker header, int callerVersion, BodyHash body) {}

    /** The minimum size of a large body, in bytes. */
    private static final int LARGE_BODY = 32 << 10;

    /** The minimum size of a large compressed body, in bytes. Topic tables shrink to about a tenth. */
    private static final int LARGE_COMPRESSED_BODY = 4 << 10;

    private final RegisterBroker header;
    private final int callerVersion;
    private final byte[] body;
    private final Object fingerprint;

    private UndecodedRegistration(RegisterBroker header, int callerVersion, byte[] body) {
        this.header = header;
        this.callerVersion = callerVersion;
        this.body = body;
        this.fingerprint = new Content(header, callerVersion, BodyHash.of(body));
    }

    static UndecodedRegistration from(RemotingCommand request) throws RemotingCommandException {
        return new UndecodedRegistration(RegisterBroker.from(request.fields()), request.version(), request.bodyBytes());
    }

    RegisterBroker header() {
        return header;
    }

    /** Returns the client version of the broker, which determines the format of the body. */
    int callerVersion() {
        return callerVersion;
    }

    /** Returns the body. The caller must not modify it. */
    byte[] body() {
        return body;
    }

    /** Returns whether decoding can take several milliseconds. */
    boolean isLarge() {
        return body.length
                >= (CompressedRegistrationDecoder.looksCompressed(body) ? LARGE_COMPRESSED_BODY : LARGE_BODY);
    }

    BrokerIdentity broker() {
        return header.broker();
    }

    /**
     * Returns a fingerprint that is equal for identical registrations. The fingerprint contains the header and a hash
     * of the body.
     */
    Object fingerprint() {
        return fingerprint;
    }
}
