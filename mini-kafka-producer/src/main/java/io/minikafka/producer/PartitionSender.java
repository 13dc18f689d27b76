package io.minikafka.producer;

import io.minikafka.common.client.Backoff;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends the batches of one partition in order and keeps that order through retries.
 *
 * <p>With idempotence several batches may be in flight; see {@link SequenceAssigner}. Without it only one batch is in
 * flight, unless there are no retries.
 *
 * <p>A batch that is too large for the broker is split in halves, which is not counted as a retry. Each part is in flight alone,
 * because there may be more parts than the broker remembers batches.
 *
 * <p>Threads: {@code owner}, the event loop.
 */
final class PartitionSender {
    private final PartitionQueue queue;
    private final DeliveryRules rules;
    private final Optional<SequenceAssigner> sequences; // empty without idempotence
    private final Backoff backoff;
    private final EventExecutor owner;
    private final List<ProducerBatch> inFlight = new ArrayList<>(); // in order; few
    private final AcknowledgedBatches acknowledged = new AcknowledgedBatches();
    private BrokerConnection sentTo; // the leader that has the batches in flight; null before the first
    private long lastSentOrder;

    /** Its place in the line for requests; the lowest is first. */
    long turn;

    PartitionSender(
            PartitionQueue queue, DeliveryRules rules, ProducerEpochs epochs, Backoff backoff, EventExecutor owner) {
        this.queue = queue;
        this.rules = rules;
        this.sequences = rules.idempotent ? Optional.of(new SequenceAssigner(queue, epochs)) : Optional.empty();
        this.backoff = backoff;
        this.owner = owner;
    }

    PartitionQueue queue() {
        return queue;
    }

    /** The topic that the sequences of the batches belong to; empty without sequences. */
    Optional<String> topicId() {
        return sequences.flatMap(SequenceAssigner::topicId);
    }

    /** Why there is no producer id yet; empty without idempotence. */
    Optional<BrokerException> lastProducerIdError() {
        return sequences.flatMap(SequenceAssigner::lastError);
    }

    /**
     * Takes the next batch out of the queue if it has at most {@code maxBytes} and may be sent now. A new leader gets
     * nothing before the old one has answered: it may not know the producer, and would accept the batches in any order.
     *
     * @param currentTopicId of the topic that has the name now; empty if the broker does not tell it
     */
    Optional<ProducerBatch> take(BrokerConnection leader, long maxBytes, Optional<String> currentTopicId) {
        assert owner.inEventLoop();
        if (!inFlight.isEmpty() && (leader != sentTo || inFlight.get(0).isPart || queue.nextIs(next -> next.isPart))) {
            return Optional.empty();
        }
        sentTo = leader;
        boolean allowed = sequences
                .map(assigner -> assigner.canAssignSequence(currentTopicId, inFlight.size()))
                .orElse(rules.retries == 0 || inFlight.isEmpty());
        completeAcknowledged(); // a new epoch may have failed the batches that they waited for
        if (!allowed) {
            return Optional.empty();
        }
        ProducerBatch batch;
        do {
            batch = queue.pollIf(first -> first.sizeInBytes() <= maxBytes);
            if (batch == null) {
                return Optional.empty();
            }
        } while (!isReadyToSend(batch));
        int at = inFlight.size();
        while (at > 0 && inFlight.get(at - 1).order > batch.order) {
            at--; // a retry: later batches may still be in flight
        }
        inFlight.add(at, batch);
        lastSentOrder = batch.order;
        return Optional.of(batch);
    }

    /** Closes the batch. Returns false if it cannot be compressed: then it has failed. */
    private boolean isReadyToSend(ProducerBatch batch) {
        try {
            if (sequences.isPresent()) {
                sequences.get().assignSequence(batch);
            } else {
                batch.setProducerState(ProducerIdAndEpoch.NONE, RecordBatch.NO_SEQUENCE);
            }
            return true;
        } catch (BrokerException e) {
            drop(batch, e.explaining(batch + " failed"));
            batch.release();
            return false;
        }
    }

    /** The broker has written the batch, now or before. Does nothing for a batch that has expired. */
    void succeeded(ProducerBatch batch, long baseOffset, long logAppendTimeMs) {
        assert owner.inEventLoop();
        if (inFlight.remove(batch)) {
            sequences.ifPresent(assigner -> assigner.acknowledged(batch));
        }
        acknowledged.add(batch, baseOffset, logAppendTimeMs);
        completeAcknowledged();
    }

    /** Completes the acknowledged batches that have no unfinished batch before them. */
    private void completeAcknowledged() {
        acknowledged.completeWhile(batch -> batch.isDone() || isOldest(batch));
        sequences.ifPresent(SequenceAssigner::removeDone);
    }

    /** The connection was lost or the answer did not come in time. Returns whether the batch is sent again. */
    boolean unanswered(ProducerBatch batch, BrokerException error, long nowNanos) {
        batch.outcomeUnknown = true;
        return failed(batch, error, nowNanos);
    }

    /** The broker has refused the batch. Returns whether it is sent again. */
    boolean failed(ProducerBatch batch, BrokerException error, long nowNanos) {
        assert owner.inEventLoop();
        inFlight.remove(batch);
        sequences.ifPresent(SequenceAssigner::failed);
        if (batch.isDone()) { // expired, or sent with acks=0
            batch.release();
            return false;
        }
        batch.lastError = error;
        boolean isSequenceError = sequences.isPresent() && SequenceAssigner.isSequenceError(error.code());
        boolean newSequence = isSequenceError && isOldest(batch);
        boolean allowed = sequences.isEmpty() || sequences.get().allowsRetry(newSequence);
        if (allowed && error.code() == ErrorCode.MESSAGE_TOO_LARGE && trySplit(batch)) {
            return true;
        }
        if (allowed && isSequenceError && !(newSequence && batch.wholeMayBeWritten)) {
            retryAfterSequenceError(batch, newSequence, nowNanos);
            return true;
        }
        if (allowed && error.retriable() && batch.failures < rules.retries) {
            batch.failures++;
            batch.retryAtNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(backoff.delayMs(batch.failures));
            queue.reenqueue(batch);
            return true;
        }
        drop(batch, rules.refusal(batch, error));
        batch.release();
        return false;
    }

    private boolean trySplit(ProducerBatch batch) {
        boolean keepsOrder = sequences.isPresent() || batch.order == lastSentOrder;
        if (batch.recordCount() == 1 || !keepsOrder) {
            return false;
        }
        try {
            List<ProducerBatch> parts = batch.split();
            sequences.ifPresent(assigner -> assigner.split(batch, parts));
            parts.forEach(queue::reenqueue);
            return true;
        } catch (BrokerException e) {
            batch.lastError.addSuppressed(e);
            return false;
        }
    }

    private boolean isOldest(ProducerBatch batch) {
        return !queue.hasBefore(batch) && (inFlight.isEmpty() || inFlight.get(0).order > batch.order);
    }

    /** The broker misses an earlier batch. If {@code batch} is the oldest one, the earlier one will never come. */
    private void retryAfterSequenceError(ProducerBatch batch, boolean isOldest, long nowNanos) {
        batch.retryAtNanos = nowNanos;
        if (isOldest) {
            sequences.ifPresent(SequenceAssigner::refused);
            batch.retryAtNanos += TimeUnit.MILLISECONDS.toNanos(backoff.delayMs(batch.sequenceResets));
            batch.sequenceResets++;
        }
        queue.reenqueue(batch);
    }

    /** With {@code acks=0}: completes the records while the request is still being written. */
    void sentWithoutAcknowledgement(ProducerBatch batch) {
        batch.succeed(RecordMetadata.UNKNOWN_OFFSET, -1);
    }

    /**
     * Fails batches that are older than {@code delivery.timeout.ms}. The broker may still write those in flight.
     *
     * @param lastError for the message of batches that were never sent
     */
    void expire(long nowNanos, Supplier<Optional<BrokerException>> lastError) {
        assert owner.inEventLoop();
        long oldestNanos = nowNanos - TimeUnit.MILLISECONDS.toNanos(rules.deliveryTimeoutMs);
        while (!inFlight.isEmpty() && inFlight.get(0).createdNanos - oldestNanos <= 0) {
            ProducerBatch batch = inFlight.remove(0);
            batch.outcomeUnknown = true;
            drop(batch, rules.timedOut(batch, lastError));
        }
        ProducerBatch batch;
        while ((batch = queue.pollIf(first -> first.createdNanos - oldestNanos <= 0)) != null) {
            drop(batch, rules.timedOut(batch, lastError));
            batch.release();
        }
    }

    /** The time until {@link #expire} has something to do, or {@link PartitionQueue#NEVER}. */
    long untilExpiryNanos(long nowNanos) {
        long ageNanos = queue.ageNanos(nowNanos);
        if (!inFlight.isEmpty()) {
            ageNanos = Math.max(ageNanos, nowNanos - inFlight.get(0).createdNanos);
        }
        return ageNanos < 0
                ? PartitionQueue.NEVER
                : Math.max(0, TimeUnit.MILLISECONDS.toNanos(rules.deliveryTimeoutMs) - ageNanos);
    }

    private void drop(ProducerBatch batch, BrokerException cause) {
        sequences.ifPresent(assigner -> assigner.dropped(batch, cause));
        batch.fail(cause);
        completeAcknowledged();
    }

    /** Ends lingering for all batches. Each future completes when the records of one batch are done. */
    List<CompletableFuture<Void>> beginFlush() {
        assert owner.inEventLoop();
        List<CompletableFuture<Void>> done = new ArrayList<>();
        inFlight.forEach(batch -> done.add(batch.done()));
        acknowledged.forEach(batch -> done.add(batch.done()));
        queue.forEach(batch -> {
            batch.flushing = true;
            done.add(batch.done());
        });
        return done;
    }

    /** Fails the queued batches, because the leader cannot be used at all. */
    void failQueued(BrokerException error) {
        for (ProducerBatch batch : queue.pollAll(any -> true)) {
            drop(batch, rules.refusal(batch, error));
            batch.release();
        }
    }

    /** Fails all batches that are not acknowledged. {@code reason} continues the sentence that names the batch. */
    void abort(String reason) {
        List<ProducerBatch> all = new ArrayList<>(inFlight);
        all.addAll(queue.pollAll(any -> true));
        for (ProducerBatch batch : all) {
            String last = batch.lastError == null ? "" : "; last error: " + batch.lastError.getMessage();
            batch.fail(new ProducerClosedException(batch + " " + reason + last, batch.lastError));
        }
        acknowledged.completeWhile(batch -> true);
    }

    /** Whether nothing is queued or in flight. Then the next record activates the queue again. */
    boolean isIdle() {
        return inFlight.isEmpty() && queue.deactivateIfEmpty();
    }
}
