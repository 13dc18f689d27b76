package io.minikafka.broker.disk;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The disk of a simulated machine, which outlives processes and power cuts. It shows a {@link PowerLossDisk} under {@link #ROOT} and with
 * simulated modification times, so that nothing of the real machine can influence a broker.
 *
 * <p>Threads: one at a time.
 */
public final class MachineDisk implements FileSystem {
    /** This path does not exist on the real machine. */
    public static final Path ROOT = Path.of("/simulated").toAbsolutePath();

    private static final int MAX_OPEN_FILES = 10_000;
    private static final long TOTAL_BYTES = 1L << 30;

    private final Path folder;
    private final LongSupplier clockMs;
    private final Map<Path, Inode> inodes = new HashMap<>();
    private final List<FileChannel> channels = new ArrayList<>();
    private OpenFiles openFiles = new OpenFiles(MAX_OPEN_FILES);
    private Interceptor interceptor = Interceptor.NONE;
    private PowerLossDisk disk;
    private int powerCuts;
    private boolean full;

    /** Creating, renaming and deleting a file count as writes. */
    public enum Access {
        READ,
        WRITE,
        SYNC
    }

    /** Runs before each access, and may block. */
    public interface Interceptor {
        Interceptor NONE = (access, path) -> false;

        boolean fails(Access access, Path path);
    }

    /** A file in a directory listing. */
    public record Entry(Path path, long size, long modifiedMs) {}

    /** What follows a file when it is renamed. */
    private static final class Inode {
        final BadSectors badSectors = new BadSectors();
        long modifiedMs;

        Inode(long modifiedMs) {
            this.modifiedMs = modifiedMs;
        }
    }

    /** @param folder an empty real folder */
    public MachineDisk(long seed, Path folder, LongSupplier clockMs) {
        this.folder = folder;
        this.clockMs = clockMs;
        this.disk = new PowerLossDisk(seed, folder.resolve("0"));
    }

    /** Closes the files of a process that has ended, which releases its locks. */
    public void closeFiles() {
        try {
            while (!channels.isEmpty()) {
                channels.get(0).close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        openFiles = new OpenFiles(MAX_OPEN_FILES);
    }

    public void cutPower() {
        disk = disk.cut(folder.resolve(Integer.toString(++powerCuts)));
    }

    public String bootId() {
        return folder.getFileName() + "-boot-" + powerCuts;
    }

    /** No file can grow while {@code meanwhile} runs, as if another program took all space that becomes free. */
    public void fill(Runnable meanwhile) {
        full = true;
        meanwhile.run();
        full = false;
    }

    public void intercept(Interceptor next, Runnable meanwhile) {
        Interceptor previous = interceptor;
        interceptor = (access, path) -> next.fails(access, path) || previous.fails(access, path);
        meanwhile.run();
        interceptor = previous;
    }

    /** All files below a folder, sorted by name. */
    public List<Entry> listing(Path parent) {
        List<Entry> entries = new ArrayList<>();
        try {
            for (Path path : list(parent)) {
                if (Files.isDirectory(real(path))) {
                    entries.addAll(listing(path));
                } else {
                    entries.add(new Entry(path, size(path), lastModifiedMs(path)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return entries;
    }

    /** Also reads bad sectors. */
    public byte[] content(Path file) throws IOException {
        return disk.read(real(file));
    }

    /** Changes bytes durably, and leaves the modification time as it is. */
    public void overwrite(Path file, long position, byte[] bytes) throws IOException {
        try (FileChannel channel = disk.open(real(file), StandardOpenOption.WRITE)) {
            FileSystem.writeFully(channel, ByteBuffer.wrap(bytes), position);
            channel.force(true);
        }
    }

    /** Truncates a file durably. */
    public void cut(Path file, long size) throws IOException {
        try (FileChannel channel = open(file, StandardOpenOption.WRITE)) {
            channel.truncate(size).force(true);
        }
    }

    /** Deletes a file or an empty folder durably. */
    public void remove(Path path) throws IOException {
        delete(path);
        syncFolder(path.getParent());
    }

    /** Reads of these bytes fail until they are written again. */
    public void makeUnreadable(Path file, long from, long to) {
        inode(file).badSectors.add(from, to);
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        if (!exists(file)) {
            if (Collections.disjoint(
                    List.of(options), List.of(StandardOpenOption.CREATE, StandardOpenOption.CREATE_NEW))) {
                throw new NoSuchFileException(file.toString());
            }
            changeName(file);
            existing(file.getParent());
        }
        // Whether the real file system allows direct I/O must not influence a run.
        OpenOption[] standard =
                Stream.of(options).filter(StandardOpenOption.class::isInstance).toArray(OpenOption[]::new);
        FileChannel channel = new OpenFile(file, disk.open(real(file), standard));
        if (List.of(options).contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            inode(file).badSectors.replace(0, Long.MAX_VALUE);
        }
        channels.add(channel);
        return channel;
    }

    @Override
    public OpenFiles openFiles() {
        return openFiles;
    }

    @Override
    public List<Path> list(Path parent) throws IOException {
        return disk.list(real(parent)).stream()
                .map(path -> parent.resolve(path.getFileName()))
                .toList();
    }

    @Override
    public boolean exists(Path path) {
        return disk.exists(real(path));
    }

    @Override
    public long size(Path file) throws IOException {
        return disk.size(real(existing(file)));
    }

    @Override
    public long lastModifiedMs(Path file) throws IOException {
        return inode(existing(file)).modifiedMs;
    }

    @Override
    public void setLastModifiedMs(Path file, long timeMs) throws IOException {
        inode(existing(file)).modifiedMs = timeMs;
    }

    @Override
    public boolean restrictToOwner(Path path) {
        return false;
    }

    @Override
    public DiskSpace diskSpace(Path path) {
        return new DiskSpace(TOTAL_BYTES, full ? 0 : TOTAL_BYTES);
    }

    @Override
    public void createFolders(Path path) throws IOException {
        if (!exists(path)) {
            access(Access.WRITE, path);
        }
        disk.createFolders(real(path));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        changeName(from);
        disk.rename(real(existing(from)), real(to));
        for (Path moved :
                inodes.keySet().stream().filter(path -> path.startsWith(from)).toList()) {
            inodes.put(to.resolve(from.relativize(moved)), inodes.remove(moved));
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        changeName(path);
        disk.delete(real(path));
        inodes.remove(path);
    }

    @Override
    public void syncFolder(Path path) throws IOException {
        try {
            sync(path, () -> disk.syncFolder(real(existing(path))));
        } catch (SyncFailedException e) { // it names the real path
            throw FileSystem.syncFailed(path, ioError());
        }
    }

    static IOException ioError() {
        return new IOException("Input/output error");
    }

    private Path real(Path path) {
        if (!path.startsWith(ROOT)) {
            throw new AssertionError(path + " is not on the simulated disk");
        }
        return disk.root().resolve(ROOT.relativize(path));
    }

    /** The exception of the real file system would name the real path. */
    private Path existing(Path path) throws NoSuchFileException {
        if (!exists(path)) {
            throw new NoSuchFileException(path.toString());
        }
        return path;
    }

    private Inode inode(Path path) {
        return inodes.computeIfAbsent(path, absent -> new Inode(clockMs.getAsLong()));
    }

    private void changeName(Path path) throws IOException {
        access(Access.WRITE, path);
        inode(path.getParent()).modifiedMs = clockMs.getAsLong();
    }

    private void access(Access access, Path path) throws IOException {
        if (interceptor.fails(access, path)) {
            throw ioError();
        }
    }

    /** The disk below lets the sync fail, because that also loses some of the writes before it. */
    private void sync(Path path, Change sync) throws IOException {
        boolean fails = interceptor.fails(Access.SYNC, path);
        disk.breakSync(any -> fails);
        try {
            sync.run();
        } finally {
            disk.breakSync(any -> false);
        }
    }

    private final class OpenFile extends ForwardingChannel {
        private final Path path;
        private final Inode inode;

        OpenFile(Path path, FileChannel real) {
            super(real);
            this.path = path;
            this.inode = inode(path);
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            access(Access.READ, path);
            int limit = target.limit();
            target.limit(target.position() + (int) inode.badSectors.readable(position, target.remaining()));
            try {
                return super.read(target, position);
            } finally {
                target.limit(limit);
            }
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
            access(Access.READ, path);
            return super.transferTo(position, inode.badSectors.readable(position, count), target);
        }

        @Override
        public int write(ByteBuffer source, long position) throws IOException {
            if (full && position + source.remaining() > real.size()) {
                throw new IOException("No space left on device");
            }
            changeContent(position, position + source.remaining());
            return super.write(source, position);
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            changeContent(size, Long.MAX_VALUE);
            return super.truncate(size);
        }

        @Override
        public void force(boolean metaData) throws IOException {
            sync(path, () -> super.force(metaData));
        }

        @Override
        protected void implCloseChannel() throws IOException {
            channels.remove(this);
            super.implCloseChannel();
        }

        private void changeContent(long from, long to) throws IOException {
            access(Access.WRITE, path);
            inode.modifiedMs = clockMs.getAsLong();
            inode.badSectors.replace(from, to);
        }
    }
}
