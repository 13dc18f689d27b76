package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderOwner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file that keeps brokers off a data directory until its restore is finished. Its first line says what is being restored. The second
 * identifies the state from which the logs are filled, and each further one names a log in which lost offsets were skipped.
 */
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
        return lines().stream().findFirst();
    }

    /** Returns the state of which the logs have the beginning. */
    Optional<String> state() throws IOException {
        return lines().stream().skip(1).findFirst();
    }

    /** Keeps the logs that an interrupted restore has filled from the same state. Otherwise {@code clear} has to delete them. */
    void begin(String what, String state, FileSystem.Change clear) throws IOException {
        if (!state().equals(Optional.of(state))) {
            write(List.of(what));
            clear.run();
            files.syncFolder(directory);
            write(List.of(what, state));
        }
    }

    /** A repeated restore fills these logs anew, so that it finds objects which were put back, and reports the others again. */
    Set<String> withLosses() throws IOException {
        return lines().stream().skip(2).collect(Collectors.toCollection(HashSet::new));
    }

    void addLoss(String partition) throws IOException {
        write(Stream.concat(lines().stream(), Stream.of(partition)).toList());
    }

    private List<String> lines() throws IOException {
        return files.exists(file)
                ? List.of(new String(files.read(file), StandardCharsets.UTF_8)
                        .strip()
                        .split("\n"))
                : List.of();
    }

    private void write(List<String> lines) throws IOException {
        files.replace(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** If the administrator is root, all files first get the owner of the directory, as whom the broker runs. */
    void remove() throws IOException {
        FolderOwner.takeOver(directory, Integer.MAX_VALUE);
        files.delete(file);
        files.syncFolder(directory);
    }
}
