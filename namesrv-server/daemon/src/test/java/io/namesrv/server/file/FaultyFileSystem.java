package io.namesrv.server.file;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardOpenOption;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A view of the real file system in which a test can fail each operation that changes a file. */
public final class FaultyFileSystem extends FileSystem {
    /** The operations that can fail. {@code WRITE} opens a file for writing. */
    public enum Operation {
        CREATE,
        WRITE,
        SYNC,
        SYNC_DIRECTORY,
        LINK,
        MOVE,
        DELETE
    }

    /** Called before each operation, with the real path of its target. The operation fails if this method throws. */
    @FunctionalInterface
    public interface Fault {
        void before(Operation operation, Path target) throws IOException;
    }

    private static final FileSystem REAL = FileSystems.getDefault();

    private final FileSystemProvider provider = new Provider();
    private final Fault fault;

    private FaultyFileSystem(Fault fault) {
        this.fault = fault;
    }

    /** Returns a path to the same file. The fault applies to this path and to all paths that are derived from it. */
    public static Path wrap(Path path, Fault fault) {
        return new FaultyFileSystem(fault).wrap(path);
    }

    private Path wrap(Path real) {
        return (Path) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Path.class}, new FaultyPath(this, real));
    }

    private static Path real(Path path) {
        return path instanceof Proxy ? ((FaultyPath) Proxy.getInvocationHandler(path)).path() : path;
    }

    private record FaultyPath(FaultyFileSystem fileSystem, Path path) implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            if (method.getName().equals("getFileSystem")) {
                return fileSystem;
            }
            if (arguments != null && arguments[0] instanceof Path other) {
                arguments[0] = real(other);
            }
            try {
                Object result = method.invoke(path, arguments);
                return result instanceof Path derived ? fileSystem.wrap(derived) : result;
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }

    private record Listing(Iterator<Path> iterator) implements DirectoryStream<Path> {
        @Override
        public void close() {}
    }

    private final class Provider extends FileSystemProvider {
        private Path target(Operation operation, Path path) throws IOException {
            fault.before(operation, real(path));
            return real(path);
        }

        @Override
        public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
                throws IOException {
            if (options.contains(StandardOpenOption.CREATE_NEW)) {
                fault.before(Operation.CREATE, real(path));
            } else if (options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND)) {
                fault.before(Operation.WRITE, real(path));
            }
            return new FaultyChannel(FileChannel.open(real(path), options, attributes), real(path), fault);
        }

        @Override
        public SeekableByteChannel newByteChannel(
                Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
            return newFileChannel(path, options, attributes);
        }

        @Override
        public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
            Files.createDirectory(target(Operation.CREATE, path), attributes);
        }

        @Override
        public void createLink(Path link, Path existing) throws IOException {
            Files.createLink(target(Operation.LINK, link), real(existing));
        }

        @Override
        public void delete(Path path) throws IOException {
            Files.delete(target(Operation.DELETE, path));
        }

        @Override
        public void copy(Path source, Path path, CopyOption... options) throws IOException {
            Files.copy(real(source), target(Operation.CREATE, path), options);
        }

        @Override
        public void move(Path source, Path path, CopyOption... options) throws IOException {
            Files.move(real(source), target(Operation.MOVE, path), options);
        }

        @Override
        public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
                throws IOException {
            List<Path> paths = new ArrayList<>();
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(real(path), filter)) {
                entries.forEach(entry -> paths.add(wrap(entry)));
            }
            return new Listing(paths.iterator());
        }

        @Override
        public void checkAccess(Path path, AccessMode... modes) throws IOException {
            REAL.provider().checkAccess(real(path), modes);
        }

        @Override
        public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
            return Files.getFileAttributeView(real(path), type, options);
        }

        @Override
        public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
                throws IOException {
            return Files.readAttributes(real(path), type, options);
        }

        @Override
        public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setAttribute(Path path, String name, Object value, LinkOption... options) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isSameFile(Path first, Path second) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isHidden(Path path) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileStore getFileStore(Path path) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String getScheme() {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileSystem getFileSystem(URI uri) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Path getPath(URI uri) {
            throw new UnsupportedOperationException();
        }
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(String first, String... more) {
        return wrap(REAL.getPath(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        return REAL.getPathMatcher(pattern);
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return REAL.supportedFileAttributeViews();
    }

    @Override
    public String getSeparator() {
        return REAL.getSeparator();
    }

    @Override
    public boolean isOpen() {
        return REAL.isOpen();
    }

    @Override
    public boolean isReadOnly() {
        return REAL.isReadOnly();
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        throw new UnsupportedOperationException();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }
}
