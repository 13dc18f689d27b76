package io.minikafka.broker.feature.bucket.core;

/**
 * An object with whole batches of one partition. They are followed by the aborted transactions that overlap them, in the format of a
 * {@code .txnindex} file, so that the object can be read alone.
 *
 * @param firstOffset the base offset of its first batch
 * @param endOffset the offset after its last batch
 * @param lastEpoch the leader epoch of its last batch
 * @param batchBytes the size without the aborted transactions
 */
public record RemoteSegment(
        long firstOffset,
        long endOffset,
        int lastEpoch,
        long maxTimestamp,
        int batchBytes,
        PointId round,
        int bytes,
        int crc) {

    public StoredObject object(PartitionId partition) {
        return new StoredObject(ObjectKeys.segment(partition, firstOffset, round), bytes, crc);
    }
}
