package io.minikafka.doubles.windows;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes the place of Java's default file system, so that all code of a process meets the {@link WindowsRules}, and finds no POSIX
 * permissions. Names that ignore case and the lack of {@code /proc} and epoll are also what macOS has.
 */
public final class WindowsProvider extends FileSystemProvider {
    /** For {@code java}, whose class path must have this class. */
    public static final List<String> OPTIONS = List.of(
            "-Djava.nio.file.spi.DefaultFileSystemProvider=" + WindowsProvider.class.getName(),
            "-Dio.netty.transport.noNative=true");

    /** Begins a line on standard error for each refusal. */
    public static final String REFUSED = "Windows refuses ";

    private final FileSystemProvider real;
    private final WindowsFileSystem files;
    private final WindowsRules rules = new WindowsRules();

    public WindowsProvider(FileSystemProvider real) {
        this.real = real;
        this.files = new WindowsFileSystem(this, real.getFileSystem(URI.create("file:///")));
    }

    private Path stored(Path path) throws IOException {
        return rules.stored(WindowsFileSystem.unwrap(path));
    }

    private static void requireNone(FileAttribute<?>... attributes) {
        if (attributes.length > 0) {
            throw new UnsupportedOperationException(attributes[0].name() + " is not supported as initial attribute");
        }
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        requireNone(attributes);
        Path file = stored(path);
        return rules.open(file, () -> real.newFileChannel(file, options));
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path folder, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(stored(folder))) {
            for (Path file : all) {
                Path named = folder.resolve(file.getFileName().toString());
                if (filter.accept(named)) {
                    found.add(named);
                }
            }
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return found.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
        requireNone(attributes);
        real.createDirectory(stored(folder));
    }

    @Override
    public void delete(Path path) throws IOException {
        rules.delete(stored(path));
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        Path from = stored(source);
        Path to = stored(target);
        rules.move(from, to, () -> Files.move(from, to, options));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        real.copy(stored(source), stored(target), options);
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
        return type == PosixFileAttributeView.class
                ? null
                : real.getFileAttributeView(WindowsFileSystem.unwrap(path), type, options);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type != BasicFileAttributes.class) {
            throw new UnsupportedOperationException(type.getName());
        }
        return real.readAttributes(stored(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
        return real.readAttributes(stored(path), basic(names), options);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
        real.setAttribute(stored(path), basic(name), value, options);
    }

    private static String basic(String attribute) {
        if (attribute.startsWith("posix:") || attribute.startsWith("unix:")) {
            throw new UnsupportedOperationException(attribute);
        }
        return attribute;
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        real.checkAccess(stored(path), modes);
    }

    @Override
    public boolean isSameFile(Path path, Path other) throws IOException {
        return real.isSameFile(stored(path), stored(other));
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return real.getFileStore(stored(path));
    }

    @Override
    public String getScheme() {
        return real.getScheme();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return files;
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new FileSystemAlreadyExistsException();
    }

    @Override
    public Path getPath(URI uri) {
        return files.wrap(real.getPath(uri));
    }
}
