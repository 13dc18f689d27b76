package io.minikafka.consumer.listener;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.Consumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the {@link Results} and their offsets in transactions. One transaction runs at a time, and the next takes all that has been
 * finished meanwhile. The group refuses the offsets of a member that has lost a partition, which fences a zombie.
 *
 * <p>A transaction that has failed may still have been committed. So its outputs are never sent again: its partitions start over at
 * the committed offsets, which the broker tells only once the transaction has ended.
 */
final class TransactionCommits implements Committer {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    /** Like retriable errors, these say nothing against the records or the settings. */
    private static final Set<ErrorCode> CURED_BY_STARTING_OVER = Set.of(
            ErrorCode.TRANSACTION_ABORTABLE,
            ErrorCode.INVALID_TXN_STATE,
            ErrorCode.PRODUCER_FENCED,
            ErrorCode.INVALID_PRODUCER_EPOCH,
            ErrorCode.INVALID_PRODUCER_ID_MAPPING,
            ErrorCode.UNKNOWN_PRODUCER_ID,
            ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
            ErrorCode.UNKNOWN_MEMBER_ID,
            ErrorCode.STALE_MEMBER_EPOCH,
            ErrorCode.FENCED_MEMBER_EPOCH);

    private final Consumer<?, ?> consumer;
    private final Buffer<?, ?> buffer;
    private final Outputs<?, ?, ?> outputs;
    private final Shutdown shutdown;
    private final Duration interval;
    private final Map<TopicPartition, Cursor> sent = new HashMap<>(); // empty unless a transaction runs
    private CompletableFuture<@Nullable Throwable> ended = new CompletableFuture<>(); // with its failure, or null
    private boolean hasResults; // whether it has more than offsets
    private long dueNanos = System.nanoTime(); // for offsets without results
    private long retryNanos = dueNanos;
    private volatile @Nullable Long writingSinceNanos; // written by the polling thread

    TransactionCommits(
            Consumer<?, ?> consumer,
            Buffer<?, ?> buffer,
            Outputs<?, ?, ?> outputs,
            Shutdown shutdown,
            Duration interval) {
        this.consumer = consumer;
        this.buffer = buffer;
        this.outputs = outputs;
        this.shutdown = shutdown;
        this.interval = interval;
    }

    /** The next owner may ignore ranges, and would then repeat their outputs. */
    @Override
    public boolean storesRanges() {
        return false;
    }

    @Override
    public void commitIfDue(Collection<Cursor> assigned) {
        long nowNanos = System.nanoTime();
        if (!settle(assigned, nowNanos) || System.nanoTime() - retryNanos < 0) {
            return;
        }
        boolean allAreDue = nowNanos - dueNanos >= 0;
        for (Cursor cursor : assigned) {
            // After a failed poll, the consumer may be past records that are not in the buffer.
            if ((allAreDue || cursor.phase == Cursor.Phase.STARTING) && !shutdown.hasBegun()) {
                cursor.readPosition(consumer);
            }
        }
        begin(assigned, assigned.size(), allAreDue);
        if (allAreDue) {
            dueNanos = nowNanos + interval.toNanos();
            writingSinceNanos = sent.isEmpty() ? null : writingSinceNanos;
        }
    }

    @Override
    public void commitLast(Collection<Cursor> leaving, Collection<Cursor> assigned, Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        if (!leaving.isEmpty() && settle(assigned, deadlineNanos)) {
            begin(leaving, assigned.size(), true);
            settle(assigned, deadlineNanos);
        }
    }

    @Override
    public long waitNanos() {
        Long sinceNanos = writingSinceNanos;
        return sinceNanos == null ? 0 : System.nanoTime() - sinceNanos;
    }

    private void begin(Collection<Cursor> cursors, int partitions, boolean allAreDue) {
        ConsumerGroupMetadata member = consumer.groupMetadata();
        if (member.generationId() < 0) {
            return; // its partitions are lost, so the group would refuse the offsets
        }
        List<Task<?, ?>> finished = new ArrayList<>();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (Cursor cursor : cursors) {
            if (cursor.results != null && cursor.hasPosition()) {
                int before = finished.size();
                long offset = buffer.takeResults(cursor.results, finished, cursor.position(), partitions);
                if (finished.size() > before
                        || cursor.phase == Cursor.Phase.STARTING
                        || (allAreDue && offset != cursor.sentOffset)) {
                    cursor.sentOffset = offset;
                    sent.put(cursor.partition, cursor);
                    offsets.put(cursor.partition, new OffsetAndMetadata(offset));
                }
            }
        }
        hasResults = !finished.isEmpty();
        if (hasResults && writingSinceNanos == null) {
            writingSinceNanos = System.nanoTime();
        }
        if (!offsets.isEmpty()) {
            ended = outputs.commit(finished, offsets, member).handle((none, failure) -> failure);
            var unused = ended.thenRun(consumer::wakeup);
        }
    }

    /** Takes note of the end of the running transaction. Returns false if it still runs at the deadline. */
    private boolean settle(Collection<Cursor> assigned, long deadlineNanos) {
        if (sent.isEmpty()) {
            return true;
        }
        long leftNanos = deadlineNanos - System.nanoTime();
        if (leftNanos > 0) {
            ended.copy()
                    .completeOnTimeout(null, leftNanos, TimeUnit.NANOSECONDS)
                    .join();
        }
        if (!ended.isDone()) {
            return false;
        }
        Throwable failure = ended.join();
        for (Cursor cursor : assigned) {
            Cursor ofTransaction = sent.get(cursor.partition);
            if (failure == null && cursor.equals(ofTransaction)) {
                cursor.committed();
            } else if (ofTransaction != null) { // one that was assigned again may have asked for its offset too early
                buffer.drop(task -> task.partition().equals(cursor.partition));
                cursor.startOver();
            }
        }
        sent.clear();
        if (failure != null) {
            failed(failure);
        } else if (hasResults) {
            writingSinceNanos = null;
        }
        return true;
    }

    private void failed(Throwable thrown) {
        BrokerException failure = BrokerException.of(thrown);
        retryNanos = System.nanoTime() + Commits.RETRY_BACKOFF.toNanos();
        dueNanos = retryNanos + interval.toNanos();
        if (failure.retriable() || CURED_BY_STARTING_OVER.contains(failure.code())) {
            LOG.warn("a transaction failed, so its records may be handled again: {}", failure.toString());
        } else {
            shutdown.fail("a transaction", failure);
        }
    }
}
