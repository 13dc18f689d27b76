package io.minikafka.broker.log;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.cleaner.Compaction;
import io.minikafka.broker.log.cleaner.DirtyRange;
import io.minikafka.broker.log.cleaner.OffsetMap;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.recovery.LogCheckpoints;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.log.sync.SharedSyncs;
import io.minikafka.broker.storage.DiskThreads;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.AbortedFilter;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** A log in a folder, on a faulty disk. Its clock stands still, and slow work is done at once. */
public final class TestLog implements AutoCloseable {
    public static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    public static final LogConfig SMALL = new LogConfig(8192, 60_000, 512, 1 << 20, TimestampType.CREATE_TIME);

    public final FaultyDisk disk = new FaultyDisk();
    public FileSystem files = disk;
    public final Path folder;
    final LogConfig config;
    final ManualFlushThreads flushThreads = new ManualFlushThreads();
    public Executor storage = Runnable::run;
    public final TestClock clock = TestClock.standing();
    InstantSource ageClock = clock;
    Duration producerIdExpiration = Duration.ofDays(1);
    public long cleanedUpTo;
    boolean replicated;
    private long gapsUpTo; // as a broker keeps it on the disk
    public PartitionLog log;

    public TestLog(Path data, LogConfig config) {
        this.folder = data.resolve(PARTITION.toString());
        this.config = config;
    }

    public static TestLog opened(Path data, LogConfig config) {
        TestLog test = new TestLog(data, config);
        test.open(LastStop.UNCLEAN, 0);
        return test;
    }

    public PartitionLog open(LastStop lastStop, long recoveryPoint) {
        LogContext context = new LogContext(
                        files, clock, task -> storage.execute(task), producerIdExpiration, flushThreads)
                .forBroker(ageClock, new DiskThreads(Runnable::run), new DiskThreads(Runnable::run))
                .with(() -> {}, (partition, offset) -> gapsUpTo = offset, SharedSyncs.none());
        log = new LogLoader(PARTITION, new FolderListing(context.files(), folder), config, context)
                .open(lastStop, checkpoints(recoveryPoint, Math.max(cleanedUpTo, gapsUpTo), replicated));
        return log;
    }

    static LogCheckpoints checkpoints(long recoveryPoint, long cleanedUpTo, boolean replicated) {
        return new LogCheckpoints(
                new FlushProgress(recoveryPoint, recoveryPoint), cleanedUpTo, replicated, Optional.empty());
    }

    /** As after {@code kill -9}: what the log had only in its memory is gone. */
    public PartitionLog reopenAfterCrash() {
        long recoveryPoint = log.recoveryPoint();
        log.recoveryPointStored(recoveryPoint);
        log.close();
        return open(LastStop.UNCLEAN, recoveryPoint);
    }

    public PartitionLog reopenAfterCleanStop() throws IOException {
        log.flush();
        long recoveryPoint = log.recoveryPoint();
        log.recoveryPointStored(recoveryPoint);
        log.close();
        return open(LastStop.CLEAN, recoveryPoint);
    }

    /** Removes the batches with this offset or a later one. */
    PartitionLog cutTo(long offset) throws IOException {
        long recoveryPoint = log.recoveryPoint();
        long endOffset = new LogCut(log).cutTo(offset);
        return open(LastStop.UNCLEAN, Math.min(recoveryPoint, endOffset));
    }

    /** Removes all batches. */
    PartitionLog restartAt(long offset) throws IOException {
        return restartAt(offset, -1);
    }

    PartitionLog restartAt(long offset, int epochBefore) throws IOException {
        new LogCut(log).restartAt(offset, epochBefore);
        return open(LastStop.UNCLEAN, 0);
    }

    /** Writes a batch for which the coordinator has just been asked. */
    public AppendResult appendTransactional(ByteBuffer batch, int transactionVersion) {
        RecordBatch header = RecordBatch.at(batch, 0);
        List<TransactionGuard> guards =
                log.transactions().guard(header.producerId(), header.producerEpoch(), transactionVersion).stream()
                        .toList();
        return log.append(batch, 0, guards);
    }

    /** Writes the marker of a producer with transaction version 2, whose batches have the epoch before this one. */
    public long end(long producerId, int nextEpoch, boolean committed) {
        return log.transactions().append(new TransactionMarker(producerId, (short) nextEpoch, committed, 0, 2), 0);
    }

    /** The batches that a {@code read_committed} consumer does not skip, read a few bytes at once. */
    public List<RecordBatch> committedFrom(long offset) {
        return readCommitted(log, offset, 200);
    }

    static List<RecordBatch> readCommitted(PartitionLog log, long offset, int maxBytes) {
        List<RecordBatch> committed = new ArrayList<>();
        for (long next = offset; ; ) {
            try (LogRegion region = log.read(next, maxBytes, log.logEndOffset(), IsolationLevel.READ_COMMITTED)) {
                if (region.isEmpty()) {
                    return committed;
                }
                AbortedFilter filter = new AbortedFilter(region.abortedTransactions());
                for (RecordBatch batch : RecordBatches.in(region.readFully())) {
                    if (!filter.isAborted(batch) && !batch.isControl()) {
                        committed.add(batch);
                    }
                    next = batch.nextOffset();
                }
            }
        }
    }

    /** Ends the last segment, by letting it get too old. */
    public void roll() {
        clock.advanceMs(config.rollMs() + 1);
        log.applyRetention(log.logEndOffset());
    }

    /** What compaction would see, once the checkpoint that follows a flush is written. */
    public DirtyRange dirtyRange() throws IOException {
        log.flush();
        log.recoveryPointStored(log.recoveryPoint());
        CompactionConfig compaction = config.compaction().orElseThrow();
        long safeOffset = log.transactions().lastStableOffset(log.storedRecoveryPoint());
        return DirtyRange.of(log.view(), cleanedUpTo, safeOffset, compaction, clock.millis(), clock);
    }

    /** One pass, whether it is due or not. */
    public Compaction compact(int mapBytes) throws IOException {
        DirtyRange range = dirtyRange();
        CompactionConfig compaction = config.compaction().orElseThrow();
        try (Compaction pass = new Compaction(log, compaction, range, new OffsetMap(mapBytes), () -> true, () -> 0)) {
            while (!pass.isEnded()) {
                pass.step();
            }
            cleanedUpTo = pass.isComplete() ? pass.endOffset() : cleanedUpTo;
            return pass;
        }
    }

    /** A pass for which the map is large enough. */
    public void compact() throws IOException {
        compact(1 << 20);
    }

    public List<Path> files(String suffix) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.filter(path -> path.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    public Path lastFile(String suffix) throws IOException {
        List<Path> files = files(suffix);
        return files.get(files.size() - 1);
    }

    @Override
    public void close() {
        log.close();
    }
}
