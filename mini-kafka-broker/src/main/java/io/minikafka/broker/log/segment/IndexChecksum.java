package io.minikafka.broker.log.segment;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What the {@link TransactionIndex} of a segment has at the offset of a producer snapshot. It is stored in the snapshot, so a start
 * that relies on a snapshot can verify the entries that it does not build again.
 */
public record IndexChecksum(long baseOffset, int entries, int checksum) {
    public static final int BYTES = 16;

    /** Those of all indexes that have entries. For the holder of the append lock. */
    public static List<IndexChecksum> of(LogView view) {
        List<IndexChecksum> all = new ArrayList<>();
        for (int i = 0; i < view.segmentCount(); i++) {
            if (view.segment(i).abortedCount() > 0) {
                TransactionIndex index = view.segment(i).transactionIndex();
                all.add(new IndexChecksum(view.segment(i).baseOffset(), index.count(), index.checksum()));
            }
        }
        return all;
    }

    public static IndexChecksum read(ByteBuffer source) {
        return new IndexChecksum(source.getLong(), source.getInt(), source.getInt());
    }

    public void write(ByteBuffer target) {
        target.putLong(baseOffset).putInt(entries).putInt(checksum);
    }
}
