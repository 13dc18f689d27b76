package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.journal.JournalReader;
import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the entries of the journal into their segments, syncs these, and then deletes the journal. It can be interrupted at any moment.
 * It also writes bytes that a segment seems to have, because after a failed fsync they may be in the page cache only.
 *
 * <p>Threads: the one that starts the broker.
 */
final class JournalReplay {
    private static final Logger LOG = LoggerFactory.getLogger(JournalReplay.class);

    /** Entries are sorted by segment in memory, about 30 bytes for each, so that one fsync covers many. */
    private static final int MAX_PENDING = 200_000;

    private record Target(TopicPartition partition, long baseOffset) {}

    private record Copy(int from, int to, int bytes) {}

    private final DataFolder data;
    private final FileSystem files;
    private final long nowMs;
    private final Map<JournalMark, TopicPartition> marks = new LinkedHashMap<>();
    private final Map<TopicPartition, IOException> failures = new TreeMap<>();
    private long entries;
    private long missingBytes;

    JournalReplay(DataFolder data, long nowMs) {
        this.nowMs = nowMs;
        this.data = data;
        this.files = data.files();
    }

    /**
     * Writes the journal's entries into their logs.
     *
     * @param partitions all that have a folder
     * @return those that could not be written. Their entries and marks stay
     */
    Map<TopicPartition, IOException> run(Set<TopicPartition> partitions) throws IOException {
        for (TopicPartition partition : partitions) {
            attempt(partition, () -> findMarks(partition));
        }
        Path folder = data.path().resolve(JournalFile.FOLDER);
        boolean isAnyKept = false;
        List<FileReplay> replays = new ArrayList<>();
        for (JournalFile file : JournalFile.in(files, folder)) {
            FileReplay replay = new FileReplay(file);
            replay.run();
            replays.add(replay);
        }
        for (FileReplay replay : replays) {
            isAnyKept |= !replay.removeFile();
        }
        for (Map.Entry<JournalMark, TopicPartition> mark : marks.entrySet()) {
            attempt(mark.getValue(), () -> files.delete(mark.getKey().path()));
        }
        // The entries of a file that is kept must be void before the other logs change.
        for (TopicPartition partition : isAnyKept ? partitions : new TreeSet<>(marks.values())) {
            attempt(partition, () -> files.syncFolder(folderOf(partition)));
        }
        files.syncFolder(folder);
        if (failures.isEmpty()) {
            JournalFile.deleteFolderIfEmpty(files, folder);
        }
        if (entries > 0) {
            LOG.info("Replayed {} entries of the journal; the segments lacked {} bytes", entries, missingBytes);
        }
        return failures;
    }

    /** The log in the folder of {@code listing} may have had entries that are not replayed. */
    static void addLoss(FileSystem files, FolderListing listing, long nowMs) throws IOException {
        UnannouncedLosses.in(files, listing, nowMs).add(Loss.Kind.JOURNAL, Loss.UNKNOWN, Loss.UNKNOWN);
    }

    private void findMarks(TopicPartition partition) throws IOException {
        Path folder = folderOf(partition);
        List<JournalMark> found = JournalMark.in(files, folder);
        if (found.isEmpty() && !files.exists(folder)) { // its disk may come back, with a mark
            throw new IOException(folder + " is a link to a directory that is missing");
        }
        found.forEach(mark -> marks.put(mark, partition));
    }

    private Path folderOf(TopicPartition partition) {
        return PartitionFolders.of(data, partition);
    }

    /** After its first failure, a partition is left as it is. */
    private void attempt(TopicPartition partition, FileSystem.Change change) {
        try {
            if (!failures.containsKey(partition)) {
                change.run();
            }
        } catch (IOException e) {
            failures.put(partition, e);
        }
    }

    private final class FileReplay implements JournalReader.Visitor {
        private final JournalFile file;
        private final Map<Target, List<Copy>> pending = new LinkedHashMap<>();
        private final Set<String> named = new HashSet<>(); // the partitions of all entries
        private boolean isDamaged;

        FileReplay(JournalFile file) {
            this.file = file;
        }

        void run() throws IOException {
            JournalReader.read(files, file, this);
            writePending();
            if (isDamaged) { // any log that used the journal may have had an entry there
                for (TopicPartition partition : marks.values()) {
                    attempt(partition, () -> addLoss(files, new FolderListing(files, folderOf(partition)), nowMs));
                }
            }
        }

        @Override
        public void entry(JournalEntry entry, int batchesAt) throws IOException {
            named.add(entry.partition());
            TopicPartition partition = marks.get(JournalMark.of(data.path(), entry));
            if (partition != null) {
                pending.computeIfAbsent(new Target(partition, entry.baseOffset()), absent -> new ArrayList<>())
                        .add(new Copy(batchesAt, entry.position(), entry.bytes()));
                if (++entries % MAX_PENDING == 0) {
                    writePending();
                }
            }
        }

        @Override
        public void damaged(int position, String what) {
            isDamaged = true;
            LOG.error(
                    "{} is damaged at position {}: {}. The {} partitions that used the journal may have lost records,"
                            + " and doctor names those without another replica. Check the disk, and then delete {}",
                    file.path(),
                    position,
                    what,
                    Set.copyOf(marks.values()).size(),
                    file.damagedPath().getFileName());
        }

        @Override
        public void interrupted(int position) {
            LOG.warn("{} ends with an incomplete write at position {}, which is dropped", file.path(), position);
        }

        private void writePending() throws IOException {
            try (FileChannel journal = files.open(file.path(), StandardOpenOption.READ)) {
                pending.forEach((target, copies) -> attempt(target.partition(), () -> write(journal, target, copies)));
            }
            pending.clear();
        }

        private void write(FileChannel journal, Target target, List<Copy> copies) throws IOException {
            Path path = SegmentFiles.path(folderOf(target.partition()), target.baseOffset(), SegmentFiles.LOG);
            try (FileChannel segment = files.open(path, StandardOpenOption.WRITE)) {
                long bytesBefore = segment.size();
                for (Copy copy : copies) {
                    ByteBuffer batches = ByteBuffer.allocate(copy.bytes());
                    FileSystem.readFully(journal, batches, copy.from());
                    FileSystem.writeFully(segment, batches.flip(), copy.to());
                }
                force(segment, path);
                missingBytes += segment.size() - bytesBefore;
            } catch (NoSuchFileException e) {
                files.syncFolder(path.getParent()); // retention has deleted it, and it must not return without its end
            }
        }

        private void force(FileChannel segment, Path path) throws IOException {
            try {
                segment.force(false);
            } catch (IOException e) {
                throw FileSystem.syncFailed(path, e);
            }
        }

        /** Returns false if the next start needs the file. */
        boolean removeFile() throws IOException {
            if (failures.keySet().stream().anyMatch(failed -> isDamaged || named.contains(failed.toString()))) {
                return false;
            }
            if (isDamaged) {
                files.rename(file.path(), file.damagedPath());
            } else {
                files.delete(file.path());
            }
            return true;
        }
    }
}
