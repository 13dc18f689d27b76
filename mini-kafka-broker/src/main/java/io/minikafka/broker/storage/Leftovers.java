package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves files of another state of a data folder to {@code leftovers/}, which no broker reads. Copy tools keep what their target had. */
public final class Leftovers {
    private static final Logger LOG = LoggerFactory.getLogger(Leftovers.class);
    private static final String FOLDER = "leftovers";

    private Leftovers() {}

    /** The files keep their paths below the data folder. Their old names are durably gone when this returns. */
    public static void setAside(FileSystem files, Path data, List<Path> found, String reason) throws IOException {
        Set<Path> parents = new LinkedHashSet<>();
        for (Path file : found) {
            Path kept = data.resolve(FOLDER).resolve(data.relativize(file));
            for (int number = 1; files.exists(kept); number++) {
                kept = kept.resolveSibling(file.getFileName() + "." + number);
            }
            move(files, file, kept);
            parents.add(file.getParent());
        }
        for (Path parent : parents) {
            files.syncFolder(parent);
            LOG.warn(
                    "{} has leftovers of another state of the data directory, which are moved to {}: {}. {}",
                    parent,
                    data.resolve(FOLDER),
                    found.stream()
                            .filter(file -> parent.equals(file.getParent()))
                            .map(Path::getFileName)
                            .toList(),
                    reason);
        }
    }

    private static void move(FileSystem files, Path file, Path kept) throws IOException {
        try {
            files.freeRoom(() -> {
                files.createFolders(kept.getParent());
                files.rename(file, kept);
            });
        } catch (AtomicMoveNotSupportedException e) { // a link leads to another disk
            Files.move(file, kept);
        }
    }
}
