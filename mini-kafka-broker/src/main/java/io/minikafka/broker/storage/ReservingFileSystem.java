package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** A file system on which changes that free room also work when the disk is full; see {@link DiskReserve} and {@link FreeSpace}. */
final class ReservingFileSystem implements FileSystem {
    private final FileSystem below;
    private final DiskReserve reserve;
    private final FreeSpace space;

    /** @param folder gets the file that holds the reserved room */
    ReservingFileSystem(FileSystem below, Path folder) {
        this.below = below;
        this.reserve = new DiskReserve(below, folder);
        this.space = new FreeSpace(below, folder, System::nanoTime);
    }

    @Override
    public void requireRoom(DiskUse use, int bytes) throws IOException {
        reserve.requireFull();
        space.require(use, bytes);
    }

    @Override
    public boolean isRoomScarce() {
        return space.isScarce();
    }

    @Override
    public void freeRoom(Change change) throws IOException {
        reserve.lendTo(change);
    }

    /** A file that replaces another one takes no room in the end. So this works on a full disk, too. */
    @Override
    public void replace(Path target, byte[] content) throws IOException {
        if (below.exists(target)) {
            reserve.lendTo(() -> below.replace(target, content));
        } else {
            below.replace(target, content);
        }
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        return below.open(file, options);
    }

    @Override
    public boolean bypassesCache(Path file) {
        return below.bypassesCache(file);
    }

    @Override
    public void cache(FileChannel file, long position, int bytes) throws IOException {
        below.cache(file, position, bytes);
    }

    @Override
    public boolean blocks(Predicate<Thread> threads) {
        return below.blocks(threads);
    }

    @Override
    public OpenFiles openFiles() {
        return below.openFiles();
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
    public long lastModifiedMs(Path file) throws IOException {
        return below.lastModifiedMs(file);
    }

    @Override
    public void setLastModifiedMs(Path file, long timeMs) throws IOException {
        below.setLastModifiedMs(file, timeMs);
    }

    @Override
    public boolean restrictToOwner(Path folder) throws IOException {
        return below.restrictToOwner(folder);
    }

    @Override
    public DiskSpace diskSpace(Path path) throws IOException {
        return below.diskSpace(path);
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        below.createFolders(folder);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        below.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        below.delete(path);
    }

    @Override
    public void syncFolder(Path folder) throws IOException {
        below.syncFolder(folder);
    }
}
