package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.feature.bucket.core.Download;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LostRange;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.log.LogContext;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.LogSpec;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The logs that a restore fills. It continues those that an interrupted restore has left.
 *
 * <p>Threads: that of the command. The storage thread syncs.
 */
final class RestoredLogs implements Download.Target, AutoCloseable {
    private static final int CHECK_BYTES = 16 << 20;

    private final DataFolder folder;
    private final BrokerConfig config;
    private final RestorePlan plan;
    private final Map<String, String> defaults;
    private final RestoreMarker marker;
    private final Terminal terminal;
    private final ScheduledExecutorService storage =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("mini-kafka-storage", true));
    private final Map<PartitionId, RestoredLog> opened = new HashMap<>();
    private final Set<String> withLosses = new HashSet<>();
    private LogManager logs; // null before fill
    private RestoreProgress progress; // null before fill

    RestoredLogs(DataFolder folder, BrokerConfig config, RestorePlan plan, BrokerConfigs dynamic, Terminal terminal) {
        this.folder = folder;
        this.config = config;
        this.plan = plan;
        this.defaults = new TopicDefaults(config.brokerId(), config.topicDefaults()).with(dynamic);
        this.marker = new RestoreMarker(folder.path());
        this.terminal = terminal;
    }

    /** Returns the last leader epoch of each log, when all records are on the disk. */
    Map<TopicPartition, Integer> fill(Source source) throws IOException {
        logs = LogManager.open(
                folder,
                new LogContext(
                        folder.files(),
                        BrokerClock.system(),
                        storage,
                        config.producerIdExpiration(),
                        FlushThreads.of(storage)));
        withLosses.addAll(marker.withLosses());
        long keptBytes = reopen();
        requireRoom(plan.bytes() - keptBytes);
        Map<TopicPartition, String> topicIds = new HashMap<>();
        Download download = new Download(source.bucket(), plan.chain(), source.requests(), this);
        plan.partitions().forEach((id, partition) -> {
            if (opened.containsKey(id)) {
                download.resume(id, opened.get(id).endOffset());
            } else {
                topicIds.put(partition, id.topicId());
            }
        });
        logs.prepare(topicIds);
        progress = new RestoreProgress(terminal, "Restored", plan.bytes() - keptBytes);
        try {
            download.run(plan.partitions().keySet());
        } catch (BrokerException e) {
            throw e.code() == ErrorCode.KAFKA_STORAGE_ERROR
                    ? new BrokerException(
                            e.code(),
                            e.getMessage() + "; after a repair, the same command continues where it stopped",
                            e)
                    : e;
        } finally {
            progress.end();
        }
        if (!logs.checkpoint()) {
            throw new IOException("the restored logs in " + folder.path() + " could not be written to the disk");
        }
        Map<TopicPartition, Integer> lastEpochs = new HashMap<>();
        opened.forEach((id, log) -> lastEpochs.put(plan.partitions().get(id), log.lastEpoch()));
        return lastEpochs;
    }

    /** Recovers the logs as after a crash, and deletes those that cannot be continued. Returns the size of the others. */
    private long reopen() {
        Set<TopicPartition> onDisk = logs.onDisk();
        long bytes = 0;
        for (Map.Entry<PartitionId, TopicPartition> wanted : plan.partitions().entrySet()) {
            if (onDisk.contains(wanted.getValue())) {
                Optional<PartitionLog> log = recover(wanted.getKey(), wanted.getValue());
                if (log.isPresent()) {
                    opened.put(wanted.getKey(), new RestoredLog(log.get(), plan.losses()));
                    bytes += log.get().sizeInBytes();
                } else {
                    logs.deleteLog(wanted.getValue());
                    awaitStorage();
                }
            }
        }
        if (bytes > 0) {
            terminal.err()
                    .println("Continuing after the " + RestoreProgress.size(bytes) + " of an interrupted restore.");
        }
        return bytes;
    }

    private Optional<PartitionLog> recover(PartitionId id, TopicPartition partition) {
        PartitionLog log;
        try {
            log = logs.openLog(partition, specOf(id));
        } catch (BrokerException e) {
            terminal.err().println(partition + " is restored anew: " + e.getMessage());
            return Optional.empty();
        }
        if (log.sizeInBytes() == 0
                || log.hasLostRecords()
                || log.durability().outOfService().isPresent()
                || withLosses.contains(partition.toString())
                || !isIntact(log, plan.chain().catalog().range(id).startOffset())) {
            return Optional.empty();
        }
        while (!log.knowsAllProducers()) {
            awaitStorage();
        }
        return Optional.of(log);
    }

    /** Recovery notices neither damage in what was synced, nor that somebody has deleted segments to make room. */
    private static boolean isIntact(PartitionLog log, long startOffset) {
        LogCheck check = log.damage().check();
        long offset = log.logStartOffset();
        while (offset < log.logEndOffset()) {
            LogCheck.Step step = check.step(offset, CHECK_BYTES);
            if (step.damage().isPresent()) {
                return false;
            }
            offset = step.nextOffset();
        }
        return log.logStartOffset() <= startOffset;
    }

    /** That thread deletes folders, and reads the producers of a recovered log in steps. */
    private void awaitStorage() {
        Failures.await(CompletableFuture.runAsync(() -> {}, storage));
    }

    private void requireRoom(long bytes) throws IOException {
        long usable = folder.files().diskSpace(folder.path()).usableBytes();
        if (usable < bytes) {
            throw new IOException("the records take " + RestoreProgress.size(bytes) + ", but the disk of "
                    + folder.path() + " has only " + RestoreProgress.size(usable) + " free");
        }
    }

    /** The log counts as replicated, so that recovery ends it before a damage: the bucket has the rest. */
    private LogSpec specOf(PartitionId id) {
        LogConfig settings = config.internalConfigs()
                .logConfig(plan.image().existing(plan.partitions().get(id).topic()), defaults)
                .with(FlushConfig.OS);
        return new LogSpec(id.topicId(), settings, true);
    }

    @Override
    public void begin(PartitionId id, long offset) {
        TopicPartition partition = plan.partitions().get(id);
        PartitionLog log = logs.createLog(partition, specOf(id));
        opened.put(
                id,
                new RestoredLog(
                        offset == 0 ? log : logs.restartAt(partition, offset, RecordBatch.NO_LEADER_EPOCH),
                        plan.losses()));
    }

    @Override
    public void append(PartitionId id, ByteBuffer batches) {
        opened.get(id).append(batches);
        progress.add(batches.remaining());
    }

    @Override
    public void skip(LostRange lost) {
        TopicPartition partition = plan.partitions().get(lost.partition());
        plan.losses().add(partition, lost);
        plan.losses().requireAccepted();
        try {
            if (withLosses.add(partition.toString())) {
                marker.addLoss(partition.toString());
            }
        } catch (IOException e) {
            throw Failures.lasting("write to " + folder.path() + ": " + e);
        }
        opened.get(lost.partition()).skip(lost);
    }

    @Override
    public void finish(PartitionId id, long startOffset) {
        opened.get(id).finish(startOffset);
    }

    @Override
    public void close() throws IOException {
        storage.shutdown();
        try {
            if (!storage.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IOException("the disk of " + folder.path() + " does not respond");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the restore was interrupted");
        } finally {
            if (logs != null) {
                logs.closeAll();
            }
        }
    }
}
