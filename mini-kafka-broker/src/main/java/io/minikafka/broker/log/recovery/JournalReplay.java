package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.journal.JournalReader;
import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.FolderTopicIds;
import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.broker.storage.PartitionMetadata;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the entries of the journal into their segments, syncs these, and then deletes the journal. It can be interrupted at any moment.
 *
 * <p>Threads: the one that starts the broker. Others write the logs side by side while it waits.
 */
final class JournalReplay {
    private static final Logger LOG = LoggerFactory.getLogger(JournalReplay.class);

    /** Entries are sorted by segment in memory, about 40 bytes for each, so that one fsync covers many. */
    private static final int MAX_PENDING = 400_000;

    /**
     * What became of the logs.
     *
     * @param failures those that could not be written. Their entries stay
     * @param synced those whose batches and names are all on the disk now
     * @param syncedOffsets see {@link ReplayedLog#syncedOffset}; empty if the journal was damaged
     */
    record Result(
            Map<TopicPartition, IOException> failures,
            Set<TopicPartition> synced,
            Map<TopicPartition, Long> syncedOffsets) {}

    private interface Step {
        void run(TopicPartition partition) throws IOException;
    }

    private final DataFolder data;
    private final FileSystem files;
    private final Path folder;
    private final long nowMs;
    private final Map<String, TopicPartition> partitions = new TreeMap<>(); // by the name of the folder
    private final Map<TopicPartition, String> notedTopicIds;
    private final Map<TopicPartition, List<JournalMark>> marks = new HashMap<>();
    private final Map<TopicPartition, ReplayedLog> logs = new TreeMap<>();
    private final Map<JournalFile, FileChannel> channels = new HashMap<>();
    private final Map<TopicPartition, IOException> failures = new ConcurrentHashMap<>();
    private final Set<TopicPartition> synced = ConcurrentHashMap.newKeySet();
    private long entries;
    private boolean isAnyDamaged;

    /** @param onDisk all partitions that have a folder */
    JournalReplay(DataFolder data, Set<TopicPartition> onDisk, long nowMs) {
        this.nowMs = nowMs;
        this.data = data;
        this.files = data.files();
        this.folder = data.path().resolve(JournalFile.FOLDER);
        this.notedTopicIds = FolderTopicIds.load(data);
        onDisk.forEach(partition -> partitions.put(partition.toString(), partition));
    }

    Result run() throws IOException {
        if (data.isCopy()) { // not every copy has the empty folders
            files.createFolders(folder);
            files.syncFolder(data.path());
        }
        boolean isMissing = !files.exists(folder);
        if (isMissing) {
            LOG.error("{} is missing, so each partition may have lost its newest records", folder);
        }
        List<FileReplay> replays = copyEntries();
        boolean isWhole = !isMissing && !isAnyDamaged;
        forEach(logs.keySet(), partition -> {
            files.syncFolder(
                    folderOf(partition)); // for new segments, and so that no deleted one returns without its end
            if (isWhole && !data.isCopy() && logs.get(partition).endsWithEntry()) {
                synced.add(partition);
            }
        });
        if (!isWhole) { // any log may have had an entry there
            forEach(partitions.values(), this::addLoss);
        }
        if (!failures.isEmpty()) { // files are kept, and their entries must be void before the other logs change
            forEach(logs.keySet(), partition -> JournalMark.renew(files, folderOf(partition)));
        }
        for (FileReplay replay : replays) {
            replay.removeFile();
        }
        if (isMissing) { // the loss is reported once
            files.createFolders(folder);
        }
        files.syncFolder(isMissing ? data.path() : folder);
        if (entries > 0) {
            LOG.info(
                    "Replayed {} entries of the journal; the segments lacked {} bytes",
                    entries,
                    logs.values().stream().mapToLong(ReplayedLog::missingBytes).sum());
        }
        Map<TopicPartition, Long> syncedOffsets = new HashMap<>();
        if (isWhole) {
            logs.forEach((partition, log) -> syncedOffsets.put(partition, log.syncedOffset()));
        }
        return new Result(failures, synced, syncedOffsets);
    }

    private List<FileReplay> copyEntries() throws IOException {
        List<FileReplay> replays = new ArrayList<>();
        try {
            for (JournalFile file : JournalFile.in(files, folder)) {
                if (replays.isEmpty()) {
                    LOG.info("Replaying the journal in {}", folder);
                }
                channels.put(file, files.open(file.path(), StandardOpenOption.READ));
                FileReplay replay = new FileReplay(file);
                JournalReader.read(files, file, replay);
                replays.add(replay);
            }
            writePending();
            return replays;
        } finally {
            for (FileChannel channel : channels.values()) {
                channel.close();
            }
        }
    }

    private void writePending() {
        forEach(logs.keySet(), partition -> logs.get(partition).write(channels, isAnyDamaged));
    }

    private void addLoss(TopicPartition partition) throws IOException {
        UnannouncedLosses.in(files, new FolderListing(files, folderOf(partition)), nowMs)
                .add(Loss.Kind.JOURNAL, Loss.UNKNOWN, Loss.UNKNOWN);
    }

    private void findMark(TopicPartition partition) throws IOException {
        FolderListing listing = new FolderListing(files, folderOf(partition));
        if (listing.paths().isEmpty() && !files.exists(listing.folder())) { // its disk may come back
            throw new IOException(listing.folder() + " is a link to a directory that is missing");
        }
        Optional<JournalMark> mark = JournalMark.of(files, listing, Optional.ofNullable(notedTopicIds.get(partition)));
        if (mark.isEmpty() && listing.has(PartitionMetadata.FILE)) {
            addLoss(partition); // nothing tells whether the entries are those of an earlier topic with this name
        }
        List<JournalMark> stored = JournalMark.allStored(listing);
        marks.put(partition, stored.isEmpty() ? mark.stream().toList() : stored);
    }

    private Path folderOf(TopicPartition partition) {
        return PartitionFolders.of(data, partition);
    }

    private void forEach(Collection<TopicPartition> some, Step step) {
        SideBySide.map("journal-replay", SideBySide.FOR_FSYNCS, some, partition -> attempt(partition, step));
    }

    /** After its first failure, a partition is left as it is. Returns whether it has had none. */
    private boolean attempt(TopicPartition partition, Step step) {
        try {
            if (!failures.containsKey(partition)) {
                step.run(partition);
            }
        } catch (IOException e) {
            failures.put(partition, e);
        }
        return !failures.containsKey(partition);
    }

    private final class FileReplay implements JournalReader.Visitor {
        private final JournalFile file;
        private final Set<TopicPartition> named = new HashSet<>(); // the partitions of all entries
        private boolean isDamaged;

        FileReplay(JournalFile file) {
            this.file = file;
        }

        @Override
        public void entry(JournalEntry entry, int batchesAt) {
            TopicPartition partition = partitions.get(entry.partition());
            if (partition == null) {
                return;
            }
            named.add(partition);
            if ((marks.containsKey(partition) || attempt(partition, JournalReplay.this::findMark))
                    && marks.get(partition).stream().anyMatch(mark -> mark.id() == entry.markId())) {
                logs.computeIfAbsent(partition, absent -> new ReplayedLog(files, folderOf(partition), data.isCopy()))
                        .add(file, entry, batchesAt);
                if (++entries % MAX_PENDING == 0) {
                    writePending();
                }
            }
        }

        @Override
        public void damaged(int position, String what) {
            isDamaged = true;
            isAnyDamaged = true;
            LOG.error(
                    "{} is damaged at position {}: {}. Each partition may have lost records, and doctor names those without"
                            + " another replica. Check the disk, and then delete {}",
                    file.path(),
                    position,
                    what,
                    file.damagedPath().getFileName());
        }

        @Override
        public void interrupted(int position) {
            LOG.warn("{} ends with an incomplete write at position {}, which is dropped", file.path(), position);
        }

        /** Does nothing if the next start needs the file. */
        void removeFile() throws IOException {
            if (failures.keySet().stream().anyMatch(failed -> isDamaged || named.contains(failed))) {
                return;
            }
            if (isDamaged) {
                files.rename(file.path(), file.damagedPath());
            } else {
                files.delete(file.path());
            }
        }
    }
}
