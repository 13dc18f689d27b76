package io.minikafka.broker.log.journal;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.PartitionMetadata;
import io.minikafka.broker.storage.RandomIds;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The id that entries of the journal need to apply to the folder of a partition. At first it follows from the topic's id, so a new
 * partition has to store nothing. Later it is the name of an empty file. A new name voids all entries, and needs no working journal.
 */
public record JournalMark(Path folder, long id) {
    private static final String PREFIX = "journal-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9a-f]{16}");

    /**
     * The mark of a folder; empty if its topic is not known.
     *
     * @param notedTopicId for a folder that does not name its topic
     */
    public static Optional<JournalMark> of(FileSystem files, FolderListing listing, Optional<String> notedTopicId)
            throws IOException {
        Optional<JournalMark> stored = stored(listing);
        return stored.isPresent()
                ? stored
                : PartitionMetadata.topicId(files, listing)
                        .or(() -> notedTopicId)
                        .map(id -> initial(listing.folder(), id));
    }

    /** The mark in a file; empty if the folder still has its {@link #initial} one. */
    public static Optional<JournalMark> stored(FolderListing listing) throws IOException {
        return allStored(listing).stream().findFirst();
    }

    /** There are several only after a copy onto another state of the folder. */
    public static List<JournalMark> allStored(FolderListing listing) throws IOException {
        return listing.paths().stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.startsWith(PREFIX) && NAME.matcher(name).matches())
                .map(name -> new JournalMark(
                        listing.folder(), HexFormat.fromHexDigitsToLong(name.substring(PREFIX.length()))))
                .toList();
    }

    /** The id is the FNV-1a hash of the topic's id and the folder's name. */
    public static JournalMark initial(Path folder, String topicId) {
        String text = topicId + folder.getFileName();
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return new JournalMark(folder, hash);
    }

    /** Durably replaces the mark of a folder. After a failure, the folder may have either one. */
    public static JournalMark renew(FileSystem files, Path folder) throws IOException {
        Optional<JournalMark> old = stored(new FolderListing(files, folder));
        JournalMark next = new JournalMark(folder, RandomIds.next().getLeastSignificantBits());
        files.freeRoom(() -> {
            if (old.isPresent()) {
                files.rename(old.get().path(), next.path());
            } else {
                files.open(next.path(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                        .close();
            }
        });
        files.syncFolder(folder);
        return next;
    }

    public Path path() {
        return folder.resolve(PREFIX + HexFormat.of().toHexDigits(id));
    }
}
