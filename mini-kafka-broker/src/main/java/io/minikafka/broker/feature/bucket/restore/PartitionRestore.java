package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.feature.bucket.BucketFile;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.SavedRange;
import io.minikafka.broker.feature.bucket.restore.RestoreOptions.Flag;
import io.minikafka.broker.log.recovery.EmptyLogGuard;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.RecoveryPoints;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.text.StandardStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** Brings back the saved records of a partition whose only replica is empty, or gives them up. */
record PartitionRestore(
        TopicPartition partition, RestoreOptions options, BrokerConfig config, Source source, Terminal terminal) {
    void run() throws IOException {
        if (!Files.exists(config.dataDir().resolve("meta.json"))) {
            throw new IOException(config.dataDir() + " is not the data directory of a broker");
        }
        Optional<String> unfinished = marker().unfinished();
        if (unfinished.isPresent() && !unfinished.get().equals(partition.toString())) {
            throw new IOException("the restore of " + unfinished.get() + " is not finished; repeat that first");
        }
        try (DataFolder folder = DataFolder.open(config.dataDir(), config.brokerId(), FileSystem.local())) {
            boolean isUnchanged = true;
            try {
                requireEmpty(folder, unfinished.isPresent());
                if (options.has(Flag.ACCEPT_LOSS)) {
                    acceptLoss(folder, unfinished.isPresent());
                } else {
                    RestorePlan plan = newestPlan();
                    requireOwnPartition(folder, plan.image());
                    isUnchanged = options.has(Flag.DRY_RUN);
                    restore(folder, plan);
                }
            } finally {
                if (isUnchanged && folder.stoppedCleanly()) {
                    folder.markClean(); // opening the directory has removed the mark
                    folder.listFiles();
                }
            }
        }
    }

    /** Records that clients wrote after the loss are not in the bucket, so the command never deletes them. */
    private void requireEmpty(DataFolder folder, boolean isRepeated) throws IOException {
        if (!isRepeated && !options.has(Flag.ACCEPT_LOSS) && !EmptyLogGuard.isEmptyOnDisk(folder, partition)) {
            throw new IOException(folder.path().resolve(partition.toString()) + " has records, which the restore would"
                    + " replace. Move that directory away first");
        }
    }

    private RestorePlan newestPlan() {
        Bucket bucket = source.bucket();
        bucket.requireKnownFormat();
        return RestorePlan.of(
                source, options.choice().in(bucket, bucket.newestNumber(), terminal.out()::println), options);
    }

    private void requireOwnPartition(DataFolder folder, MetadataImage saved) throws IOException {
        TopicImage topic = saved.topic(partition.topic())
                .filter(found -> partition.partition() < found.partitionCount())
                .orElseThrow(() -> new IOException(source.bucket().url() + " has no partition " + partition));
        if (!folder.isInCluster()) {
            Optional<TopicImage> local = LocalMetadata.read(
                            folder.files(), folder.path().resolve("topics.json"))
                    .topic(partition.topic());
            if (local.filter(own -> own.topicId().equals(topic.topicId())).isEmpty()) {
                throw new IOException(
                        "topic " + topic.name() + " in the bucket is not the one of this broker. To read a"
                                + " deleted topic, use --copy with --at and --topics");
            }
        }
    }

    private void restore(DataFolder folder, RestorePlan plan) throws IOException {
        PartitionId id = plan.partitions().keySet().iterator().next();
        SavedRange range = plan.chain().catalog().range(id);
        String what = partition + " from offset " + range.startOffset() + " up to its end offset " + range.endOffset();
        if (options.has(Flag.DRY_RUN)) {
            terminal.out().println("Would restore " + what + ". Nothing was changed.");
            plan.losses().lines().forEach(terminal.out()::println);
            return;
        }
        beforeFirstWrite(folder);
        // The other brokers of a cluster write further restore points meanwhile, in which this partition stays the
        // same.
        marker().begin(
                        partition.toString(),
                        id + " " + range,
                        () -> folder.delete(folder.path().resolve(partition.toString())));
        try (RestoredLogs logs =
                new RestoredLogs(folder, config, plan, plan.image().brokerConfigs(), terminal)) {
            logs.fill(source);
        }
        // The partition lacks what was written after its last upload, so groups and transactions have to be checked.
        folder.markAsAfterPowerCut();
        marker().remove();
        terminal.out().println("Restored " + what + ". Later records are lost. Start the broker again.");
        plan.losses().lines().forEach(terminal.out()::println);
    }

    private RestoreMarker marker() {
        return new RestoreMarker(config.dataDir());
    }

    private static void beforeFirstWrite(DataFolder folder) {
        if (!folder.isInCluster()) {
            folder.excludeOlderReleases();
        }
    }

    private void acceptLoss(DataFolder folder, boolean isInterrupted) throws IOException {
        if (!folder.files().exists(folder.path().resolve(partition.toString()))
                && !RecoveryPoints.load(folder).containsKey(partition)) {
            throw new IOException(folder.path() + " has no replica of " + partition);
        }
        String loss = "the saved records of " + partition + ". The bucket deletes them when they leave its history";
        if (options.has(Flag.DRY_RUN)) {
            terminal.out().println("Would give up " + loss + ". Nothing was changed.");
            return;
        }
        if (!options.has(Flag.YES)) {
            if (terminal.person().isEmpty()) {
                throw new IOException("--yes gives up " + loss + "; nothing was changed");
            }
            terminal.err().print("This gives up " + loss + ". Continue? [y/N] ");
            terminal.err().flush();
            if (!StandardStreams.readLine(terminal.person().get())
                    .orElse("")
                    .strip()
                    .matches("(?i)y|yes")) {
                throw new IOException("nothing was changed");
            }
        }
        beforeFirstWrite(folder);
        new BucketFile(folder.files(), folder.path()).acceptLoss(partition.toString());
        if (isInterrupted) { // the directory has only what the interrupted restore has downloaded
            folder.delete(folder.path().resolve(partition.toString()));
        }
        marker().remove();
        terminal.out().println("Gave up " + loss + ". Start the broker again.");
    }
}
