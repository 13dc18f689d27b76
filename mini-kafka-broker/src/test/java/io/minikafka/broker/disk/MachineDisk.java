package io.minikafka.broker.disk;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The disk of a simulated machine, which outlives processes and power cuts. Its files are in memory, below {@link #ROOT}. {@link UnsyncedFile}
 * and {@link UnsyncedFolder} say what a power cut or a failed fsync leaves of them.
 *
 * <p>Threads: one at a time.
 */
public final class MachineDisk implements FileSystem {
    /** This path does not exist on the real machine. */
    public static final Path ROOT = Path.of("/simulated").toAbsolutePath();

    private static final int MAX_OPEN_FILES = 10_000;
    private static final long TOTAL_BYTES = 1L << 30;

    private final Random random;
    private final LongSupplier clockMs;
    private final Predicate<Path> syncs;
    private final Folder root = new Folder(0);
    private OpenFiles openFiles = new OpenFiles(MAX_OPEN_FILES);
    private Interceptor interceptor = Interceptor.NONE;
    private long bootId;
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

    private static final class Folder {
        final UnsyncedFolder names = new UnsyncedFolder();
        long modifiedMs;

        Folder(long modifiedMs) {
            this.modifiedMs = modifiedMs;
        }
    }

    /** @param syncs runs during each fsync, and may block. If it returns false, the fsync has no effect */
    public MachineDisk(long seed, LongSupplier clockMs, Predicate<Path> syncs) {
        this.random = new Random(seed);
        this.clockMs = clockMs;
        this.syncs = syncs;
        this.bootId = seed;
    }

    /** Forgets the open files of a process that has ended. */
    public void closeFiles() {
        openFiles = new OpenFiles(MAX_OPEN_FILES);
    }

    /** To be called after the process has ended. */
    public void cutPower() {
        bootId++;
        cutPower(root, Survival.any(random), Survival.any(random));
    }

    /** The same, but only what was synced survives. */
    public void cutPowerToSynced() {
        bootId++;
        cutPower(root, Survival.NOTHING, Survival.NOTHING);
    }

    private void cutPower(Folder folder, Survival ofNames, Survival ofContents) {
        folder.names.cutPower(ofNames, random);
        for (String name : folder.names.list()) {
            if (folder.names.get(name) instanceof MemoryFile file) {
                file.cutPower(ofContents, random);
            } else {
                cutPower((Folder) folder.names.get(name), ofNames, ofContents);
            }
        }
    }

    public String bootId() {
        return "boot-" + Long.toHexString(bootId);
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
        for (Path path : list(parent)) {
            if (find(path) instanceof MemoryFile file) {
                entries.add(new Entry(path, file.size(), file.modifiedMs));
            } else {
                entries.addAll(listing(path));
            }
        }
        return entries;
    }

    /** Also reads bad sectors. */
    public byte[] content(Path path) throws IOException {
        MemoryFile file = file(path);
        return ByteBuffer.allocate(file.size()).put(file.view(0, file.size())).array();
    }

    /** Changes bytes durably, and leaves the modification time as it is. */
    public void overwrite(Path path, long position, byte[] bytes) throws IOException {
        MemoryFile file = file(path);
        file.write(ByteBuffer.wrap(bytes), position);
        file.stored().sync(file.stored().changes());
    }

    /** Truncates a file durably. */
    public void cut(Path path, long size) throws IOException {
        MemoryFile file = file(path);
        file.truncate(size);
        file.modifiedMs = nowMs();
        file.stored().sync(file.stored().changes());
    }

    /** Deletes a file or an empty folder durably. */
    public void remove(Path path) throws IOException {
        delete(path);
        folder(path.getParent()).names.sync();
    }

    /** Creates a folder directly below {@link #ROOT} durably. */
    public void install(Path path) {
        root.names.add(name(path), new Folder(0));
        root.names.sync();
    }

    /** Reads of these bytes fail until they are written again. */
    public void makeUnreadable(Path path, long from, long to) throws IOException {
        file(path).badSectors.add(from, to);
    }

    public boolean isFolder(Path path) {
        return find(path) instanceof Folder;
    }

    @Override
    public FileChannel open(Path path, OpenOption... options) throws IOException {
        List<OpenOption> asked = List.of(options);
        boolean writable = asked.contains(StandardOpenOption.WRITE);
        if (asked.contains(StandardOpenOption.APPEND)
                || asked.contains(StandardOpenOption.SYNC)
                || asked.contains(StandardOpenOption.DSYNC)) {
            throw new AssertionError("the simulated disk cannot open a file with " + asked);
        }
        if (asked.contains(StandardOpenOption.CREATE_NEW) && exists(path)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        boolean creates = asked.contains(StandardOpenOption.CREATE) || asked.contains(StandardOpenOption.CREATE_NEW);
        if (writable && creates && !exists(path)) {
            UnsyncedFolder names = changeName(path);
            if (!exists(path)) { // another thread may have been faster
                names.add(name(path), new MemoryFile(nowMs()));
            }
        }
        MemoryFile file = file(path);
        if (writable && asked.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            file.truncate(0);
        }
        return new MemoryChannel(this, path, file, writable);
    }

    @Override
    public OpenFiles openFiles() {
        return openFiles;
    }

    @Override
    public List<Path> list(Path parent) {
        return find(parent) instanceof Folder folder
                ? folder.names.list().stream().map(parent::resolve).toList()
                : List.of();
    }

    @Override
    public boolean exists(Path path) {
        return find(path) != null;
    }

    @Override
    public long size(Path path) throws IOException {
        return isFolder(path) ? 0 : file(path).size();
    }

    @Override
    public long lastModifiedMs(Path path) throws IOException {
        return find(path) instanceof Folder folder ? folder.modifiedMs : file(path).modifiedMs;
    }

    @Override
    public void setLastModifiedMs(Path path, long timeMs) throws IOException {
        file(path).modifiedMs = timeMs;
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
            createFolders(path.getParent());
            UnsyncedFolder names = changeName(path);
            if (!exists(path)) { // another thread may have been faster
                names.add(name(path), new Folder(nowMs()));
            }
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (!from.getParent().equals(to.getParent())) {
            throw new AssertionError("the simulated disk cannot move " + from + " to another folder: " + to);
        }
        UnsyncedFolder names = changeName(from);
        if (!exists(from)) {
            throw new NoSuchFileException(from.toString());
        }
        requireNoFilesIn(to);
        names.rename(name(from), name(to));
    }

    @Override
    public void delete(Path path) throws IOException {
        if (exists(path)) {
            UnsyncedFolder names = changeName(path);
            requireNoFilesIn(path);
            names.remove(name(path));
        }
    }

    @Override
    public void syncFolder(Path path) throws IOException {
        UnsyncedFolder names = folder(path).names;
        long changes = names.changes();
        if (interceptor.fails(Access.SYNC, path)) {
            names.halfSync(random);
            throw FileSystem.syncFailed(path, ioError());
        }
        if (syncs.test(path)) {
            names.sync(changes);
        }
    }

    /** What is written while an fsync is under way stays unsynced. */
    void sync(Path path, UnsyncedFile file) throws IOException {
        long changes = file.changes();
        if (interceptor.fails(Access.SYNC, path)) {
            file.halfSync(random);
            throw ioError();
        }
        if (syncs.test(path)) {
            file.sync(changes);
        }
    }

    void access(Access access, Path path) throws IOException {
        if (interceptor.fails(access, path)) {
            throw ioError();
        }
    }

    boolean isFull() {
        return full;
    }

    long nowMs() {
        return clockMs.getAsLong();
    }

    static IOException ioError() {
        return new IOException("Input/output error");
    }

    /** Returns null if there is no such file or folder. */
    private Object find(Path path) {
        if (!path.startsWith(ROOT)) {
            throw new AssertionError(path + " is not on the simulated disk");
        }
        Object node = root;
        for (int i = ROOT.getNameCount(); i < path.getNameCount(); i++) {
            node = node instanceof Folder folder
                    ? folder.names.get(path.getName(i).toString())
                    : null;
        }
        return node;
    }

    private MemoryFile file(Path path) throws NoSuchFileException {
        if (find(path) instanceof MemoryFile file) {
            return file;
        }
        throw new NoSuchFileException(path.toString());
    }

    private Folder folder(Path path) throws NoSuchFileException {
        if (find(path) instanceof Folder folder) {
            return folder;
        }
        throw new NoSuchFileException(path.toString());
    }

    private UnsyncedFolder changeName(Path path) throws IOException {
        access(Access.WRITE, path);
        Folder parent = folder(path.getParent());
        parent.modifiedMs = nowMs();
        return parent.names;
    }

    private void requireNoFilesIn(Path path) throws DirectoryNotEmptyException {
        if (!list(path).isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }
}
