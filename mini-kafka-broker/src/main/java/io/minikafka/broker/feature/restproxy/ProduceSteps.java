package io.minikafka.broker.feature.restproxy;

import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.KeyHash;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.rpc.Json;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Writes the records of one request as a producer does: it looks up the topic, chooses the partitions, fills batches and sends
 * them. Each step reads the body again, so that a request that waits for memory holds no records on the heap. Immutable.
 *
 * @param random chooses the partition of the records without a key, which stay together and in order
 */
record ProduceSteps(String topicName, OptionalInt partitionInPath, EmbeddedFormat format, int random) {
    /** The default {@code batch.size} of Kafka's producer. A larger record has a batch of its own. */
    private static final int BATCH_BYTES = 16 << 10;

    /** Records grow when they are translated, and a call has to fit into an envelope if it is forwarded. */
    private static final int CALL_BYTES = 3 << 20;

    private static final int TIMEOUT_MS = 30_000;

    /** The records of one partition that are written together. */
    private static final class Batch {
        final int index;
        final int partition;
        final List<JsonRecord> records = new ArrayList<>();
        long bytes;

        Batch(int index, int partition) {
            this.index = index;
            this.partition = partition;
        }
    }

    Step.Call<?> first() {
        return new Step.Call<>(metadata(false), result -> {
            boolean isMissing = result.firstError().equals(Optional.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
            return isMissing ? new Step.ReadBody(this::create) : write(result);
        });
    }

    private Metadata.Request metadata(boolean autoCreate) {
        return new Metadata.Request(Optional.of(List.of(topicName)), autoCreate);
    }

    private Step.Call<?> create(ByteBuf body) {
        ProduceBody.read(body, format); // an invalid request creates no topic
        return new Step.Call<>(metadata(true), this::write);
    }

    private Step write(Metadata.Result result) {
        Metadata.Topic topic = TopicSteps.topicIn(result);
        partitionInPath.ifPresent(number -> TopicSteps.partitionOf(topic, number));
        return new Step.ReadBody(body -> writeRest(topic, body, List.of()));
    }

    /** @param earlier the outcomes of the batches that were sent already */
    private Step.Call<?> writeRest(Metadata.Topic topic, ByteBuf body, List<Produce.Written> earlier) {
        List<ProduceBody.Entry> entries = ProduceBody.read(body, format);
        int[] batchOfRecord = new int[entries.size()];
        List<Batch> batches = batches(topic, entries, batchOfRecord);
        int batchCount = batches.size();
        List<Produce.Partition> elements = new ArrayList<>();
        long callBytes = 0;
        for (Batch batch : batches.subList(earlier.size(), batchCount)) {
            Produce.Partition element =
                    new Produce.Partition(topic.name, batch.partition, topic.topicId, 0, Optional.of(batch.records));
            int bytes = Json.bytes(element).length + 1;
            if (!elements.isEmpty() && callBytes + bytes > CALL_BYTES) {
                break;
            }
            elements.add(element);
            callBytes += bytes;
        }
        return new Step.Call<>(new Produce.Request(Produce.ACKS_ALL, TIMEOUT_MS, elements), callBytes, result -> {
            List<Produce.Written> outcomes =
                    Stream.concat(earlier.stream(), result.partitions.stream()).toList();
            return outcomes.size() < batchCount
                    ? new Step.ReadBody(again -> writeRest(topic, again, outcomes))
                    : new ProduceResponse(outcomes, batchOfRecord).step();
        });
    }

    /** Fills {@code batchOfRecord} with the index of each record's batch. */
    private List<Batch> batches(Metadata.Topic topic, List<ProduceBody.Entry> entries, int[] batchOfRecord) {
        int withoutKey = partitionInPath.orElseGet(() -> partitionWithoutKey(topic));
        List<Batch> batches = new ArrayList<>();
        Map<Integer, Batch> open = new HashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            JsonRecord record = entries.get(i).record();
            int partition = entries.get(i)
                    .partition()
                    .orElseGet(() -> record.key == null || partitionInPath.isPresent()
                            ? withoutKey
                            : KeyHash.partitionFor(record.key, topic.partitions.size()));
            TopicSteps.partitionOf(topic, partition);
            int bytes = RecordBatchBuilder.sizeUpperBound(record.key, record.value, record.headers);
            Batch batch = open.get(partition);
            if (batch == null || batch.bytes + bytes > BATCH_BYTES) {
                batch = new Batch(batches.size(), partition);
                batches.add(batch);
                open.put(partition, batch);
            }
            batch.records.add(record);
            batch.bytes += bytes;
            batchOfRecord[i] = batch.index;
        }
        return batches;
    }

    private int partitionWithoutKey(Metadata.Topic topic) {
        List<Metadata.Partition> available = topic.partitions.stream()
                .filter(one -> one.leader != Metadata.NO_LEADER && !one.offlineReplicas.contains(one.leader))
                .toList();
        List<Metadata.Partition> choice = available.isEmpty() ? topic.partitions : available;
        return choice.get(Math.floorMod(random, choice.size())).partition;
    }
}
