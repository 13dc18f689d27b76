package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Receive;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Turns the batches of one partition into deliveries that cover its acquired ranges exactly. On the polling thread. */
final class DeliveryReader<K, V> {
    private final TopicPartition partition;
    private final List<Receive.Range> ranges;
    private final RecordParser<K, V> parser;
    private final boolean checkCrcs;
    private final List<Delivery<K, V>> deliveries = new ArrayList<>();
    private int range; // the first one that is not covered completely
    private long next; // all acquired offsets before it are covered

    DeliveryReader(TopicPartition partition, List<Receive.Range> ranges, RecordParser<K, V> parser, boolean checkCrcs) {
        this.partition = partition;
        this.ranges = ranges;
        this.parser = parser;
        this.checkCrcs = checkCrcs;
    }

    /** The deliveries, ascending. Call it once. */
    List<Delivery<K, V>> read(ByteBuffer bytes) {
        try {
            for (int at = 0; at < bytes.limit() && range < ranges.size(); ) {
                RecordBatch batch = RecordBatch.at(bytes, at);
                read(batch);
                at += batch.sizeInBytes();
            }
            if (range < ranges.size()) {
                throw new BrokerException(ErrorCode.CORRUPT_MESSAGE, "the response has no batch for it");
            }
        } catch (BrokerException e) {
            cover(Long.MAX_VALUE, e);
        }
        return deliveries;
    }

    /** A gap finishes its offsets, so only a batch that was read to its end may cause one. */
    private void read(RecordBatch batch) {
        if (batch.nextOffset() <= ranges.get(range).first) {
            return;
        }
        try {
            if (checkCrcs && !batch.isCrcValid()) {
                throw new BrokerException(ErrorCode.CORRUPT_MESSAGE, "the CRC does not fit the bytes of the " + batch);
            }
            if (!batch.isControl()) {
                readRecords(batch);
            }
            cover(batch.nextOffset(), null);
        } catch (BrokerException e) {
            cover(batch.nextOffset(), e);
        }
    }

    private void readRecords(RecordBatch batch) {
        try (RecordCursor cursor = batch.records()) {
            while (range < ranges.size() && cursor.next()) {
                long offset = cursor.offset();
                cover(offset, null);
                if (range < ranges.size() && offset >= Math.max(next, ranges.get(range).first)) {
                    deliveries.add(parse(cursor, batch));
                    next = offset + 1;
                    range += offset == ranges.get(range).last ? 1 : 0;
                }
            }
        }
    }

    private Delivery<K, V> parse(RecordCursor cursor, RecordBatch batch) {
        try {
            return Delivery.of(parser.parse(partition, cursor, batch.timestampType())
                    .inEpoch(batch.partitionLeaderEpoch())
                    .delivered(ranges.get(range).deliveryCount));
        } catch (RecordDeserializationException e) {
            return Delivery.unreadable(cursor.offset(), cursor.offset(), e);
        }
    }

    /** Covers the acquired offsets before {@code end}: as unreadable because of {@code cause}, or as gaps if it is null. */
    private void cover(long end, BrokerException cause) {
        while (range < ranges.size()) {
            long first = Math.max(next, ranges.get(range).first);
            long last = Math.min(end - 1, ranges.get(range).last);
            if (first > last) {
                return;
            }
            deliveries.add(
                    cause == null
                            ? Delivery.gap(first, last)
                            : Delivery.unreadable(first, last, failure(first, cause)));
            next = last + 1;
            range += last == ranges.get(range).last ? 1 : 0;
        }
    }

    /** A missing compression library must not look like a corrupt record, which the application may reject. */
    private BrokerException failure(long offset, BrokerException cause) {
        return cause.code() == ErrorCode.UNSUPPORTED_COMPRESSION_TYPE
                ? cause
                : new CorruptRecordException(partition, offset, cause.getMessage(), cause);
    }
}
