package io.minikafka.broker.group.store;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.util.Optional;

/**
 * A record of {@code __consumer_offsets} that stores or deletes a committed offset, for readers other than the coordinator.
 *
 * @param commit empty for a tombstone
 */
public record OffsetRecord(String group, TopicPartition partition, Optional<Commit> commit) {
    /** What a client has committed. The leader epoch is -1 if it did not send one. */
    public record Commit(long offset, int leaderEpoch, String metadata, long commitTimeMs) {}

    /**
     * Reads the current record of the cursor. The result is empty for a record of another type, which includes the offsets of open
     * transactions, and for a record that this version cannot read, which {@code GroupLoader} skips too.
     */
    public static Optional<OffsetRecord> at(RecordCursor record) {
        if (!record.hasKey()) {
            return Optional.empty();
        }
        try {
            JsonObject key = Json.readObject("key", record.key());
            if (!key.string("type").equals(GroupRecords.OFFSET)) {
                return Optional.empty();
            }
            return Optional.of(new OffsetRecord(
                    key.string("group"),
                    new TopicPartition(key.string("topic"), key.int32("partition")),
                    Optional.ofNullable(record.value()).map(OffsetRecord::commit)));
        } catch (BrokerException e) {
            return Optional.empty();
        }
    }

    private static Commit commit(byte[] value) {
        JsonObject in = Json.readObject(GroupRecords.OFFSET, value);
        return new Commit(
                in.int64("offset"),
                in.int32("leaderEpoch", -1, Integer.MAX_VALUE, -1),
                in.string("metadata", ""),
                in.int64("commitTimeMs"));
    }
}
