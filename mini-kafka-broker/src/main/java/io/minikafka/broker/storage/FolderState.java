package io.minikafka.broker.storage;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a start has found a data folder: where its last broker left it or as a copy, and after a clean stop or not.
 *
 * @param isCopy whether another program has put files there since a broker last checked them
 * @param mayHaveLeftovers whether it is a copy without an inventory, or only earlier releases have used it
 */
record FolderState(boolean stoppedCleanly, boolean isCopy, boolean mayHaveLeftovers, Generation generation) {
    static final String CLEAN_MARK = "clean-shutdown";

    private static final Logger LOG = LoggerFactory.getLogger(FolderState.class);

    /**
     * Reduces the copy of a stopped broker to the files of its {@link Inventory}.
     *
     * @param isInPlace what {@link FolderOrigin} says, for the files of a release without a {@link Generation}
     * @throws BrokerException KAFKA_STORAGE_ERROR if the folder mixes two generations, and nothing tells their files apart, or if
     *     the copy lacks records
     */
    static FolderState find(Path path, FileSystem files, FolderMeta meta, boolean isNew, boolean isInPlace)
            throws IOException {
        List<Path> marks = Generation.marksIn(files.list(path));
        boolean isClean = files.exists(path.resolve(CLEAN_MARK));
        // On Windows, a copied mark can seem to be in place. The copy of an earlier release brings no mark and no list.
        boolean isMixed = isClean && (marks.size() > 1 || (!isInPlace && files.size(path.resolve(CLEAN_MARK)) == 0));
        boolean isCopy = !isNew && (isMixed || !(marks.isEmpty() ? isInPlace : Generation.areInPlace(marks)));
        boolean isListed = false;
        if (isCopy && isClean) {
            byte[] rows = files.read(path.resolve(CLEAN_MARK)); // empty from an earlier release, or a full disk
            isListed = rows.length > 0 && restoreInventory(path, files, rows, marks.size() == 1 && !meta.hasJournal());
            isClean = rows.length > 0 ? isListed : !meta.hasJournal();
            marks = Generation.marksIn(files.list(path));
        }
        if (isCopy && !isListed && marks.size() > 1) {
            throw mixed(path, marks);
        }
        Generation generation = new Generation(path, files, marks);
        if (isCopy || isNew) {
            generation.set(isNew || isListed);
        } else {
            generation.renew();
        }
        if (isCopy && !isClean) {
            LOG.warn(
                    "{} is a copy of a broker that had not stopped cleanly, so all its logs are checked. If that broker was"
                            + " running, each partition may lack the records and commits from the start of the copy on",
                    path);
        }
        return new FolderState(isClean, isCopy, isCopy ? !isListed : marks.isEmpty() && !isNew, generation);
    }

    /** Returns false if the mark of the clean stop does not describe these files, so that it may be a leftover itself. */
    private static boolean restoreInventory(Path path, FileSystem files, byte[] content, boolean isOfOneState)
            throws IOException {
        List<String> stored;
        try {
            stored = CheckpointText.lines(content);
        } catch (IOException e) {
            LOG.warn("{} is damaged: {}", path.resolve(CLEAN_MARK), e.getMessage());
            return false;
        }
        Inventory present = Inventory.of(path, files);
        Optional<String> segment = present.firstMissing(
                stored.stream().filter(row -> row.contains(".log ")).toList());
        if (segment.isPresent() && isOfOneState) {
            throw incomplete(path, segment.get());
        }
        Optional<String> missing = present.firstMissing(stored);
        if (missing.isPresent()) {
            LOG.warn("{} lists \"{}\", but that file is missing or different", path.resolve(CLEAN_MARK), missing.get());
            return false;
        }
        Leftovers.setAside(files, path, present.beyond(stored), "The broker did not have them when it stopped");
        return true;
    }

    private static BrokerException incomplete(Path path, String row) {
        return new BrokerException(
                ErrorCode.KAFKA_STORAGE_ERROR,
                "data folder " + path
                        + " is an incomplete copy of a stopped broker: it lacks this segment with this size: " + row
                        + ". Copy the source again. If the source is lost, delete the file " + CLEAN_MARK
                        + " to start without the missing records");
    }

    private static BrokerException mixed(Path path, List<Path> marks) {
        return new BrokerException(
                ErrorCode.KAFKA_STORAGE_ERROR,
                "data folder " + path
                        + " mixes two states: it is a copy onto files from before or after a start, a stop or"
                        + " the deletion of a topic, and no complete copy of a stopped broker. Copy the source into an empty"
                        + " directory, or stop its broker cleanly and copy it again. If the source is lost, delete all but one"
                        + " of " + marks.stream().map(Path::getFileName).toList()
                        + "; deleted records may then return");
    }

    void markClean(Path path, FileSystem files) throws IOException {
        generation.renew();
        files.replace(path.resolve(CLEAN_MARK), new byte[0]);
    }

    /** The mark of a clean stop stays empty if the files cannot be listed, or the disk has no room for the list. */
    static void listFiles(Path path, FileSystem files) {
        Path mark = path.resolve(CLEAN_MARK);
        try {
            if (files.exists(mark)) {
                files.replace(mark, CheckpointText.of(Inventory.of(path, files).rows()));
            }
        } catch (IOException e) {
            LOG.info("{} does not list the files, so copy them only into an empty directory: {}", mark, e.toString());
        }
    }
}
