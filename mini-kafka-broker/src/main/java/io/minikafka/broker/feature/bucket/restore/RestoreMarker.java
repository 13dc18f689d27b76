package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The file that keeps brokers off a data directory until its restore is finished. It says what is being restored. */
final class RestoreMarker {
    /** The content during the restore of a whole directory. Otherwise it is the name of a partition. */
    static final String EVERYTHING = "all partitions";

    private final FileSystem files = FileSystem.local();
    private final Path directory;
    private final Path file;

    RestoreMarker(Path directory) {
        this.directory = directory;
        this.file = directory.resolve(BucketFeature.RESTORE_MARKER);
    }

    /** Returns what an unfinished restore was restoring. */
    Optional<String> unfinished() throws IOException {
        return files.exists(file)
                ? Optional.of(new String(files.read(file), StandardCharsets.UTF_8).strip())
                : Optional.empty();
    }

    void set(String what) throws IOException {
        files.replace(file, (what + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Gives all files to the owner of the directory first, because the administrator may be root, and the broker not. */
    void remove() throws IOException {
        UserPrincipal owner = Files.getOwner(directory);
        List<Path> all;
        try (Stream<Path> tree = Files.walk(directory)) {
            all = tree.filter(path -> !path.startsWith(directory.resolve("lost+found")))
                    .toList();
        }
        for (Path path : all) {
            if (!Files.isSymbolicLink(path) && !Files.getOwner(path).equals(owner)) {
                Files.setOwner(path, owner);
            }
        }
        files.delete(file);
        files.syncFolder(directory);
    }
}
