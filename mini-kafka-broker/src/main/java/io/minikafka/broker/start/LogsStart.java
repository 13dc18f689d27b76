package io.minikafka.broker.start;

import io.minikafka.broker.handler.LogHandlers;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.LogContext;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.cleaner.LogCleaner;
import io.minikafka.broker.log.cleaner.OtherReplicas;
import io.minikafka.broker.log.recovery.EmptyLogGuard;
import io.minikafka.broker.log.sync.JournalConfig;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.metrics.CleanerMetrics;
import io.minikafka.broker.metrics.DiskMetrics;
import io.minikafka.broker.overload.BudgetWatch.Size;
import io.minikafka.broker.overload.BudgetWatch.Watched;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.broker.topic.HoldFinder;
import io.minikafka.broker.topic.LogDirs;
import io.minikafka.broker.topic.LostRecords;
import io.minikafka.broker.topic.PartitionLosses;
import io.minikafka.broker.topic.RetentionManager;
import io.minikafka.broker.topic.Tier;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Builds what reads and writes the data folder: the logs, their checkpoints, retention and compaction.
 *
 * <p>Threads: the one that starts the broker.
 */
final class LogsStart {
    /** A file that nobody uses is closed after one to two such times. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final StartContext context;
    private final DataFolder folder;
    private final EventExecutor storage;
    private final LogManager logs;
    private final CompletableFuture<EventExecutor> cleaner = new CompletableFuture<>();
    private LocalMetadata local; // null in a cluster

    LogsStart(StartContext context, DataFolder folder) {
        this.context = context;
        this.folder = folder;
        this.storage = context.threads.start("mini-kafka-storage");
        LogContext log = new LogContext(
                        folder.files(),
                        context.clock,
                        storage,
                        context.config.producerIdExpiration(),
                        context.threads.flushThreads("mini-kafka-flush", context.config.flushThreads()))
                .forBroker(
                        context.ageClock,
                        context.threads.diskThreads("mini-kafka-reader"),
                        context.threads.diskThreads("mini-kafka-appender"));
        this.logs = LogManager.open(
                folder,
                log,
                JournalConfig.from(
                        context.config.journalFileBytes(),
                        context.threads.flushThreads("mini-kafka-journal", 1),
                        context.writeLoops),
                context.config.bucket().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new EmptyLogGuard(folder, context.features.bucket::refusalOfEmptyLog)));
        context.teardown.onClose("logs", logs::closeAll);
        context.metrics.with(new DiskMetrics(folder, log.stats()));
        context.features.budgets.add(new Watched(
                "producers",
                "producers",
                log.producerBudget()::used,
                log.producerBudget().limit(),
                Size.OF_HEAP,
                "reuse producers instead of creating one for each task, lower producer.id.expiration.ms"));
    }

    LogManager logs() {
        return logs;
    }

    DataFolder folder() {
        return folder;
    }

    EventExecutor storage() {
        return storage;
    }

    /** Available after {@link #startCleaner}. */
    EventExecutor cleanerThread() {
        return cleaner.join();
    }

    /** Runs {@code task} on the cleaner's thread, as soon as there is one. */
    void onCleaner(Runnable task) {
        cleaner.thenAccept(thread -> thread.execute(task));
    }

    /** Reads the topics of a single broker. */
    MetadataStore loadMetadata(EventExecutor owner) throws IOException {
        Optional<String> cluster = folder.isInCluster() ? Optional.of(folder.clusterId()) : Optional.empty();
        local = new LocalMetadata(
                folder.files(), topicsFile(folder.files(), folder.path(), cluster, logs.onDisk()), owner);
        local.deleteFoldersWith(logs::finishDeletions);
        local.load();
        return local;
    }

    /** The same without changing a file. {@code cluster} is the one to which the folder belongs. */
    static MetadataImage readMetadata(FileSystem files, Path folder, Optional<String> cluster) throws IOException {
        Set<TopicPartition> partitions = new HashSet<>();
        files.list(folder).forEach(file -> PartitionFolders.partition(file).ifPresent(partitions::add));
        return LocalMetadata.read(files, topicsFile(files, folder, cluster, partitions));
    }

    /** Throws if a single broker cannot use the folder. */
    private static Path topicsFile(
            FileSystem files, Path folder, Optional<String> cluster, Set<TopicPartition> partitions) {
        if (cluster.isPresent()) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "data folder " + folder + " belongs to cluster " + cluster.get()
                            + "; start the broker with --cluster");
        }
        Path file = folder.resolve("topics.json");
        if (!files.exists(file) && !partitions.isEmpty()) {
            // Without the list of topics, the broker would delete the records of a topic that is created again.
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    file + " is missing, and there are folders of " + partitions.size() + " partitions, "
                            + Collections.min(partitions) + " first; bring the file back, or move the folders away");
        }
        return file;
    }

    /** All logs are recovered now. A start that fails earlier must not mark the folder as cleanly closed. */
    void recovered() {
        if (local != null) {
            logsWithLosses(true).forEach(this::noteLostState);

            LostRecords.beginEpochs(context.config.brokerId(), local, logs, folder);
        }
        context.teardown.onClose("clean stop", logs::closeCleanly);
        Duration interval = context.config.checkpointInterval();
        context.threads.periodic().schedule("sync of all logs", logs::periodicCheckpoint, storage, interval, interval);
        context.threads
                .periodic()
                .schedule("closing of idle files", folder.files().openFiles()::closeIdle, storage, IDLE, IDLE);
    }

    /** In a cluster the controller learns of such a loss, and elects a replica that has the records. */
    private void noteLostState(PartitionLog log) {
        if (log.partition().topic().equals(TopicNames.SCHEMAS)) {
            folder.markIncomplete();
        } else if (log.partition().topic().equals(TopicNames.TRANSACTION_STATE)) {
            return; // the file has to stay until the coordinator has stored the loss
        }
        forgetLostRecords(log);
    }

    /** No committed offset is past the end of a log that has lost records any more. In a cluster, the controller has to know first. */
    void forgetLostRecords() {
        if (local != null) {
            SideBySide.run("log-flusher", logsWithLosses(false).toList(), LogsStart::forgetLostRecords);
        }
    }

    private Stream<PartitionLog> logsWithLosses(boolean isInternal) {
        return local.image().topics().values().stream()
                .filter(topic -> TopicNames.isInternal(topic.name()) == isInternal)
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> logs.log(partition).stream())
                .filter(log ->
                        log.hasLostRecords() && log.durability().outOfService().isEmpty());
    }

    private static void forgetLostRecords(PartitionLog log) {
        try {
            log.forgetLostRecords();
        } catch (IOException e) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "the file lost-records of " + log.partition() + " cannot be deleted: " + e.getMessage(),
                    e);
        }
    }

    /** Retention, compaction and the deletion of records share one thread, the only one that removes segments. */
    void startCleaner(TopicRegistry registry, OtherReplicas others) {
        EventExecutor owner = context.threads.start("mini-kafka-cleaner");
        cleaner.complete(owner);
        Tier tier = context.features.bucket;
        LogCleaner compaction = new LogCleaner(
                logs,
                partition -> registry.replica(partition)
                        .filter(replica -> !registry.isDeletionPaused(replica))
                        .map(replica -> Math.min(replica.lastStableOffset(), tier.compactionLimit(replica)))
                        .orElse(0L),
                others,
                context.config.cleaner(),
                context.clock,
                owner);
        context.teardown.onClose("compaction", compaction::stop);
        compaction.start();
        context.metrics.with(new CleanerMetrics(compaction));
    }

    /** Retention needs the groups, because they hold records. */
    RetentionManager startRetention(TopicRegistry registry, PartitionLeaders leaders, HoldFinder.Coordinators groups) {
        EventExecutor owner = cleanerThread();
        RetentionManager retention =
                new RetentionManager(registry, new HoldFinder(registry, leaders, groups, owner), owner);
        PeriodicTasks periodic = context.threads.periodic();
        retention.applyRetentionEvery(context.config.retentionCheckInterval(), periodic.on(context.clock));
        PeriodicTasks ofClients = periodic.on(context.clock.clients());
        leaders.metadata().onChange((before, after) -> retention.deleteFinishedJobsIfUsed(after, ofClients));
        retention.deleteFinishedJobsIfUsed(leaders.metadata().image(), ofClients);
        PartitionLosses losses = new PartitionLosses(context.config.brokerId(), registry, owner);
        LogDirs dirs = new LogDirs(
                registry,
                losses,
                folder.files(),
                folder.path(),
                context.config.invocation().directoryWarnings(),
                owner);
        context.dispatcher.with(new LogHandlers(retention, dirs, losses, registry));
        return retention;
    }
}
