package io.minikafka.broker.disk;

import io.minikafka.broker.storage.DiskUse;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A disk with the faults that a test switches on. It gets full, fails for some files, holds an fsync up, or takes no more
 * changes, as when the process is killed. It also counts what is done.
 *
 * <p>Threads: any.
 */
public final class FaultyDisk implements FileSystem {
    private enum Operation {
        OPEN("Too many open files"),
        WRITE("Input/output error"),
        TRUNCATE("Input/output error"),
        FORCE("Input/output error"),
        RENAME("Input/output error");

        private final String failure;

        Operation(String failure) {
            this.failure = failure;
        }
    }

    private final FileSystem below;
    private final boolean forces;
    private final Map<Operation, Predicate<Path>> failing = new ConcurrentHashMap<>();
    private final AtomicLong room = new AtomicLong(Long.MAX_VALUE);
    private volatile boolean reusesRoom;
    private volatile long totalBytes;
    private volatile DiskUse lastUse;
    private final AtomicLong spaceQueries = new AtomicLong();
    private final Map<Path, Long> badSectors = new ConcurrentHashMap<>();
    private final AtomicLong bytesRead = new AtomicLong();
    private final AtomicLong bytesWritten = new AtomicLong();
    private final AtomicLong filesOpened = new AtomicLong();
    private final Queue<Path> forced = new ConcurrentLinkedQueue<>();
    private final Object monitor = new Object();
    private volatile Consumer<Path> onForce = path -> {};
    private Predicate<Path> held = path -> false; // guarded by monitor
    private int changes; // guarded by monitor
    private int lastChange = Integer.MAX_VALUE; // guarded by monitor

    /** The local files. An fsync is noted and not done: no test cuts the power of the real disk. */
    public FaultyDisk() {
        this(FileSystem.local(), false);
    }

    /** Adds faults to another disk, for instance a {@link PowerLossDisk}. */
    public FaultyDisk(FileSystem below) {
        this(below, true);
    }

    private FaultyDisk(FileSystem below, boolean forces) {
        this.below = below;
        this.forces = forces;
    }

    /** From now on, the disk has room for this many more bytes, plus what is cut, deleted or replaced. */
    public void leaveRoomFor(long bytes) {
        reusesRoom = false;
        room.set(bytes);
    }

    /** From now on the disk has room for so many bytes more, and for what is cut, deleted or replaced. */
    public void shrinkTo(long bytes) {
        room.set(bytes);
        reusesRoom = true;
    }

    /** From now on the disk says that it has this size, and that the room of {@link #shrinkTo} is free. */
    public void resize(long bytes) {
        totalBytes = bytes;
    }

    /** How often it was asked for its space. */
    public long spaceQueries() {
        return spaceQueries.get();
    }

    /** For what the last append has asked for room. */
    public DiskUse lastUse() {
        return lastUse;
    }

    @Override
    public void requireRoom(DiskUse use, int bytes) {
        lastUse = use;
    }

    @Override
    public DiskSpace diskSpace(Path path) throws IOException {
        spaceQueries.incrementAndGet();
        return totalBytes > 0 ? new DiskSpace(totalBytes, Math.min(totalBytes, room.get())) : below.diskSpace(path);
    }

    public void makeRoom() {
        room.set(Long.MAX_VALUE);
    }

    /** These files and folders cannot be opened, and so not be created or synced. */
    public void failOpen(Predicate<Path> which) {
        failing.put(Operation.OPEN, which);
    }

    public void failWrite(Predicate<Path> which) {
        failing.put(Operation.WRITE, which);
    }

    /** Reads of {@code file} fail if they include the byte at {@code position}. */
    public void failRead(Path file, long position) {
        badSectors.put(file, position);
    }

    public void failTruncate(boolean fails) {
        failing.put(Operation.TRUNCATE, path -> fails);
    }

    public void failRename(boolean fails) {
        failRename(path -> fails);
    }

    public void failRename(Predicate<Path> which) {
        failing.put(Operation.RENAME, which);
    }

    public void failForce(boolean fails) {
        failForce(path -> fails);
    }

    /** Fsyncs of these files and folders fail. */
    public void failForce(Predicate<Path> which) {
        failing.put(Operation.FORCE, which);
    }

    /** Fsyncs of these files and folders do not end before this is called with others. */
    public void holdForce(Predicate<Path> which) {
        synchronized (monitor) {
            held = which;
            monitor.notifyAll();
        }
    }

    /** Runs while an fsync is under way, on its thread. */
    public void onForce(Consumer<Path> action) {
        onForce = action;
    }

    /** The files and folders that were synced, by name and in order, since this was last asked. */
    public List<String> takeForced() {
        List<String> names = new ArrayList<>();
        for (Path path = forced.poll(); path != null; path = forced.poll()) {
            names.add(path.getFileName().toString());
        }
        return names;
    }

    public long bytesRead() {
        return bytesRead.get();
    }

    public long bytesWritten() {
        return bytesWritten.get();
    }

    public long filesOpened() {
        return filesOpened.get();
    }

    /** Files created, written, cut, synced, renamed and deleted so far, and folders created and synced. */
    public int changes() {
        synchronized (monitor) {
            return changes;
        }
    }

    /** After so many changes more the disk takes none any more. */
    public void stopAfter(int more) {
        synchronized (monitor) {
            lastChange = changes + more;
        }
    }

    /** Takes changes again: those of a new process. */
    public void goOn() {
        synchronized (monitor) {
            lastChange = Integer.MAX_VALUE;
        }
    }

    private void change() throws IOException {
        synchronized (monitor) {
            if (changes >= lastChange) {
                throw new IOException("killed after " + changes + " changes");
            }
            changes++;
        }
    }

    private void check(Operation operation, Path path) throws IOException {
        if (failing.getOrDefault(operation, any -> false).test(path)) {
            throw new IOException(operation.failure);
        }
    }

    /** Takes up to {@code wanted} bytes of room, which may be none where none are wanted. */
    private int takeRoom(int wanted) throws IOException {
        long before = room.getAndUpdate(left -> left == Long.MAX_VALUE ? left : Math.max(0, left - wanted));
        requireRoom(before, wanted);
        return (int) Math.min(before, wanted);
    }

    private void giveRoomBack(Path file, long newSize) throws IOException {
        if (reusesRoom && Files.isRegularFile(file)) {
            long bytes = Math.max(0, below.size(file) - newSize);
            room.getAndUpdate(left -> left == Long.MAX_VALUE ? left : left + bytes);
        }
    }

    private static void requireRoom(long left, int wanted) throws IOException {
        if (left <= 0 && wanted > 0) {
            throw new IOException("No space left on device");
        }
    }

    private void force(Path path) throws IOException {
        onForce.accept(path);
        synchronized (monitor) {
            while (held.test(path)) {
                try {
                    monitor.wait();
                } catch (InterruptedException e) {
                    throw new InterruptedIOException("interrupted during an fsync of " + path);
                }
            }
        }
        check(Operation.FORCE, path);
        forced.add(path);
    }

    @Override
    public OpenFiles openFiles() {
        return below.openFiles();
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        if (Set.of(options).contains(StandardOpenOption.CREATE)) {
            change();
        }
        check(Operation.OPEN, file);
        filesOpened.incrementAndGet();
        if (Set.of(options).contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            giveRoomBack(file, 0);
        }
        return new Channel(file, below.open(file, options));
    }

    @Override
    public List<Path> list(Path folder) throws IOException {
        return below.list(folder);
    }

    @Override
    public boolean exists(Path path) {
        return below.exists(path);
    }

    @Override
    public long size(Path file) throws IOException {
        return below.size(file);
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        if (!below.exists(folder)) {
            change();
            requireRoom(room.get(), 1);
        }
        below.createFolders(folder);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        change();
        check(Operation.RENAME, from);
        giveRoomBack(to, 0);
        below.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        if (below.exists(path)) {
            change();
        }
        giveRoomBack(path, 0);
        below.delete(path);
    }

    @Override
    public void syncFolder(Path folder) throws IOException {
        change();
        check(Operation.OPEN, folder);
        try {
            force(folder);
        } catch (IOException e) {
            throw FileSystem.syncFailed(folder, e);
        }
        if (forces) {
            below.syncFolder(folder);
        }
    }

    @Override
    public void setLastModifiedMs(Path file, long timeMs) throws IOException {
        change();
        below.setLastModifiedMs(file, timeMs);
    }

    private final class Channel extends ForwardingChannel {
        private final Path path;

        Channel(Path path, FileChannel real) {
            super(real);
            this.path = path;
        }

        @Override
        public int write(ByteBuffer source, long position) throws IOException {
            change();
            check(Operation.WRITE, path);
            int limit = source.limit();
            try {
                source.limit(source.position() + takeRoom(source.remaining()));
                int bytes = super.write(source, position);
                bytesWritten.addAndGet(bytes);
                return bytes;
            } finally {
                source.limit(limit);
            }
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            long bad = badSectors.getOrDefault(path, -1L);
            if (position <= bad && bad < position + target.remaining()) {
                throw new IOException("Input/output error");
            }
            int bytes = super.read(target, position);
            bytesRead.addAndGet(Math.max(0, bytes));
            return bytes;
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            change();
            check(Operation.TRUNCATE, path);
            giveRoomBack(path, size);
            return super.truncate(size);
        }

        @Override
        public void force(boolean metaData) throws IOException {
            change();
            FaultyDisk.this.force(path);
            if (forces) {
                super.force(metaData);
            }
        }
    }
}
