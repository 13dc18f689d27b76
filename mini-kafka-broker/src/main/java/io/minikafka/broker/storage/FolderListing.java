package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The files that a folder had when they were first asked for. The steps that open a log share it, so that they need no system call
 * to find out which files exist.
 *
 * <p>Threads: one.
 */
public final class FolderListing {
    private final FileSystem files;
    private final Path folder;
    private Set<Path> paths; // null until it is listed

    public FolderListing(FileSystem files, Path folder) {
        this.files = files;
        this.folder = folder;
    }

    public Path folder() {
        return folder;
    }

    /** Sorted by name; empty if the folder does not exist. */
    public Set<Path> paths() throws IOException {
        if (paths == null) {
            List<Path> listed = files.list(folder);
            paths = listed instanceof LargeListing large
                    ? large.asSet()
                    : Collections.unmodifiableSet(new LinkedHashSet<>(listed));
        }
        return paths;
    }

    public boolean has(String name) throws IOException {
        return paths().contains(folder.resolve(name));
    }

    /** The folder has changed, so the next call lists it again. */
    public void invalidate() {
        paths = null;
    }
}
