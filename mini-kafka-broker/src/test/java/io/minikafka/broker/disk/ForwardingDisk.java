package io.minikafka.broker.disk;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Passes operations on to another file system, for disks that change only some of them. */
abstract class ForwardingDisk implements FileSystem {
    final FileSystem below;

    ForwardingDisk(FileSystem below) {
        this.below = below;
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
    public void createFolders(Path folder) throws IOException {
        below.createFolders(folder);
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
