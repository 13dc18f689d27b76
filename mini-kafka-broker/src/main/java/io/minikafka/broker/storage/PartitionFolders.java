package io.minikafka.broker.storage;

import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The names of partition folders, also after the partition was deleted. */
public final class PartitionFolders {
    private static final String DELETE_SUFFIX = "-delete";
    private static final String STRAY_SUFFIX = "-stray";
    private static final int MAX_NAME_LENGTH = 255;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final Pattern MARKED_DELETED = Pattern.compile("(.+-[0-9]+|.{240,})\\.[0-9]+" + DELETE_SUFFIX);

    private PartitionFolders() {}

    /** Whether the disk takes names that differ only in case for one, as those of macOS and Windows do by default. */
    public static boolean ignoresCase(DataFolder folder) {
        return folder.files().exists(folder.path().resolve(FolderMeta.FILE.toUpperCase(Locale.ROOT)));
    }

    public static Path of(DataFolder folder, TopicPartition partition) {
        return folder.path().resolve(partition.toString());
    }

    /** The partition to which the folder belongs; empty if it is not a partition's folder. */
    public static Optional<TopicPartition> partition(Path path) {
        String name = path.getFileName().toString();
        int dash = name.lastIndexOf('-');
        String number = name.substring(dash + 1);
        return dash < 1 || !NUMBER.matcher(number).matches()
                ? Optional.empty()
                : Optional.of(new TopicPartition(name.substring(0, dash), Integer.parseInt(number)));
    }

    /** Whether {@link #markDeleted} has made this name. It shortens long ones, so these may lack the partition's number. */
    public static boolean isToBeDeleted(Path path) {
        return MARKED_DELETED.matcher(path.getFileName().toString()).matches();
    }

    /** Marks the folder as deleted by renaming it, and returns its new path. */
    public static Path markDeleted(DataFolder folder, TopicPartition partition) throws IOException {
        return mark(folder, partition, DELETE_SUFFIX);
    }

    /** Gives the folder a name that no broker opens or deletes, and returns its new path. */
    public static Path markStray(DataFolder folder, TopicPartition partition) throws IOException {
        return mark(folder, partition, STRAY_SUFFIX);
    }

    private static Path mark(DataFolder folder, TopicPartition partition, String mark) throws IOException {
        folder.beginGeneration();
        Path from = of(folder, partition);
        Path to;
        int attempt = 0;
        do {
            String suffix = "." + attempt++ + mark;
            String name = partition.toString();
            to = folder.path()
                    .resolve(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - suffix.length())) + suffix);
        } while (folder.files().exists(to));
        try {
            folder.files().rename(from, to);
        } catch (AccessDeniedException e) {
            moveFiles(folder.files(), from, to);
        }
        return to;
    }

    /**
     * Windows renames no folder in which a file is open, but it renames open files. The newest segment goes first and the topic id
     * last, so that a crash leaves the beginning of the log, and says whose it is.
     */
    private static void moveFiles(FileSystem files, Path from, Path to) throws IOException {
        List<Path> content = new ArrayList<>(files.list(from));
        content.sort(Comparator.comparing((Path file) -> file.endsWith(PartitionMetadata.FILE))
                .thenComparing(Comparator.reverseOrder()));
        files.createFolders(to);
        for (Path file : content) {
            try {
                files.rename(file, to.resolve(file.getFileName()));
            } catch (NoSuchFileException e) {
                // The storage thread has just removed a deleted segment.
            }
        }
        files.delete(from);
    }
}
