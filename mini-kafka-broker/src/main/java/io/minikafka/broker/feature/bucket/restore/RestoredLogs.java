package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Download;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.log.FlushThreads;
import io.minikafka.broker.log.LogContext;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.LogSpec;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The logs that a restore fills. They get their batches as those of a follower do, which builds their indexes, leader epochs and producer
 * states.
 *
 * <p>Threads: that of the command. The storage thread syncs.
 */
final class RestoredLogs implements Download.Target, AutoCloseable {
    /** A log rolls only between appends, so larger ones would make segments that exceed {@code segment.bytes}. */
    private static final int APPEND_BYTES = 256 << 10;

    /** After an append of this size, the disk writes the log while the next objects are downloaded. */
    private static final int EARLY_SYNC_BYTES = 1 << 20;

    private final DataFolder folder;
    private final BrokerConfig config;
    private final MetadataImage saved;
    private final Terminal terminal;
    private final ScheduledExecutorService storage =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("mini-kafka-storage", true));
    private final Map<PartitionId, TopicPartition> names = new HashMap<>();
    private final Map<PartitionId, PartitionLog> opened = new HashMap<>();
    private final Map<PartitionId, CompletableFuture<Void>> earlySyncs = new HashMap<>();
    private LogManager logs; // null before fill
    private RestoreProgress progress; // null before fill

    RestoredLogs(DataFolder folder, BrokerConfig config, MetadataImage saved, Terminal terminal) {
        this.folder = folder;
        this.config = config;
        this.saved = saved;
        this.terminal = terminal;
    }

    static long bytesOf(List<TopicImage> topics, Catalog catalog) {
        return topics.stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(id -> new PartitionId(topic.topicId(), id.partition())))
                .mapToLong(id -> catalog.partition(id).bytes())
                .sum();
    }

    /** Returns the last leader epoch of each log, when all records are on the disk. */
    Map<TopicPartition, Integer> fill(Source source, Catalog catalog, List<TopicPartition> partitions)
            throws IOException {
        logs = LogManager.open(
                folder,
                new LogContext(
                        folder.files(),
                        BrokerClock.system(),
                        storage,
                        config.producerIdExpiration(),
                        FlushThreads.of(storage)));
        Map<TopicPartition, String> topicIds = new HashMap<>();
        for (TopicPartition partition : partitions) {
            topicIds.put(partition, saved.existing(partition.topic()).topicId());
            names.put(new PartitionId(topicIds.get(partition), partition.partition()), partition);
        }
        logs.prepare(topicIds);
        progress = new RestoreProgress(
                terminal,
                names.keySet().stream()
                        .mapToLong(id -> catalog.partition(id).bytes())
                        .sum());
        try {
            new Download(source.bucket(), catalog, source.requests(), this).run(names.keySet());
        } finally {
            progress.end();
        }
        earlySyncs.values().forEach(Failures::await);
        if (!logs.checkpoint()) {
            throw new IOException("the restored logs in " + folder.path() + " could not be written to the disk");
        }
        Map<TopicPartition, Integer> lastEpochs = new HashMap<>();
        opened.values()
                .forEach(log -> lastEpochs.put(log.partition(), log.epochs().latest()));
        return lastEpochs;
    }

    @Override
    public void begin(PartitionId id, long offset) {
        TopicPartition partition = names.get(id);
        Map<String, String> defaults =
                new TopicDefaults(config.brokerId(), config.topicDefaults()).with(saved.brokerConfigs());
        LogConfig settings = config.internalConfigs()
                .logConfig(saved.existing(partition.topic()), defaults)
                .with(FlushConfig.OS);
        PartitionLog log = logs.createLog(partition, new LogSpec(id.topicId(), settings, false));
        opened.put(id, offset == 0 ? log : logs.restartAt(partition, offset, RecordBatch.NO_LEADER_EPOCH));
    }

    @Override
    public void append(PartitionId id, ByteBuffer batches) {
        PartitionLog log = opened.get(id);
        int maxBytes = Math.min(APPEND_BYTES, log.config().segmentBytes());
        int from = batches.position();
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (batch.position() > from && batch.position() + batch.sizeInBytes() - from > maxBytes) {
                log.replica().append(batches.slice(from, batch.position() - from));
                from = batch.position();
            }
        }
        log.replica().append(batches.slice(from, batches.limit() - from));
        if (batches.remaining() >= EARLY_SYNC_BYTES) {
            earlySyncs.put(id, log.syncNow()); // it covers the earlier ones
        }
        progress.add(batches.remaining());
    }

    @Override
    public void finish(PartitionId id, long startOffset) {
        opened.get(id).moveStart(startOffset);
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
