package io.minikafka.broker.log.producer;

import io.minikafka.broker.log.segment.IndexChecksum;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The content of a snapshot file: Apache Kafka's producer snapshot, version 1 (ProducerSnapshot.json). Kafka writes one
 * row per producer, with its last batch. Here each remembered batch has a row, oldest first; Kafka uses the last row of
 * each producer. The timestamp is the time of the append. The open transaction is in all rows of its producer.
 *
 * <p>If the log has aborted transactions, the number of their indexes and an {@link IndexChecksum} for each follow the rows. Kafka
 * ignores these bytes.
 */
public final class ProducerSnapshot {
    private static final short VERSION = 1;
    private static final int CRC_AT = 2;
    private static final int COUNT_AT = 6;
    private static final int ROWS_AT = 10;
    private static final int ROW_BYTES = 46;

    /**
     * A row of the file.
     *
     * @param batch if the producer has no batch in its epoch, one with sequence and offset -1
     * @param openFrom the first offset of the producer's open transaction; -1 if there is none
     */
    public record Row(BatchMetadata batch, int coordinatorEpoch, long openFrom) {
        boolean hasBatch() {
            return batch.lastSequence() >= 0 && batch.lastOffset() >= 0;
        }
    }

    /** What a file has. {@code indexes} is empty if an earlier release has written it. */
    public record Content(List<Row> rows, List<IndexChecksum> indexes) {}

    private ProducerSnapshot() {}

    public static byte[] of(ProducerStates states, List<IndexChecksum> indexes) {
        int rows = states.rowCount();
        ByteBuffer content = ByteBuffer.allocate(ROWS_AT + rows * ROW_BYTES + (int) bytesOfIndexes(indexes.size()));
        content.putShort(VERSION).putInt(0).putInt(rows);
        states.forEach(producer -> {
            if (producer.batchCount() == 0) {
                put(content, producer, noBatch(producer));
            }
            producer.forEach(batch -> put(content, producer, batch));
        });
        if (!indexes.isEmpty()) {
            content.putInt(indexes.size());
            indexes.forEach(index -> index.write(content));
        }
        content.putInt(CRC_AT, crc(content.array()));
        return content.array();
    }

    /** How many bytes follow the rows if the log has so many transaction indexes. */
    public static long bytesOfIndexes(int count) {
        return count <= 0 ? 0 : Integer.BYTES + (long) count * IndexChecksum.BYTES;
    }

    private static void put(ByteBuffer content, ProducerState producer, BatchMetadata batch) {
        content.putLong(batch.producerId())
                .putShort(batch.epoch())
                .putInt(batch.lastSequence())
                .putLong(batch.lastOffset())
                .putInt(batch.offsetDelta())
                .putLong(batch.appendedMs())
                .putInt(producer.coordinatorEpoch())
                .putLong(producer.openFrom());
    }

    private static BatchMetadata noBatch(ProducerState producer) {
        return new BatchMetadata(
                producer.producerId(),
                producer.epoch(),
                RecordBatch.NO_SEQUENCE,
                ProducerState.NO_OFFSET,
                0,
                producer.lastWriteMs(),
                TimestampType.CREATE_TIME);
    }

    /**
     * Reads a snapshot.
     *
     * @param timestampType the log's timestamp type, which is not in the snapshot
     * @throws IOException if the content is invalid; the message says why
     */
    static Content read(byte[] bytes, TimestampType timestampType) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(bytes);
        if (bytes.length < ROWS_AT) {
            throw new IOException(bytes.length + " bytes are none, at least " + ROWS_AT + " expected");
        }
        if (content.getShort(0) != VERSION) {
            throw new IOException("version " + VERSION + " expected, not " + content.getShort(0));
        }
        if (content.getInt(CRC_AT) != crc(bytes)) {
            throw new IOException("its CRC is wrong");
        }
        long count = content.getInt(COUNT_AT);
        long rowsEnd = ROWS_AT + count * ROW_BYTES;
        int indexCount = count >= 0 && rowsEnd + Integer.BYTES <= bytes.length ? content.getInt((int) rowsEnd) : 0;
        if (count < 0 || bytes.length != rowsEnd + bytesOfIndexes(indexCount)) {
            throw new IOException(count + " producers announced in " + bytes.length + " bytes");
        }
        List<Row> rows = new ArrayList<>();
        for (int at = ROWS_AT; at < rowsEnd; at += ROW_BYTES) {
            rows.add(row(content.position(at), timestampType));
        }
        List<IndexChecksum> indexes = new ArrayList<>();
        for (int at = (int) rowsEnd + Integer.BYTES; at < bytes.length; at += IndexChecksum.BYTES) {
            indexes.add(IndexChecksum.read(content.position(at)));
        }
        return new Content(rows, indexes);
    }

    private static Row row(ByteBuffer row, TimestampType timestampType) {
        long producerId = row.getLong();
        short epoch = row.getShort();
        int lastSequence = row.getInt();
        long lastOffset = row.getLong();
        int offsetDelta = row.getInt();
        BatchMetadata batch = new BatchMetadata(
                producerId, epoch, lastSequence, lastOffset, offsetDelta, row.getLong(), timestampType);
        return new Row(batch, row.getInt(), row.getLong());
    }

    private static int crc(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content, COUNT_AT, content.length - COUNT_AT);
        return (int) crc.getValue();
    }
}
