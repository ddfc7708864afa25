package io.namesrv.server.startup;

import io.namesrv.core.data.DataVersion;
import io.namesrv.remoting.netty.internal.FileDescriptorLimit;
import io.namesrv.server.config.ConfigKeys;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.epoll.Epoll;
import io.prometheus.metrics.core.metrics.Counter;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Initializes classes on a second thread while the main thread configures the log, which shortens the startup.
 *
 * <p>Two threads can deadlock if they initialize classes that depend on each other, as some classes of Netty do. The
 * main thread therefore calls {@link #close} before it uses the settings or Netty.
 */
public final class LibraryPreloader implements AutoCloseable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private CompletableFuture<?> completion = CompletableFuture.completedFuture(true);

    /** Starts to initialize the classes that create no logger. */
    public LibraryPreloader() {
        preload(() -> ConfigKeys.LISTEN_PORT);
        preload(() -> new SecureRandom().nextLong()); // names the temporary file of Netty's native library
        preload(FileDescriptorLimit::maxConnections);
        preload(() -> Counter.builder().withoutExemplars().name("preload").build());
        preload(() -> DataVersion.NONE.hashCode()); // links the generated methods of records
    }

    /** Starts to initialize Netty. SLF4J must be initialized already, because Netty creates loggers. */
    public void preloadNetty() {
        preload(Epoll::isAvailable);
        preload(() -> ByteBufAllocator.DEFAULT);
        preload(() -> PooledByteBufAllocator.DEFAULT);
        preload(DefaultChannelId::newInstance);
    }

    private void preload(Supplier<?> step) {
        completion = completion.thenApplyAsync(previous -> step.get(), thread);
    }

    /** Waits until all classes are initialized. Throws a {@code CompletionException} if an initializer failed. */
    @Override
    public void close() {
        try {
            completion.join();
        } finally {
            thread.shutdown();
        }
    }
}
