package io.minikafka.broker.disk;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.List;

/**
 * A disk that keeps the case of a name, but ignores it when it looks for one, as those of macOS and Windows do by default.
 *
 * <p>Threads: any. Two threads that create names of different case at the same moment may get two files.
 */
public final class CaseIgnoringDisk implements FileSystem {
    private final FileSystem below;

    public CaseIgnoringDisk(FileSystem below) {
        this.below = below;
    }

    /** The path with the case that its names have on the disk, as far as they exist. */
    private Path stored(Path path) {
        if (path.getParent() == null || below.exists(path)) {
            return path;
        }
        Path folder = stored(path.getParent());
        String name = path.getFileName().toString();
        try {
            return below.list(folder).stream()
                    .filter(file -> file.getFileName().toString().equalsIgnoreCase(name))
                    .findFirst()
                    .orElse(folder.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        return below.open(stored(file), options);
    }

    @Override
    public OpenFiles openFiles() {
        return below.openFiles();
    }

    @Override
    public List<Path> list(Path folder) throws IOException {
        return below.list(stored(folder)).stream()
                .map(file -> folder.resolve(file.getFileName()))
                .toList();
    }

    @Override
    public boolean exists(Path path) {
        return below.exists(stored(path));
    }

    @Override
    public long size(Path file) throws IOException {
        return below.size(stored(file));
    }

    @Override
    public long lastModifiedMs(Path file) throws IOException {
        return below.lastModifiedMs(stored(file));
    }

    @Override
    public void setLastModifiedMs(Path file, long timeMs) throws IOException {
        below.setLastModifiedMs(stored(file), timeMs);
    }

    @Override
    public boolean restrictToOwner(Path folder) throws IOException {
        return below.restrictToOwner(stored(folder));
    }

    @Override
    public DiskSpace diskSpace(Path path) throws IOException {
        return below.diskSpace(stored(path));
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        below.createFolders(stored(folder));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        below.rename(stored(from), stored(to));
    }

    @Override
    public void delete(Path path) throws IOException {
        below.delete(stored(path));
    }

    @Override
    public void syncFolder(Path folder) throws IOException {
        below.syncFolder(stored(folder));
    }
}
