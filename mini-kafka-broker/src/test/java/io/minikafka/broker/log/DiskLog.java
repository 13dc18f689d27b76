package io.minikafka.broker.log;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.broker.log.cleaner.Compaction;
import io.minikafka.broker.log.cleaner.DirtyRange;
import io.minikafka.broker.log.cleaner.OffsetMap;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.FlushPolicy;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A real log on a disk whose power may fail. */
public final class DiskLog implements SimulatedLog {
    private static final List<Integer> SEGMENT_BYTES = List.of(250, 1_000); // a few batches, or more
    private static final List<Integer> KEY_TABLE_BYTES = List.of(48, 100, 1 << 16); // for one key, a few, or all
    private static final FlushConfig COMMIT = new FlushConfig(FlushPolicy.COMMIT, Long.MAX_VALUE, Long.MAX_VALUE);

    private final TopicPartition partition;
    private final Path disks;
    private final LogConfig config;
    private final Duration producerExpiration;
    private final BrokerClock clock;
    private final Random random;
    private final ManualFlushThreads flushThreads = new ManualFlushThreads();
    private PowerLossDisk disk;
    private PartitionLog log;
    private int diskCount;
    private long recoveryPoint;
    private long cleanedUpTo;

    /** @param folder in which it makes folders for its disks */
    public DiskLog(
            TopicPartition partition,
            Path folder,
            boolean syncsCommits,
            long producerExpirationMs,
            BrokerClock clock,
            Random random) {
        this.partition = partition;
        this.disks = folder;
        int segmentBytes = SEGMENT_BYTES.get(random.nextInt(2));
        this.config = new LogConfig(segmentBytes, 3_600_000, 100, 1 << 20, TimestampType.CREATE_TIME)
                .with(new CompactionConfig(0, 0, 0, Long.MAX_VALUE))
                .with(syncsCommits ? COMMIT : FlushConfig.OS);
        this.producerExpiration = Duration.ofMillis(producerExpirationMs);
        this.clock = clock;
        this.random = random;
        this.disk = new PowerLossDisk(random.nextLong(), nextDisk());
        open();
    }

    private Path nextDisk() {
        return disks.resolve(partition + "." + diskCount++);
    }

    private void open() {
        LogContext context = new LogContext(disk, clock, Runnable::run, producerExpiration, flushThreads);
        log = new LogLoader(
                        partition,
                        new FolderListing(context.files(), disk.root().resolve("log")),
                        config,
                        context)
                .open(LastStop.UNCLEAN, TestLog.checkpoints(recoveryPoint, cleanedUpTo, false));
    }

    @Override
    public long append(ByteBuffer batch, List<TransactionGuard> guards) {
        return log.append(batch, 0, guards).lastOffset() + 1;
    }

    @Override
    public long appendMarker(TransactionMarker marker) {
        return log.transactions().append(marker, 0);
    }

    @Override
    public Optional<TransactionGuard> guard(long producerId, short producerEpoch, int transactionVersion) {
        return log.transactions().guard(producerId, producerEpoch, transactionVersion);
    }

    @Override
    public List<OpenTransaction> openTransactions() {
        return log.transactions().open();
    }

    private long highWatermark() {
        return config.flush().policy() == FlushPolicy.COMMIT ? log.durability().durableOffset() : log.logEndOffset();
    }

    @Override
    public Fetched fetch(long offset) {
        try (LogRegion region =
                log.read(offset, 1 + random.nextInt(1_000), highWatermark(), IsolationLevel.READ_COMMITTED)) {
            List<ByteBuffer> batches = new ArrayList<>();
            for (RecordBatch batch : RecordBatches.in(region.isEmpty() ? ByteBuffer.allocate(0) : region.readFully())) {
                batches.add(batch.slice());
            }
            return new Fetched(batches, region.abortedTransactions());
        }
    }

    @Override
    public long lastStableOffset() {
        return log.transactions().lastStableOffset(highWatermark());
    }

    @Override
    public long endOffset() {
        return log.logEndOffset();
    }

    @Override
    public long durableOffset() {
        return log.durability().durableOffset();
    }

    @Override
    public void sync() {
        flushThreads.run();
        if (random.nextBoolean()) {
            checkpoint();
        }
    }

    private void checkpoint() {
        try {
            log.flush();
            recoveryPoint = log.recoveryPoint();
            log.recoveryPointStored(recoveryPoint);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void compact() {
        checkpoint();
        try (Compaction pass = newPass()) {
            while (!pass.isEnded()) {
                pass.step();
            }
            cleanedUpTo = pass.isComplete() ? pass.endOffset() : cleanedUpTo;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sometimes its table of keys is too small for all segments. */
    private Compaction newPass() throws IOException {
        CompactionConfig compaction = config.compaction().orElseThrow();
        long safeOffset = log.transactions().lastStableOffset(log.storedRecoveryPoint());
        DirtyRange range = DirtyRange.of(log.view(), cleanedUpTo, safeOffset, compaction, clock.millis(), clock);
        return new Compaction(
                log, compaction, range, new OffsetMap(KEY_TABLE_BYTES.get(random.nextInt(3))), () -> true, () -> 0);
    }

    @Override
    public void reopen() {
        log.close();
        if (random.nextInt(3) == 0) {
            forgetSnapshots();
        }
        open();
    }

    /** So that everything is read again from the batches. */
    private void forgetSnapshots() {
        recoveryPoint = 0;
        Path folder = disk.root().resolve("log");
        try {
            for (Path file : disk.list(folder)) {
                if (file.toString().endsWith(".snapshot")) {
                    disk.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void reopenAfterPowerCut() {
        PowerLossDisk next = disk.cut(nextDisk());
        log.close();
        flushThreads.run(); // for the closed log
        disk = next;
        open();
    }

    @Override
    public void close() {
        log.close();
    }
}
