package io.minikafka.broker.log.producer;

import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads producers from batch headers: those between the newest snapshot and the offset at which recovery began to read.
 * Mostly there are none.
 *
 * <p>Threads: one at a time; each {@link #step} may run on another one.
 */
public final class ProducerRebuild {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerRebuild.class);

    private final TopicPartition partition;
    private final ProducerStates states;
    private final long endOffset;
    private final long nowMs;
    private long nextOffset;
    private long readOffset; // after the last batch that was read
    private boolean epochsDecrease; // already logged
    private LongConsumer onFailure = offset -> {};

    /**
     * @param states the producers before {@code startOffset}
     * @param nowMs the append time of batches that do not have one
     */
    public ProducerRebuild(
            TopicPartition partition, ProducerStates states, long startOffset, long endOffset, long nowMs) {
        this.partition = partition;
        this.states = states;
        this.nextOffset = startOffset;
        this.endOffset = Math.max(startOffset, endOffset);
        this.nowMs = nowMs;
    }

    /** {@code listener} gets the offset after which a batch cannot be read or a marker is corrupt. Before the first step. */
    public void onFailure(LongConsumer listener) {
        onFailure = listener;
    }

    /** The producers up to {@link #endOffset}, after {@link #isDone}. */
    public ProducerStates states() {
        return states;
    }

    public long endOffset() {
        return endOffset;
    }

    public boolean isDone() {
        return nextOffset >= endOffset;
    }

    /** Whether at most {@code bytes} have to be read. */
    public boolean isWithin(long bytes, LogView view) throws IOException {
        if (isDone()) {
            return true;
        }
        int first = view.indexOf(nextOffset);
        Segment segment = view.segment(first);
        long most = bytes + segment.whileUsed(() -> segment.batches().positionOf(nextOffset, view.bytesOf(first)));
        for (int i = first; i <= view.indexOf(endOffset - 1) && most >= 0; i++) {
            most -= view.bytesOf(i);
        }
        return most >= 0;
    }

    /** Reads the next segment. If it is damaged, skips the rest of it. */
    public void step(LogView view, ReentrantLock appendLock) {
        int index = view.indexOf(nextOffset);
        Segment segment = view.segment(index);
        if (!segment.tryRetain()) {
            return; // replaced, deleted or closed; the next step has a newer view
        }
        try {
            walk(segment, view.bytesOf(index), appendLock);
        } catch (IOException | BrokerException e) {
            LOG.warn("{}: {} does not tell all of its producers: {}", partition, segment.path(), e.toString());
            onFailure.accept(readOffset);
        } finally {
            segment.release();
        }
        boolean isLast = index == view.segmentCount() - 1;
        nextOffset =
                isLast ? endOffset : Math.min(endOffset, view.segment(index + 1).baseOffset());
    }

    private void walk(Segment segment, int bytes, ReentrantLock appendLock) throws IOException {
        readOffset = Math.max(nextOffset, segment.baseOffset());
        Optional<BatchWalker> batch = segment.batches().at(nextOffset, bytes);
        boolean more = batch.isPresent();
        while (more && batch.get().baseOffset() < endOffset) {
            BatchWalker walker = batch.get();
            if (!epochsDecrease && states.epochOf(walker.producerId()) > walker.producerEpoch()) {
                epochsDecrease = true;
                LOG.warn(
                        "{}: the epoch of producer {} decreases at offset {}; the log is used as it is",
                        partition,
                        walker.producerId(),
                        walker.baseOffset());
            }
            if (walker.isControl()) {
                RecordBatch marker = walker.read();
                if (!marker.isCrcValid()) {
                    onFailure.accept(readOffset);
                }
                Optional<AbortedEntry> aborted = states.appended(marker, nowMs);
                aborted.ifPresent(entry -> index(segment, entry, appendLock));
                states.open(Long.MAX_VALUE);
            } else if (walker.producerId() >= 0 && walker.baseSequence() != RecordBatch.NO_SEQUENCE) {
                states.appended(BatchMetadata.at(walker, nowMs), walker.isTransactional())
                        .stamped(walker.maxTimestamp());
            }
            readOffset = walker.lastOffset() + 1;
            more = walker.advance();
        }
        if (batch.isPresent() && !more && !batch.get().atLimit()) {
            throw new IOException(
                    "there is no valid batch at position " + batch.get().nextPosition() + " of " + segment.path());
        }
    }

    /** Under the lock, because a flush writes the index at the same time. */
    private static void index(Segment segment, AbortedEntry aborted, ReentrantLock appendLock) {
        appendLock.lock();
        try {
            segment.transactionIndex().append(aborted);
        } finally {
            appendLock.unlock();
        }
    }
}
