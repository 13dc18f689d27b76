package io.minikafka.broker.disk;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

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
    private final Map<Path, AtomicLong> modifiedMs = new HashMap<>();
    private final List<FileChannel> channels = new ArrayList<>();
    private OpenFiles openFiles = new OpenFiles(MAX_OPEN_FILES);
    private Consumer<Path> beforeChange = path -> {};
    private PowerLossDisk disk;
    private int powerCuts;
    private boolean full;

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
        return "boot-" + powerCuts;
    }

    /** No file can grow while {@code meanwhile} runs, as if another program took all space that becomes free. */
    public void fill(Runnable meanwhile) {
        full = true;
        meanwhile.run();
        full = false;
    }

    /** See {@link PowerLossDisk#breakSync}. It lasts until the next power cut. */
    public void breakSyncOf(List<String> suffixes) {
        disk.breakSync(path -> suffixes.stream().anyMatch(path.toString()::endsWith));
    }

    /** Sets the hook that runs before a file is created, written, truncated, renamed or deleted. */
    public void beforeChange(Consumer<Path> hook) {
        beforeChange = hook;
    }

    /** Changes a bit durably, and leaves the modification time as it is. */
    public void flipBit(Path file, long position, int bit) throws IOException {
        try (FileChannel channel = disk.open(real(file), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer content = ByteBuffer.allocate(1);
            FileSystem.readFully(channel, content, position);
            FileSystem.writeFully(
                    channel,
                    content.put(0, (byte) (content.get(0) ^ (1 << bit))).flip(),
                    position);
            channel.force(true);
        }
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        if (!exists(file)) {
            if (Collections.disjoint(
                            List.of(options), List.of(StandardOpenOption.CREATE, StandardOpenOption.CREATE_NEW))
                    || !exists(file.getParent())) {
                throw new NoSuchFileException(file.toString());
            }
            changeName(file);
        }
        FileChannel channel = new OpenFile(file, disk.open(real(file), options));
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
        return modified(existing(file)).get();
    }

    @Override
    public void setLastModifiedMs(Path file, long timeMs) throws IOException {
        modified(existing(file)).set(timeMs);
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
        disk.createFolders(real(path));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        changeName(existing(from));
        disk.rename(real(from), real(to));
        modifiedMs.put(to, modified(from));
        modifiedMs.remove(from);
    }

    @Override
    public void delete(Path path) throws IOException {
        changeName(path);
        disk.delete(real(path));
        modifiedMs.remove(path);
    }

    @Override
    public void syncFolder(Path path) throws IOException {
        disk.syncFolder(real(existing(path)));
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

    private AtomicLong modified(Path path) {
        return modifiedMs.computeIfAbsent(path, absent -> new AtomicLong(clockMs.getAsLong()));
    }

    private void changeName(Path path) {
        beforeChange.accept(path);
        modified(path.getParent()).set(clockMs.getAsLong());
    }

    private final class OpenFile extends ForwardingChannel {
        private final Path path;
        private final AtomicLong writtenMs; // follows the file when it is renamed

        OpenFile(Path path, FileChannel real) {
            super(real);
            this.path = path;
            this.writtenMs = modified(path);
        }

        @Override
        public int write(ByteBuffer source, long position) throws IOException {
            if (full && position + source.remaining() > real.size()) {
                throw new IOException("No space left on device");
            }
            changeContent();
            return super.write(source, position);
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            changeContent();
            return super.truncate(size);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            channels.remove(this);
            super.implCloseChannel();
        }

        private void changeContent() {
            beforeChange.accept(path);
            writtenMs.set(clockMs.getAsLong());
        }
    }
}
