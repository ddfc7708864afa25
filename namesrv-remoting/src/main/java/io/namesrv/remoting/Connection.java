package io.namesrv.remoting;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An accepted connection, with the operations that request processors need. {@code toString()} returns the peer's
 * address and the id for log messages, for example {@code 10.0.0.5:40122#17}. Thread-safe.
 */
public interface Connection {
    /** Returns the id of the connection, which is unique within this process. */
    long id();

    InetSocketAddress remoteAddress();

    /** Returns the peer's address as text, for example {@code 10.0.0.5:40122}. */
    String remote();

    /**
     * Returns the certificate that the peer presented. Empty if the connection does not use TLS, or if no client
     * certificate was requested or sent.
     *
     * <p>The certificate is verified only if {@link io.namesrv.remoting.tls.TlsOptions.Identity#verifiesPeer()} is set.
     * The lookup is too slow to repeat for every request.
     */
    Optional<X509Certificate> certificate();

    /** Returns the listening port that accepted this connection. A PROXY header does not change it. */
    int localPort();

    /** Returns the type of the peer, derived from its requests so far, including the current one. */
    PeerType peerType();

    /** Returns the attached object of exactly this class, or null if there is none. Needs no lock or allocation. */
    <T> @Nullable T attachment(Class<T> type);

    /** Stores an object for the lifetime of the connection. Replaces the attached object of the same class. */
    void attach(Object attachment);

    /** Returns false once the connection is closed or closing. */
    boolean isOpen();

    /**
     * Closes the connection immediately and discards unsent responses. Only the reason of the first call is recorded.
     */
    void close(CloseReason reason);

    /** Returns whether the size of the unsent responses is below the high-water mark. */
    boolean isWritable();

    /**
     * Runs a task as soon as the connection is {@linkplain #isWritable writable} or closed. If this is already the
     * case, the task runs immediately.
     */
    void onWritable(Runnable task);
}
