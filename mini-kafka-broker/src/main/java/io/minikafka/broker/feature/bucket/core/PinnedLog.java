package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * The segments of a log at one moment. They stay readable until {@link #close}, even if retention or compaction removes them.
 *
 * <p>Methods that read throw {@link Failures#repeat} after a truncation, and another {@link BrokerException} if a file is damaged.
 */
public interface PinnedLog extends AutoCloseable {

    /** The base offset of the first segment, which may be before the log start offset. */
    long firstOffset();

    long endOffset();

    boolean isCompacted();

    /** The offset up to which this replica had compacted its log before it was pinned. Each pass increases it. */
    long cleanedUpTo();

    /** The offset at which the records of a leader epoch end, or empty if the log has earlier epochs but not this one. */
    OptionalLong endOfEpoch(int epoch);

    /** The offset at which the segment with {@code offset} ends, or {@code Long.MAX_VALUE} for the active segment. */
    long endOfSegment(long offset);

    long bytesBetween(long from, long upTo);

    /**
     * Reads whole batches of the segment with {@code from}, beginning with the batch that has this offset or a later one, and ending
     * before {@code upTo}. It returns one batch even if that exceeds {@code maxBytes}, and nothing if the segment has none left.
     */
    ByteBuffer read(long from, long upTo, int maxBytes);

    /** The entries of the aborted transactions that overlap these offsets, in the format of a {@code .txnindex} file. */
    byte[] abortedBetween(long from, long upTo);

    /** Completes when a power cut can no longer make the cluster give the offsets before {@code offset} to other records unnoticed. */
    CompletableFuture<Void> whenDurable(long offset);

    @Override
    void close();
}
