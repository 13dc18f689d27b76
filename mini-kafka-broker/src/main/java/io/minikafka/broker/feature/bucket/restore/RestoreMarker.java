package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.feature.bucket.BucketFile;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;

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

    /** If the administrator is root, all files first get the owner of the directory, as whom the broker runs. */
    void remove() throws IOException {
        UserPrincipal owner = Files.getOwner(directory);
        UserPrincipal self = Files.getOwner(Files.exists(file) ? file : directory.resolve(BucketFile.NAME));
        if (self.getName().equals("root") && !self.equals(owner)) {
            giveAway(directory, owner);
        }
        files.delete(file);
        files.syncFolder(directory);
    }

    private void giveAway(Path parent, UserPrincipal owner) throws IOException {
        for (Path path : files.list(parent)) {
            if (!Files.isSymbolicLink(path) && !path.endsWith("lost+found")) {
                Files.setOwner(path, owner);
                if (Files.isDirectory(path)) {
                    giveAway(path, owner);
                }
            }
        }
    }
}
