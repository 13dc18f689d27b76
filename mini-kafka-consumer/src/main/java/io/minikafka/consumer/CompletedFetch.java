package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.AbortedFilter;
import io.minikafka.common.record.AbortedTransaction;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The batches of one partition from one fetch. Reads the records directly from the received buffer, which it owns. On
 * the polling thread.
 */
final class CompletedFetch implements AutoCloseable {
    private static final long UNKNOWN = -1;

    private final TopicPartition partition;
    private final ByteBuf owned;
    private final ByteBuffer bytes;
    private final Optional<AbortedFilter> aborted; // empty if all transactions are committed
    private final boolean checkCrcs;
    private final long startOffset;
    private final long endOffset;
    private final int lastEpoch;
    private final Map<Long, Integer> epochs = new HashMap<>(2);

    private long nextOffset;
    private int at;
    private RecordBatch batch; // null between batches
    private RecordCursor cursor;
    private TimestampType timestampType;
    private int batchEpoch;
    private int readOfBatch;
    private boolean isAtUnreadable; // the cursor stays at a record that a deserializer has refused
    private int abortMarkers;
    private long returnedBytes;
    private Runnable onClose = () -> {};

    /** Takes ownership of {@code records}, fetched from {@code startOffset} on. */
    CompletedFetch(
            TopicPartition partition,
            ByteBuf records,
            long startOffset,
            List<AbortedTransaction> abortedTransactions,
            boolean checkCrcs) {
        this.partition = partition;
        this.owned = records;
        this.bytes = records.nioBuffer();
        this.aborted =
                abortedTransactions.isEmpty() ? Optional.empty() : Optional.of(new AbortedFilter(abortedTransactions));
        this.checkCrcs = checkCrcs;
        this.startOffset = startOffset;
        this.nextOffset = startOffset;
        Optional<RecordBatch> last = lastOf(bytes, epochs);
        this.endOffset = last.map(RecordBatch::nextOffset).orElse(UNKNOWN);
        this.lastEpoch = last.map(RecordBatch::partitionLeaderEpoch).orElse(-1);
    }

    /** The offset after the last record that was read or skipped. */
    long nextOffset() {
        return nextOffset;
    }

    /** Whether the last read has ended at a record that could not be deserialized. */
    boolean isAtUnreadable() {
        return isAtUnreadable;
    }

    /** Later reads leave out the records before {@code offset}. */
    void skipTo(long offset) {
        nextOffset = Math.max(nextOffset, offset);
    }

    /** Whether the end of the last batch is known, so that the next fetch can start there. */
    boolean hasEndOffset() {
        return endOffset != UNKNOWN;
    }

    long endOffset() {
        return endOffset;
    }

    /** The leader epoch of the last batch; -1 if it is not known. */
    int lastEpoch() {
        return lastEpoch;
    }

    /** The leader epochs of the batches, by the offset at which each begins. */
    Map<Long, Integer> epochs() {
        return epochs;
    }

    /** How many markers of aborted transactions were passed. */
    int abortMarkers() {
        return abortMarkers;
    }

    /** The uncompressed size of the records that reads have returned. */
    long returnedBytes() {
        return returnedBytes;
    }

    /** The approximate number of bytes that are not read yet. */
    int remainingBytes() {
        int remaining = bytes.limit() - at;
        if (batch != null) {
            int count = Math.max(1, batch.recordCount());
            remaining -= (int) ((long) batch.sizeInBytes() * Math.min(readOfBatch, count) / count);
        }
        return remaining;
    }

    /**
     * Adds at most {@code max} records to {@code out}, and none after they have reached {@code maxBytes}. After an exception
     * {@link #nextOffset} is the record that could not be read, and the records before it are in {@code out}.
     *
     * @return whether there may be more
     */
    <K, V> boolean read(List<ConsumerRecord<K, V>> out, int max, long maxBytes, RecordParser<K, V> parser) {
        int full = out.size() + max;
        long fullBytes = returnedBytes + Math.min(maxBytes, Long.MAX_VALUE - returnedBytes);
        try {
            while (out.size() < full && returnedBytes < fullBytes) {
                if (cursor == null && !openBatch()) {
                    return false;
                }
                if (!readBatch(out, full, fullBytes, parser)) {
                    closeBatch();
                    nextOffset = Math.max(nextOffset, batch.nextOffset());
                    at += batch.sizeInBytes();
                    batch = null;
                }
            }
            return true;
        } catch (BrokerException e) {
            closeBatch();
            throw unreadable(e);
        } catch (RecordDeserializationException e) {
            isAtUnreadable = true;
            throw e;
        } catch (RuntimeException | Error e) {
            closeBatch();
            batch = null; // opened again for the next read
            throw e;
        }
    }

    private <K, V> boolean readBatch(
            List<ConsumerRecord<K, V>> out, int full, long fullBytes, RecordParser<K, V> parser) {
        RecordCursor records = cursor;
        while (out.size() < full && returnedBytes < fullBytes) {
            if (isAtUnreadable) {
                isAtUnreadable = false;
            } else if (records.next()) {
                readOfBatch++;
            } else {
                return false;
            }
            long offset = records.offset();
            if (offset >= nextOffset) {
                out.add(parser.parse(partition, records, timestampType).inEpoch(batchEpoch));
                returnedBytes += records.sizeInBytes();
                nextOffset = offset + 1;
            }
        }
        return true;
    }

    private boolean openBatch() {
        while (at < bytes.limit()) {
            RecordBatch next = RecordBatch.at(bytes, at);
            batch = next;
            if (checkCrcs && !next.isCrcValid()) {
                throw new BrokerException(ErrorCode.CORRUPT_MESSAGE, "the CRC does not fit the bytes of the " + next);
            }
            boolean isAborted = aborted.isPresent() && aborted.get().isAborted(next); // must see markers, too
            if (next.nextOffset() > nextOffset && !next.isControl() && !isAborted) {
                timestampType = next.timestampType();
                batchEpoch = next.partitionLeaderEpoch();
                readOfBatch = 0;
                cursor = next.records();
                return true;
            }
            if (next.nextOffset() > nextOffset && EndTransactionMarker.isAbort(next)) {
                abortMarkers++;
            }
            nextOffset = Math.max(nextOffset, next.nextOffset());
            at += next.sizeInBytes();
            batch = null;
        }
        if (nextOffset == startOffset) {
            throw new BrokerException(ErrorCode.CORRUPT_MESSAGE, "the broker answered with records before it only");
        }
        return false;
    }

    private void closeBatch() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
    }

    /** A missing compression library must not look like a corrupt record, which the application may skip. */
    private BrokerException unreadable(BrokerException cause) {
        if (cause.code() == ErrorCode.UNSUPPORTED_COMPRESSION_TYPE) {
            return cause.explaining(partition + " cannot be read at offset " + nextOffset);
        }
        String hint = batch != null && batch.nextOffset() > nextOffset
                ? "; the batch claims to end before offset " + batch.nextOffset() + ": seek there to skip it"
                : "";
        return new CorruptRecordException(partition, nextOffset, cause.getMessage() + hint, cause);
    }

    /** Empty if the bytes are not valid batches. Notes in {@code epochs} where each leader epoch begins. */
    private static Optional<RecordBatch> lastOf(ByteBuffer bytes, Map<Long, Integer> epochs) {
        try {
            RecordBatch last = null;
            for (RecordBatch batch : RecordBatches.in(bytes)) {
                if (last == null || last.partitionLeaderEpoch() != batch.partitionLeaderEpoch()) {
                    epochs.put(batch.baseOffset(), batch.partitionLeaderEpoch());
                }
                last = batch;
            }
            return Optional.ofNullable(last);
        } catch (BrokerException e) {
            return Optional.empty(); // reading reports the error when it gets there
        }
    }

    void onClose(Runnable listener) {
        onClose = listener;
    }

    @Override
    public void close() {
        closeBatch();
        owned.release();
        onClose.run();
    }
}
