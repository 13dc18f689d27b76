package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The topic id in a partition's folder, in Kafka's {@code partition.metadata}. It shows whether the folder belongs to
 * this topic or to a deleted one of the same name.
 */
public final class PartitionMetadata {
    public static final String FILE = "partition.metadata";

    private static final Logger LOG = LoggerFactory.getLogger(PartitionMetadata.class);
    private static final String VERSION = "version: 0";
    private static final String TOPIC_ID = "topic_id: ";

    private PartitionMetadata() {}

    /** The stored topic id; empty if there is none, as in folders of earlier versions. */
    public static Optional<String> topicId(FileSystem files, FolderListing listing) throws IOException {
        Path file = listing.folder().resolve(FILE);
        if (!listing.has(FILE)) {
            return Optional.empty();
        }
        String content;
        try {
            content = new String(files.read(file), StandardCharsets.UTF_8);
        } catch (FileSystemException cannotBeOpened) {
            throw cannotBeOpened; // it may be intact
        } catch (IOException badSector) {
            LOG.warn("{} cannot be read and is written again: {}", file, badSector.toString());
            return Optional.empty();
        }
        List<String> lines = content.lines().toList();
        boolean isWhole = lines.size() == 2 && content.endsWith("\n"); // a power cut may take the end
        if (!isWhole || !lines.get(0).equals(VERSION) || !lines.get(1).startsWith(TOPIC_ID)) {
            boolean isUnwritten = content.chars().allMatch(character -> character == 0);
            LOG.atLevel(isUnwritten ? Level.INFO : Level.WARN)
                    .log("{} cannot be read and is written again: {}", file, lines);
            return Optional.empty();
        }
        return Optional.of(lines.get(1).substring(TOPIC_ID.length()));
    }

    /** Writes the id. When this returns, the names of all files in the folder survive a power cut, too. */
    public static void store(FileSystem files, Path folder, String topicId) throws IOException {
        files.replace(folder.resolve(FILE), content(topicId));
    }

    /** The same without fsync, for a folder that {@link FolderTopicIds} has. */
    public static void write(FileSystem files, Path folder, String topicId) throws IOException {
        try (FileChannel channel = files.overwrite(folder.resolve(FILE))) {
            FileSystem.writeFully(channel, ByteBuffer.wrap(content(topicId)), 0);
        }
    }

    private static byte[] content(String topicId) {
        return (VERSION + "\n" + TOPIC_ID + topicId + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
