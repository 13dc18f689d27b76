package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A real record batch, and what it means to the model. Its timestamp is its serial number, by which a restored batch is recognized. */
final class SimBatch {
    final Meaning meaning;
    final long offset;
    final long nextOffset;
    final int epoch;
    private final ByteBuffer bytes;

    /** What a batch says. */
    sealed interface Meaning {}

    /** Records of a client. {@code schema} is the offset of their schema, or -1. {@code transaction} is 0 outside of one. */
    record Data(long schema, int transaction) implements Meaning {}

    /** A record of the compacted topic. */
    record Keyed(int key, boolean isTombstone) implements Meaning {}

    record Schema() implements Meaning {}

    /** The committed offset of the group for the topic with this name. */
    record Commit(String topic, long position) implements Meaning {}

    /** In the coordinator's log. {@code ends} has, for each topic, the offset after the records of the transaction. */
    record Decision(int transaction, Map<String, Long> ends) implements Meaning {}

    record Marker(int transaction) implements Meaning {}

    SimBatch(int serial, Meaning meaning, long offset, int records, int epoch) {
        this.meaning = meaning;
        this.offset = offset;
        this.nextOffset = offset + records;
        this.epoch = epoch;
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[160], Compression.NONE);
        byte[] key = meaning instanceof Keyed keyed ? new byte[] {(byte) keyed.key()} : null;
        byte[] value = meaning instanceof Keyed keyed && keyed.isTombstone() ? null : new byte[] {(byte) serial};
        for (int i = 0; i < records; i++) {
            builder.append(serial, key, value, null);
        }
        this.bytes = builder.build(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
        RecordBatch.at(bytes, bytes.position()).assign(offset, epoch);
    }

    ByteBuffer bytes() {
        return bytes.duplicate();
    }

    int size() {
        return bytes.remaining();
    }

    /** Returns the first offset of each transaction that has no marker among {@code batches}. */
    static Map<Integer, Long> openTransactions(List<SimBatch> batches) {
        Map<Integer, Long> open = new TreeMap<>();
        for (SimBatch batch : batches) {
            if (batch.meaning instanceof Data data && data.transaction() > 0) {
                open.putIfAbsent(data.transaction(), batch.offset);
            } else if (batch.meaning instanceof Marker marker) {
                open.remove(marker.transaction());
            }
        }
        return open;
    }

    static List<SimBatch> before(List<SimBatch> batches, long offset) {
        int count = batches.size();
        while (count > 0 && batches.get(count - 1).offset >= offset) {
            count--;
        }
        return batches.subList(0, count);
    }

    static long stableOffset(List<SimBatch> batches, long end) {
        return openTransactions(before(batches, end)).values().stream().reduce(end, Math::min);
    }

    @Override
    public String toString() {
        return offset + "@" + epoch + (meaning instanceof Keyed ? " " + meaning : "");
    }
}
