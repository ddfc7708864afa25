package io.namesrv.remoting.netty;

import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;

/**
 * Uses an {@code SslContext} of another copy of Netty. If {@code namesrv-embedded} comes first on the class path, the
 * client runs with the relocated Netty of that jar, but the application creates its context with the original.
 */
final class ForeignSslContext {
    private ForeignSslContext() {}

    /** Calls {@code newEngine(ByteBufAllocator.DEFAULT, host, port)}. Names no class, because the name would be relocated. */
    static SSLEngine newEngine(Object context, InetSocketAddress server) {
        Method newEngine = Arrays.stream(context.getClass().getMethods())
                .filter(method -> method.getName().equals("newEngine") && method.getParameterCount() == 3)
                .findFirst()
                .orElseThrow();
        try {
            Object allocator =
                    newEngine.getParameterTypes()[0].getField("DEFAULT").get(null);
            return (SSLEngine) newEngine.invoke(context, allocator, server.getHostString(), server.getPort());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot create a TLS engine with " + context.getClass().getName(), e);
        }
    }
}
