package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.OnDemand;
import io.minikafka.broker.feature.bucket.api.BucketHandlers;
import io.minikafka.broker.feature.bucket.api.BucketMetrics;
import io.minikafka.broker.feature.bucket.api.TopicRestoreHandlers;
import io.minikafka.broker.feature.bucket.tier.UnknownLog;
import io.minikafka.broker.feature.bucket.topic.TopicRestores;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.RemoteLog;
import io.minikafka.broker.topic.Tier;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Starts the backup if {@code bucket.url} is set. Otherwise a broker loads no other class for it, and runs no thread.
 *
 * <p>Threads: any, after {@link #start}.
 */
public final class BucketFeature implements Feature, Tier {
    /** Exists in the data directory while a restore is unfinished. */
    public static final String RESTORE_MARKER = "restore-in-progress";

    private boolean hasBucket; // set by checkDirectory, before the broker has further threads
    private BucketFile owner; // set there too; null without a bucket
    private volatile Optional<Supplier<TopicRestores>> restores = Optional.empty(); // set by start
    private volatile Backup backup; // null without a bucket, and before start

    /** Refuses a data directory that a restore has filled only in part. */
    public void requireNoUnfinishedRestore(BrokerConfig config, FileSystem files) {
        if (files.exists(config.dataDir().resolve(RESTORE_MARKER))) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "the restore of " + config.dataDir() + " is not finished; repeat mini-kafka broker restore,"
                            + " or the start with bucket.restore");
        }
    }

    /** Refuses a directory with data while {@code bucket.restore} asks for another backup. */
    public void requireNoSkippedRestore(BrokerConfig config, FileSystem files) {
        if (config.bucket().isPresent() && config.bucket().get().restore().isPresent()) {
            FirstStart.requireNoSkippedRestore(config, files);
        }
    }

    /** Refuses a data directory that does not fit the bucket. It is called before the directory is created or changed. */
    public void checkDirectory(BrokerConfig config, FileSystem files) {
        hasBucket = config.bucket().isPresent();
        if (hasBucket) {
            owner = new BucketFile(
                    files, config.dataDir(), config.bucket().orElseThrow().location());
            if (config.cluster().isEmpty()) {
                checkFounder(config, files);
            }
        }
    }

    /** Refuses to begin without data while the bucket has a backup. It is for a single broker, and for one that founds a cluster. */
    public void checkFounder(BrokerConfig config, FileSystem files) {
        if (hasBucket && !files.exists(config.dataDir().resolve("topics.json"))) {
            FirstStart.requireUnusedBucket(config);
        }
    }

    /** Says why a partition whose log has lost all records stays out of service; empty if an operator has accepted the loss. */
    public Optional<String> refusalOfEmptyLog(TopicPartition partition) {
        return owner.acceptsLoss(partition.toString())
                ? Optional.empty()
                : Optional.of(LedReplica.remedyForEmptyLog(partition));
    }

    @Override
    public void start(FeatureContext broker) {
        if (hasBucket) {

            backup = new Backup(broker, owner);
            backup.tiered().start();
            broker.metrics().with(new BucketMetrics(backup));
            broker.lifecycle().onStop("backup", backup);
            OnDemand<TopicRestores> onDemand = new OnDemand<>(() -> new TopicRestores(broker, backup));
            restores = Optional.of(onDemand);
            broker.lifecycle()
                    .onStop("restores of topics", () -> onDemand.close().ifPresent(built -> built.close()));
            broker.lifecycle().beforeHandOver("last restore point", backup::saveBeforeHandOver);
            broker.lifecycle().beforeServing(backup::start);
        }
        // This comes last, because another broker may send a step at once, and the handlers are built only once.
        broker.dispatcher()
                .withOnDemand(
                        () -> new BucketHandlers(Optional.ofNullable(backup), new BucketPeers(broker), restores),
                        ApiMethod.DESCRIBE_BUCKET,
                        ApiMethod.SAVE_BUCKET,
                        ApiMethod.BUCKET_STEP);
        broker.dispatcher()
                .withOnDemand(
                        () -> new TopicRestoreHandlers(restores),
                        ApiMethod.RESTORE_TOPIC,
                        ApiMethod.DESCRIBE_TOPIC_RESTORE);
    }

    @Override
    public void addRouting(Forwarder forwarder) {
        forwarder.withRouter(
                (method, params, named) -> BucketPeers.route(forwarder.brokers(), method, params, named),
                ApiMethod.DESCRIBE_BUCKET,
                ApiMethod.RESTORE_TOPIC,
                ApiMethod.DESCRIBE_TOPIC_RESTORE,
                ApiMethod.SAVE_BUCKET);
    }

    @Override
    public boolean mayLeadWithEmptyLog(TopicPartition partition) {
        Backup running = backup;
        return running == null ? !hasBucket : running.mayLeadWithEmptyLog(partition);
    }

    @Override
    public long compactionLimit(Partition replica) {
        Backup running = backup;
        if (running == null) {
            return hasBucket ? 0 : Long.MAX_VALUE;
        }
        return running.compactionLimit(replica);
    }

    /** In a cluster, a broker without a bucket can get a tiered topic while it runs. Nothing is saved then, and {@code doctor} says why. */
    @Override
    public RemoteLog remoteLog(Partition replica, long deletedBefore, long localStart) {
        Backup running = backup;
        return running == null
                ? UnknownLog.withoutBucket(replica, deletedBefore, localStart)
                : running.tiered().remoteLog(replica, deletedBefore, localStart);
    }

    @Override
    public long takeRetentionLimit(Partition leader) {
        Backup running = backup;
        return running == null ? 0 : running.takeRetentionLimit(leader);
    }

    @Override
    public CompletableFuture<Void> whenStartSaved(Partition leader, long offset) {
        Backup running = backup;
        return running == null
                ? CompletableFuture.failedFuture(new BrokerException(
                        ErrorCode.KAFKA_STORAGE_ERROR, leader.id() + " is tiered, but its leader has no bucket.url"))
                : running.whenStartSaved(leader, offset);
    }

    @Override
    public boolean mayHaveOldRecords(TopicImage topic) {
        Backup running = backup;
        return hasBucket
                && owner.tieredSince() > 0
                && (running == null || running.tiered().mayHaveOldRecords(topic));
    }
}
