package io.namesrv.remoting.netty;

import io.namesrv.remoting.PeerType;
import io.namesrv.remoting.protocol.Credentials;
import io.namesrv.remoting.protocol.RemotingCommand;
import io.namesrv.remoting.protocol.SerializeType;
import java.time.Duration;
import java.util.Optional;

/**
 * The options of a {@link RemotingClient}.
 *
 * @param connectTimeout maximum time to connect; the same limit applies separately to the TLS handshake
 * @param idle time after which an unused connection without pending requests is closed
 * @param pendingMax maximum number of unanswered requests per server; further requests fail
 * @param answerMax maximum size of a response frame in bytes, including its length field; a larger response closes the
 *     connection
 * @param serializeType format of the request headers
 * @param protocolVersion version number that requests state
 * @param nativeTransport whether to use epoll if it is available
 * @param credentials credentials to sign requests with; empty to send unsigned requests
 * @param peerType the type that requests state; {@link PeerType#UNKNOWN} to state none
 */
public record ClientOptions(
        Duration connectTimeout,
        Duration idle,
        int pendingMax,
        int answerMax,
        SerializeType serializeType,
        int protocolVersion,
        boolean nativeTransport,
        Optional<Credentials> credentials,
        PeerType peerType) {
    /**
     * The default options: a connect timeout of 3 s, an idle time of 1 minute, 256 pending requests per server,
     * responses of up to 16 MiB, JSON headers and version 5.3.3.
     */
    public static final ClientOptions DEFAULT = new ClientOptions(
            Duration.ofSeconds(3),
            Duration.ofMinutes(1),
            256,
            1 << 24,
            SerializeType.JSON,
            479,
            true,
            Optional.empty());

    public ClientOptions {
        require(connectTimeout.toMillis() > 0, "connectTimeout", connectTimeout);
        require(idle.toMillis() > 0, "idle", idle);
        require(pendingMax > 0, "pendingMax", pendingMax);
        require(answerMax > 0, "answerMax", answerMax);
    }

    /** Creates options whose requests state no type. */
    public ClientOptions(
            Duration connectTimeout,
            Duration idle,
            int pendingMax,
            int answerMax,
            SerializeType serializeType,
            int protocolVersion,
            boolean nativeTransport,
            Optional<Credentials> credentials) {
        this(
                connectTimeout,
                idle,
                pendingMax,
                answerMax,
                serializeType,
                protocolVersion,
                nativeTransport,
                credentials,
                PeerType.UNKNOWN);
    }

    private static void require(boolean valid, String name, Object value) {
        if (!valid) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: more than 0)");
        }
    }

    /** Returns a copy with another limit for pending requests. */
    public ClientOptions withPendingMax(int newPendingMax) {
        return with(idle, newPendingMax, answerMax, serializeType, credentials, peerType);
    }

    /** Returns a copy with another maximum response size in bytes. */
    public ClientOptions withAnswerMax(int newResponseMax) {
        return with(idle, pendingMax, newResponseMax, serializeType, credentials, peerType);
    }

    /** Returns a copy with another idle time. */
    public ClientOptions withIdle(Duration newIdle) {
        return with(newIdle, pendingMax, answerMax, serializeType, credentials, peerType);
    }

    /** Returns a copy with another header format. */
    public ClientOptions withSerializeType(SerializeType newType) {
        return with(idle, pendingMax, answerMax, newType, credentials, peerType);
    }

    /** Returns a copy with other credentials, or without any. */
    public ClientOptions withCredentials(Optional<Credentials> newCredentials) {
        return with(idle, pendingMax, answerMax, serializeType, newCredentials, peerType);
    }

    /** Returns a copy whose requests state another type. */
    public ClientOptions withPeerType(PeerType newType) {
        return with(idle, pendingMax, answerMax, serializeType, credentials, newType);
    }

    private ClientOptions with(
            Duration idle,
            int pendingMax,
            int answerMax,
            SerializeType serializeType,
            Optional<Credentials> credentials,
            PeerType peerType) {
        return new ClientOptions(
                connectTimeout,
                idle,
                pendingMax,
                answerMax,
                serializeType,
                protocolVersion,
                nativeTransport,
                credentials,
                peerType);
    }

    /** Returns the request with these options applied, ready to send. */
    RemotingCommand prepare(RemotingCommand request, int flag) {
        RemotingCommand marked =
                peerType == PeerType.UNKNOWN ? request : request.withExtField(PeerType.FIELD, peerType.name());
        RemotingCommand signed =
                credentials.map(account -> account.sign(marked)).orElse(marked);
        return signed.withSerializeType(serializeType)
                .withVersion(protocolVersion)
                .withFlag(flag);
    }
}
