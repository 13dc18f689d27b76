package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.FlushPolicy;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.sync.JournalConfig;
import io.minikafka.broker.log.sync.WriteLoops;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Two logs that share a journal, on a disk whose power can fail. It remembers what was acknowledged, also across restarts. */
public final class JournaledLogs implements AutoCloseable {
    static final TopicPartition A = new TopicPartition("a", 0);
    static final TopicPartition B = new TopicPartition("b", 0);
    static final LogConfig CONFIG = new LogConfig(1 << 30, Long.MAX_VALUE, 4096, 1 << 20, TimestampType.CREATE_TIME)
            .with(new CompactionConfig(0, 0, 0, Long.MAX_VALUE))
            .with(new FlushConfig(FlushPolicy.COMMIT, FlushConfig.NO_LIMIT, 1));

    final Map<TopicPartition, LogSpec> specs = new TreeMap<>();
    final Map<TopicPartition, NavigableMap<Long, String>> acknowledged = new TreeMap<>();
    PowerLossDisk power;
    FaultyDisk disk;
    ManualFlushThreads threads;
    DataFolder folder;
    LogManager manager;
    final WriteLoops loops = new WriteLoops();
    int filledBytes = 16 << 10;
    int maxFileBytes = JournalConfig.NONE.maxFileBytes();
    Executor storage = Runnable::run;
    BrokerClock clock = BrokerClock.system();
    Predicate<String> omittedSyncs; // null for none
    int leaderEpoch;
    private int written;

    public JournaledLogs(long seed, Path root) {
        use(new PowerLossDisk(seed, root));
        define(A, "first");
        define(B, "first");
    }

    /** Opens the logs. Each gets four records, which are synced only in the journal. */
    public JournaledLogs filled() {
        open();
        for (int i = 0; i < 4; i++) {
            write();
        }
        return this;
    }

    void define(TopicPartition partition, String topicId) {
        specs.put(partition, new LogSpec(topicId, CONFIG, false));
        acknowledged.put(partition, new TreeMap<>());
    }

    /** Creates the partitions of a new topic, as the broker does. */
    void create(List<TopicPartition> partitions) {
        Map<TopicPartition, String> ids = new TreeMap<>();
        partitions.forEach(partition -> ids.put(partition, "new"));
        manager.prepare(ids);
        for (TopicPartition partition : partitions) {
            define(partition, "new");
            manager.createLog(partition, specs.get(partition));
        }
    }

    public Path data() {
        return power.root().resolve("data");
    }

    public List<Path> journalFiles() throws IOException {
        return JournalFile.in(FileSystem.local(), data().resolve(JournalFile.FOLDER)).stream()
                .map(JournalFile::path)
                .toList();
    }

    void open() {
        recover();
        threads.run(); // prepares the journal
    }

    void recover() {
        if (omittedSyncs != null) {
            power.omitSyncs(omittedSyncs);
        }
        threads = new ManualFlushThreads();
        folder = DataFolder.open(data(), 1, disk);
        manager = LogManager.open(
                folder,
                new LogContext(disk, clock, storage, Duration.ofDays(1), threads),
                new JournalConfig(filledBytes, maxFileBytes, threads, loops),
                Optional.empty());
        specs.forEach((partition, spec) -> manager.openLogs(Map.of(partition, spec))); // in a fixed order
    }

    PartitionLog log(TopicPartition partition) {
        return manager.log(partition).orElseThrow();
    }

    /** Appends to each log, and syncs. All records have one key, and they differ in size. */
    void write() {
        specs.keySet().forEach(partition -> append(partition, 200 + 7 * written));
        threads.run();
    }

    void append(TopicPartition partition, int bytes) {
        String record = "k=" + written++ + "v".repeat(bytes);
        long offset = log(partition).append(Keyed.batch(1, record), leaderEpoch).baseOffset();
        Map<Long, String> records = acknowledged.get(partition);
        log(partition).durability().whenStored(offset + 1).thenRun(() -> records.put(offset, record));
    }

    Map<Long, String> read(TopicPartition partition) {
        Map<Long, String> records = new TreeMap<>();
        Keyed.readAll(log(partition)).forEach(read -> records.put(read.offset(), read.record()));
        return records;
    }

    void assertNothingLost() {
        acknowledged.forEach(
                (partition, records) -> assertThat(read(partition).entrySet()).containsAll(records.entrySet()));
    }

    /** Any part of the unsynced writes survives. */
    void cutPower() {
        close();
        reboot(power.cut(nextRoot()));
    }

    public void loseUnsyncedWrites() {
        close();
        reboot(power.cutToSynced(nextRoot()));
    }

    private Path nextRoot() {
        return power.root().resolveSibling(power.root().getFileName() + "+");
    }

    /** Without its lock file, a data folder takes the machine for restarted. */
    private void reboot(PowerLossDisk next) {
        use(next);
        try {
            next.delete(data().resolve(".lock"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void use(PowerLossDisk next) {
        power = next;
        disk = new FaultyDisk(next);
    }

    /** As if the process was killed. */
    @Override
    public void close() {
        if (manager != null) {
            manager.closeAll();
            manager = null;
        }
        if (folder != null) {
            folder.close();
            folder = null;
        }
    }
}
