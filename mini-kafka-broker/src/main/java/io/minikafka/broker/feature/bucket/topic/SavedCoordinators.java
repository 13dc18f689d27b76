package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Download;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.group.store.OffsetsOfTopic;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.transaction.DecidedCommits;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * What the coordinators knew about a topic at a restore point.
 *
 * @param committedEpochs by producer id, of the open transactions that were committed, and lacked only their markers
 */
record SavedCoordinators(List<OffsetsOfTopic.OfGroup> groups, Map<Long, Integer> committedEpochs) {
    static final SavedCoordinators NONE = new SavedCoordinators(List.of(), Map.of());

    /** Reads the saved internal topics without storing them. */
    static SavedCoordinators read(SavedTopic saved, Bucket bucket, Executor downloads) {
        OffsetsOfTopic offsets =
                new OffsetsOfTopic(saved.topic().name(), saved.topic().topicId());
        DecidedCommits commits = new DecidedCommits();
        Map<PartitionId, BiConsumer<byte[], byte[]>> readers = new HashMap<>();
        saved.partitionsOf(TopicNames.CONSUMER_OFFSETS).forEach(id -> readers.put(id, offsets::replay));
        saved.partitionsOf(TopicNames.TRANSACTION_STATE).forEach(id -> readers.put(id, commits::replay));
        new Download(bucket, saved.chain(), downloads, new Replay(readers)).run(readers.keySet());
        // If the logs are of different moments, an open transaction may be another one of the same producer, which was
        // aborted.
        Map<Long, Integer> committed =
                saved.chain().isWhole() && saved.unsavedPartitions().isEmpty() ? commits.epochs() : Map.of();
        boolean hasForeignProducers = saved.topic().mirror().isPresent();
        return new SavedCoordinators(offsets.groups(committed), hasForeignProducers ? Map.of() : committed);
    }

    private record Replay(Map<PartitionId, BiConsumer<byte[], byte[]>> readers) implements Download.Target {
        @Override
        public void begin(PartitionId partition, long offset) {}

        @Override
        public void append(PartitionId partition, ByteBuffer batches) {
            for (RecordBatch batch : RecordBatches.in(batches)) {
                try (RecordCursor records = batch.records()) {
                    while (records.next()) {
                        readers.get(partition).accept(records.key(), records.value());
                    }
                }
            }
        }

        @Override
        public void finish(PartitionId partition, long startOffset) {}
    }
}
