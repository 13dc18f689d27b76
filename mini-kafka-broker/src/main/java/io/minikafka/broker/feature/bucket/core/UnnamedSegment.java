package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A remote segment of which only its key and its size are known, because no readable restore point names it. */
record UnnamedSegment(String key, long firstOffset, PointId round, long bytes) {
    /** The order of the uploads. Of two attempts that begin at one offset, the longer one comes last. */
    static final Comparator<UnnamedSegment> ORDER = Comparator.<UnnamedSegment>comparingLong(one -> one.round.number())
            .thenComparingLong(UnnamedSegment::firstOffset)
            .thenComparingLong(UnnamedSegment::bytes);

    private static final Pattern KEY = Pattern.compile(".*/0([0-8]\\d{18})-(\\d{1,18})-(\\p{XDigit}{16})\\.log");

    /** Returns empty for a key that no broker has written. */
    static Optional<UnnamedSegment> of(String key, long bytes) {
        Matcher parts = KEY.matcher(key);
        if (!parts.matches()) {
            return Optional.empty();
        }
        PointId round = new PointId(Long.parseLong(parts.group(2)), HexFormat.fromHexDigitsToLong(parts.group(3)));
        return Optional.of(new UnnamedSegment(key, Long.parseLong(parts.group(1)), round, bytes));
    }

    /** Downloads it, and describes it as its restore point did. Returns empty if it is missing or damaged. */
    Optional<RemoteSegment> describe(Bucket bucket, long nowMs) {
        byte[] content = bucket.find(key).orElse(new byte[0]);
        int batchBytes = endOfBatches(ByteBuffer.wrap(content));
        if (batchBytes == 0 || !areAbortedTransactions(ByteBuffer.wrap(content).position(batchBytes))) {
            return Optional.empty();
        }
        Batches batches = Batches.check(ByteBuffer.wrap(content, 0, batchBytes), firstOffset, Long.MAX_VALUE);
        return Optional.of(new RemoteSegment(
                firstOffset,
                batches.endOffset(),
                batches.lastEpoch(),
                batches.maxTimestamp(),
                nowMs,
                batchBytes,
                round,
                content.length,
                StoredObject.of(key, content).crc()));
    }

    /** No checksum covers the offsets, so they have to continue that of the key. */
    private int endOfBatches(ByteBuffer content) {
        int end = 0;
        long next = firstOffset;
        try {
            for (RecordBatch batch : RecordBatches.in(content)) {
                if (!batch.isCrcValid() || (end == 0 ? batch.baseOffset() != next : batch.baseOffset() < next)) {
                    break;
                }
                end += batch.sizeInBytes();
                next = batch.nextOffset();
            }
            return end;
        } catch (BrokerException notABatch) {
            return end;
        }
    }

    /** Tells the entries of a {@code .txnindex} file from the rest of a batch: version 0, and offsets in their order. */
    private static boolean areAbortedTransactions(ByteBuffer rest) {
        while (rest.remaining() >= TransactionIndex.ENTRY_BYTES) {
            short version = rest.getShort();
            long producerId = rest.getLong();
            long first = rest.getLong();
            long last = rest.getLong();
            long stable = rest.getLong();
            if (version != 0 || (producerId | first | stable) < 0 || first > last || stable > last + 1) {
                return false;
            }
        }
        return !rest.hasRemaining();
    }
}
