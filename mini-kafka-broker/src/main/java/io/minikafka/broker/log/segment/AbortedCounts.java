package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code aborted-counts}: how many entries the {@link TransactionIndex} of each segment had at the last flush. Nothing
 * else shows that such an index was cut or deleted, and consumers would get aborted records. A log without aborted transactions
 * has no such file.
 *
 * <p>The file is not fsynced. Without it nothing is checked, and a count that is too high only makes a start read the log.
 *
 * <p>Threads: first the one that opens the log. Then the holder of the append lock calls {@link #take}, and the one that flushes
 * calls {@link #write}.
 */
public final class AbortedCounts {
    public static final String FILE = "aborted-counts";

    private static final Logger LOG = LoggerFactory.getLogger(AbortedCounts.class);

    private final TopicPartition partition;
    private final LogFiles folder;
    private final FileSystem files;
    private final Map<Long, Integer> loaded = new HashMap<>(); // by base offset; only while the log is opened
    private volatile List<String> taken = List.of(); // written by take
    private List<String> written = List.of(); // guarded by folder

    public AbortedCounts(TopicPartition partition, Path folder, FileSystem files) {
        this.partition = partition;
        this.folder = new LogFiles(folder);
        this.files = files;
    }

    /** The base offset of the first segment whose index has lost entries; {@code Long.MAX_VALUE} if there is none. */
    public long completeUpTo(List<Segment> segments, FolderListing listing) {
        load(listing);
        Optional<Segment> incomplete = firstWithFewer(segments);
        incomplete.ifPresent(segment -> LOG.warn(
                "{}: {} has {} of {} entries, and is made again from the batches",
                partition,
                segment.transactionIndex().channel().path(),
                segment.transactionIndex().count(),
                loaded.get(segment.baseOffset())));
        return incomplete.map(Segment::baseOffset).orElse(Long.MAX_VALUE);
    }

    /** Deletes the file if indexes are shorter now, because they are made again. */
    public void forgetIfOutdated(List<Segment> segments) throws IOException {
        if (firstWithFewer(segments).isPresent()) {
            files.syncFolder(folder.folder()); // first the snapshots must be gone
            files.delete(path());
        }
        loaded.clear();
    }

    private Optional<Segment> firstWithFewer(List<Segment> segments) {
        for (Segment segment : segments) {
            if (segment.transactionIndex().count() < loaded.getOrDefault(segment.baseOffset(), 0)) {
                return Optional.of(segment);
            }
        }
        return Optional.empty();
    }

    private void load(FolderListing listing) {
        try {
            if (listing.has(FILE)) {
                written = CheckpointText.lines(files.read(path()));
                for (String line : written) {
                    int space = line.indexOf(' ');
                    loaded.put(
                            Long.valueOf(line.substring(0, Math.max(0, space))),
                            Integer.valueOf(line.substring(space + 1)));
                }
            }
        } catch (IOException | NumberFormatException e) {
            LOG.info("{}: {} cannot be read and is written again: {}", partition, FILE, e.toString());
            loaded.clear();
        }
    }

    /** Counts the entries that the current flush syncs. */
    public void take(LogView view) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < view.segmentCount(); i++) {
            int count = view.segment(i).transactionIndex().count();
            if (count > 0) {
                lines.add(view.segment(i).baseOffset() + " " + count);
            }
        }
        taken = lines;
    }

    /** Writes the counts if they have changed. After a failure, the next flush tries again. */
    public void write() {
        try {
            folder.whileOpen(() -> write(taken));
        } catch (IOException e) {
            LOG.debug("{}: {} could not be written", partition, FILE, e);
        }
    }

    private void write(List<String> lines) throws IOException {
        if (lines.equals(written) && (lines.isEmpty() || files.exists(path()))) {
            return;
        }
        try (FileChannel channel = files.open(
                path(), StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            FileSystem.writeFully(channel, ByteBuffer.wrap(CheckpointText.of(lines)), 0);
        }
        written = lines;
    }

    /** The file is not written any more: a new log may soon use the same name. */
    public void close() {
        folder.close();
    }

    private Path path() {
        return folder.folder().resolve(FILE);
    }
}
