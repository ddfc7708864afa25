package io.namesrv.server.request.registration;

/** The reasons why a registration is rejected. */
public enum RegistrationRejection {
    /** Another broker with the same broker ID and a greater state version is registered. */
    STATE_VERSION,
    /** Another live broker already has this identity ({@code brokerIdentity=sticky}). */
    IDENTITY,
    /** The registration contains a single topic, and the broker is not registered yet. */
    SINGLE_TOPIC,
    /** The checksum of the body differs from the checksum in the header. */
    CRC,
    /** A header field or the body is invalid or exceeds a limit. */
    INVALID,
    /** The address or the account of the broker lacks the permission to register. */
    DENIED
}
