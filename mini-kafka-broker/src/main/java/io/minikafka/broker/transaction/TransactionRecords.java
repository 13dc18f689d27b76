package io.minikafka.broker.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.common.api.Lists;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * How a transactional id is written to {@code __transaction_state}: JSON with the content of Kafka's {@code
 * TransactionLogValue}. {@code docs/internals/file-formats.md} describes it.
 */
final class TransactionRecords {
    private static final String TYPE = "transaction";

    private TransactionRecords() {}

    static StateRecord record(String transactionalId, TransactionMetadata metadata) {
        return new StateRecord(key(transactionalId), Optional.of(value(metadata)));
    }

    static byte[] key(String transactionalId) {
        return Json.bytes(Json.objectOf(out -> {
            out.writeStringField("type", TYPE);
            out.writeStringField("transactionalId", transactionalId);
        }));
    }

    /** Empty for a record of another kind, which a later version may have written. */
    static Optional<String> transactionalId(byte[] key) {
        JsonObject in = Json.readObject("key", key);
        return in.string("type").equals(TYPE) ? Optional.of(in.string("transactionalId")) : Optional.empty();
    }

    static byte[] value(TransactionMetadata metadata) {
        ProducerEpochs epochs = metadata.epochs();
        boolean sameId = epochs.last().producerId() == epochs.current().producerId();
        return Json.bytes(Json.objectOf(out -> {
            out.writeStringField("state", metadata.state().text());
            out.writeNumberField("producerId", epochs.current().producerId());
            out.writeNumberField("producerEpoch", epochs.current().producerEpoch());
            out.writeNumberField("lastProducerEpoch", epochs.last().producerEpoch());
            out.writeNumberField(
                    "previousProducerId", sameId ? -1 : epochs.last().producerId());
            out.writeNumberField("nextProducerId", epochs.next().producerId());
            if (epochs.outdated()) {
                out.writeBooleanField("outdated", true);
            }
            out.writeNumberField("timeoutMs", metadata.times().timeoutMs());
            out.writeNumberField("startMs", metadata.times().startMs());
            out.writeNumberField("updatedMs", metadata.times().updatedMs());
            out.writeNumberField("version", metadata.version().number());
            writePartitions(out, "partitions", metadata.partitions());
            if (!metadata.reserved().partitions().isEmpty()) {
                writePartitions(out, "reserved", metadata.reserved().partitions());
            }
        }));
    }

    private static void writePartitions(JsonGenerator out, String name, Collection<TransactionPartition> partitions)
            throws IOException {
        Map<TopicOfId, List<Integer>> byTopic = new LinkedHashMap<>();
        for (TransactionPartition partition : partitions) {
            byTopic.computeIfAbsent(new TopicOfId(partition.topic(), partition.topicId()), topic -> new ArrayList<>())
                    .add(partition.partition());
        }
        Json.writeObjects(out, name, byTopic.entrySet(), (fields, topic) -> {
            fields.writeStringField("topic", topic.getKey().name());
            fields.writeStringField("topicId", topic.getKey().id());
            Lists.writeInts(fields, "partitions", topic.getValue());
        });
    }

    private record TopicOfId(String name, String id) {}

    /** @throws io.minikafka.common.error.BrokerException if this version cannot read the value */
    static TransactionMetadata metadata(byte[] value) {
        JsonObject in = Json.readObject(TYPE, value);
        return new TransactionMetadata(
                TransactionState.of(in.string("state"))
                        .orElseThrow(() -> in.wrong("state", "a state of a transaction")),
                epochs(in),
                TransactionVersion.of(in.int32("version")),
                sorted(in.list("partitions", TransactionRecords::partitionsOfTopic)),
                new TransactionMetadata.Times(in.int32("timeoutMs"), in.int64("startMs"), in.int64("updatedMs")),
                Reservation.stored(sorted(in.listOrEmpty("reserved", TransactionRecords::partitionsOfTopic))));
    }

    private static SortedSet<TransactionPartition> sorted(List<List<TransactionPartition>> byTopic) {
        NavigableSet<TransactionPartition> partitions = new TreeSet<>();
        byTopic.forEach(partitions::addAll);
        return Collections.unmodifiableNavigableSet(partitions);
    }

    private static ProducerEpochs epochs(JsonObject in) {
        ProducerIdAndEpoch current = new ProducerIdAndEpoch(in.int64("producerId"), epoch(in, "producerEpoch"));
        short lastEpoch = epoch(in, "lastProducerEpoch");
        long previousId = in.int64("previousProducerId");
        long nextId = in.int64("nextProducerId");
        return new ProducerEpochs(
                current,
                lastEpoch < 0
                        ? ProducerIdAndEpoch.NONE
                        : new ProducerIdAndEpoch(previousId < 0 ? current.producerId() : previousId, lastEpoch),
                nextId < 0 ? ProducerIdAndEpoch.NONE : ProducerIdAndEpoch.first(nextId),
                in.bool("outdated", false));
    }

    private static short epoch(JsonObject in, String name) {
        return (short) in.int32(name, -1, Short.MAX_VALUE);
    }

    private static List<TransactionPartition> partitionsOfTopic(JsonObject in) {
        String topic = in.string("topic");
        String topicId = in.string("topicId");
        return in.int32s("partitions").stream()
                .map(partition -> new TransactionPartition(topic, topicId, partition))
                .toList();
    }
}
