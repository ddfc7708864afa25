package io.namesrv.remoting.tls;

import io.namesrv.remoting.LogRateLimiter;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.lang.ref.Cleaner;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contexts for accepted connections that belong to one version of the TLS files. Prefers BoringSSL, whose handshakes
 * need a fraction of the JDK's CPU time. Thread-safe.
 *
 * <p>The JDK supports more types of client keys, and a server cannot know the type before the handshake. If a handshake
 * that requires a client certificate fails with BoringSSL, the address therefore joins the {@link JdkClients}.
 */
final class ServerContexts {

    private static final Logger log = LoggerFactory.getLogger(ReloadingSslContexts.class);

    /** Releases the last context of a server inside another program. Its thread starts only if BoringSSL is used. */
    private static final class NativeMemory {
        static final Cleaner CLEANER = Cleaner.create();
    }

    private final SslContext jdk;
    private final BoringSsl boringSsl;
    private final LogRateLimiter logLimiter = new LogRateLimiter(10, Duration.ofMinutes(1));

    private JdkClients jdkClients = new JdkClients();

    private @Nullable SslContext preferred;
    private Cleaner.@Nullable Cleanable nativeMemory;

    ServerContexts(SslContext jdk, BoringSsl boringSsl) {
        this.jdk = jdk;
        this.boringSsl = boringSsl;
    }

    SslContext jdk() {
        return jdk;
    }

    /** Chooses the provider at the first call, and returns its context. The constructor would delay the startup. */
    synchronized SslContext prepare() {
        if (preferred == null) {
            try {
                ReferenceCountedOpenSslContext context = boringSsl.newContext(jdk);
                nativeMemory = NativeMemory.CLEANER.register(this, context::release);
                preferred = context;
                log.info("TLS ready provider={}", OpenSsl.versionString());
            } catch (SSLException | RuntimeException | LinkageError e) {
                preferred = jdk;
                log.info("TLS ready provider=JDK reason=\"{}\"", e.getMessage());
            }
        }
        return preferred;
    }

    synchronized SslHandler newHandler(InetAddress client, ByteBufAllocator allocator, Executor tasks) {
        SslHandler handler = (jdkClients.contains(client) ? jdk : prepare()).newHandler(allocator, tasks);
        SSLEngine engine = handler.engine();
        if (engine.getNeedClientAuth()) {
            handler.handshakeFuture().addListener(handshake -> onHandshake(client, engine, handshake.cause()));
        }
        return handler;
    }

    private void onHandshake(InetAddress client, SSLEngine engine, @Nullable Throwable failure) throws SSLException {
        if (engine instanceof ReferenceCountedOpenSslEngine) {
            // The JDK would reject an invalid certificate too.
            boolean mayNeedJdk =
                    failure instanceof SSLHandshakeException && !(failure.getCause() instanceof CertificateException);
            if (mayNeedJdk && jdkClients.recordFailure(client)) {
                logLimiter.warn(
                        log, "TLS handshake failed, using the JDK for this address from={}", client.getHostAddress());
            }
        } else if (failure == null) {
            jdkClients.recordSuccess(
                    client, !BoringSsl.hasSupportedKey(engine.getSession().getPeerCertificates()[0]));
        }
    }

    /** Keeps the addresses that use the JDK across a reload. Must be called before this object is shared. */
    void inheritJdkClients(ServerContexts previous) {
        jdkClients = previous.jdkClients;
    }

    /** Frees the native memory when the last connection has closed. A handler that is created later uses the JDK. */
    synchronized void release() {
        preferred = jdk;
        if (nativeMemory != null) {
            nativeMemory.clean();
        }
    }
}
