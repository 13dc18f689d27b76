package io.minikafka.broker.log;

import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code leader-epoch-checkpoint} and its checksum. Kafka's format has no place for one, so it is in the name of the empty file
 * {@code epochs-CHECKSUM.tmp}. That takes no disk space and no fsync of its own, and releases that would not keep it up to date delete
 * it because of its suffix.
 *
 * <p>Threads: the one that changes the files of the log.
 */
final class EpochsFile {
    private static final Logger LOG = LoggerFactory.getLogger(EpochsFile.class);
    private static final String PREFIX = "epochs-";
    private static final String SUFFIX = ".tmp";

    private EpochsFile() {}

    static boolean isChecksum(Path file) {
        String name = file.getFileName().toString();
        return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
    }

    /**
     * The rows of the file, which must exist. One without a checksum, as an earlier release leaves it, gets one now.
     *
     * @throws NoSuchFileException if it is well-formed, but only has the checksum of other content
     */
    static List<String> read(FileSystem files, FolderListing listing) throws IOException {
        byte[] content = files.read(listing.folder().resolve(LeaderEpochs.FILE));
        List<String> rows = CheckpointText.lines(content);
        Path checksum = checksumOf(listing.folder(), content);
        if (!listing.paths().contains(checksum)) {
            if (listing.paths().stream().anyMatch(EpochsFile::isChecksum)) {
                throw new NoSuchFileException(checksum.toString(), null, "its checksum is wrong");
            }
            try {
                files.createIfMissing(checksum);
            } catch (IOException e) {
                LOG.debug("{} could not be created, the next start tries again", checksum, e);
            }
        }
        return rows;
    }

    /** Both checksums exist while the file is replaced, so that a crash leaves the right one. A power cut may not. */
    static void write(FileSystem files, Path folder, byte[] content) throws IOException {
        Path checksum = checksumOf(folder, content);
        Collection<Path> before = files.list(folder);
        files.createIfMissing(checksum);
        files.replace(folder.resolve(LeaderEpochs.FILE), content);
        for (Path file : before) {
            if (isChecksum(file) && !file.equals(checksum)) {
                files.delete(file);
            }
        }
    }

    private static Path checksumOf(Path folder, byte[] content) {
        return folder.resolve(PREFIX + CheckpointText.checksum(content) + SUFFIX);
    }
}
