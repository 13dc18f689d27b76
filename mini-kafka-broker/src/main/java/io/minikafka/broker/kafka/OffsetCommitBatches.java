package io.minikafka.broker.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.broker.group.store.OffsetRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Translates stored batches of {@code __consumer_offsets} into Kafka's binary format. A committed offset keeps the offset and the
 * timestamp of its record. Other records are left out, as compaction would leave them out. A batch never grows by its translation.
 */
final class OffsetCommitBatches {
    private static final short KEY_VERSION = 1;
    private static final short VALUE_VERSION = 3;

    private OffsetCommitBatches() {}

    /**
     * Translates the records from {@code fetchOffset} on. Earlier ones are left out, because Sarama skips an offset when a batch has
     * only records that it has read already. The result ends before a damaged batch, or inside a batch that exceeds {@code maxBatchBytes}.
     *
     * @throws BrokerException CORRUPT_MESSAGE if the first batch is damaged
     */
    static ByteBuffer translate(ByteBuffer stored, long fetchOffset, int maxBatchBytes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            for (RecordBatch batch : RecordBatches.in(stored)) {
                ByteBuffer translated = translate(batch, fetchOffset, maxBatchBytes);
                out.write(translated.array(), translated.arrayOffset(), translated.limit());
                if (RecordBatch.at(translated, 0).lastOffset() < batch.lastOffset()) {
                    break;
                }
            }
        } catch (BrokerException e) {
            if (out.size() == 0) { // otherwise the next fetch begins with the damaged batch
                throw e;
            }
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    private static ByteBuffer translate(RecordBatch batch, long fetchOffset, int maxBytes) {
        if (!batch.isCrcValid()) { // the translation gets a new checksum, so the client could not notice the damage
            throw new BrokerException(ErrorCode.CORRUPT_MESSAGE, "the " + batch + " has a wrong checksum");
        }
        RecordBatchBuilder builder =
                new RecordBatchBuilder(new byte[Math.min(batch.sizeInBytes(), maxBytes)], maxBytes, Compression.NONE);
        long nextOffset = batch.baseOffset();
        try (RecordCursor records = batch.records()) {
            while (records.next()) {
                Optional<OffsetRecord> found =
                        records.offset() < fetchOffset ? Optional.empty() : OffsetRecord.at(records);
                if (found.isEmpty()) {
                    continue;
                }
                byte[] key = key(found.get());
                byte[] value =
                        found.get().commit().map(OffsetCommitBatches::value).orElse(null);
                builder.skipOffsets((int) (records.offset() - nextOffset));
                if (!builder.hasRoomFor(key, value, List.of(), records.timestamp())) {
                    return build(builder, batch.baseOffset(), batch);
                }
                builder.append(records.timestamp(), key, value, List.of());
                nextOffset = records.offset() + 1;
            }
        }
        if (builder.recordCount() == 0) {
            // The empty batch has only the last offset, because Sarama before August 2025 continues after the first
            // one.
            builder.skipOffsets(1);
            return build(builder, batch.lastOffset(), batch);
        }
        builder.skipOffsets((int) (batch.nextOffset() - nextOffset));
        return build(builder, batch.baseOffset(), batch);
    }

    private static ByteBuffer build(RecordBatchBuilder builder, long baseOffset, RecordBatch stored) {
        return builder.build(baseOffset, stored.partitionLeaderEpoch(), TimestampType.CREATE_TIME);
    }

    private static byte[] key(OffsetRecord record) {
        byte[] group = string(record.group());
        byte[] topic = string(record.partition().topic());
        return ByteBuffer.allocate(Short.BYTES + group.length + topic.length + Integer.BYTES)
                .putShort(KEY_VERSION)
                .put(group)
                .put(topic)
                .putInt(record.partition().partition())
                .array();
    }

    private static byte[] value(OffsetRecord.Commit commit) {
        byte[] metadata = string(commit.metadata());
        return ByteBuffer.allocate(Short.BYTES + Long.BYTES + Integer.BYTES + metadata.length + Long.BYTES)
                .putShort(VALUE_VERSION)
                .putLong(commit.offset())
                .putInt(commit.leaderEpoch())
                .put(metadata)
                .putLong(commit.commitTimeMs())
                .array();
    }

    /** The text with its length. Metadata that is too long for Kafka's format becomes empty, so that its offset is still seen. */
    private static byte[] string(String text) {
        byte[] utf8 = text.getBytes(UTF_8);
        int length = utf8.length > Short.MAX_VALUE ? 0 : utf8.length;
        return ByteBuffer.allocate(Short.BYTES + length)
                .putShort((short) length)
                .put(utf8, 0, length)
                .array();
    }
}
