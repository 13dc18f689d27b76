package io.minikafka.broker.feature.queue;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.feature.queue.core.QueuePartition;
import io.minikafka.broker.feature.queue.core.ReadRecord;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.RegionTransactions;
import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairSemaphore;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.broker.topic.config.ShareSettings;
import io.minikafka.common.DueTime;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds the keys and due times of a queue's next records. Groups take turns on the worker thread.
 *
 * <p>Threads: that of the queues; a {@link Turn} runs on the worker thread.
 */
final class ReadAhead {
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int TURN_BYTES = 256 * 1024;

    private final LeaderGroup group;
    private final LeaderQueue queue;
    private boolean isBusy;
    private BrokerException failure; // null unless the last turn has failed
    private long countedUpTo; // a record may be read several times, but its unreadable delay counts once

    ReadAhead(LeaderGroup group, LeaderQueue queue) {
        this.group = group;
        this.queue = queue;
    }

    /** Throws the failure of the last read, if any, so that workers learn why they get no records. */
    void requireWorking() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Tries again after a failure. */
    void resume() {
        failure = null;
    }

    void continueWith(QueuePartition state) {
        long end = queue.log.readableOffset();
        OptionalLong from = isBusy || failure != null ? OptionalLong.empty() : state.readAheadFrom(end);
        if (from.isPresent()) {
            isBusy = true;
            Turn turn = new Turn(from.getAsLong(), end, group.settings(), countedUpTo);
            group.all.readers.acquire(ClientKey.of(group.id), "", permit -> run(turn, permit));
        }
    }

    private void run(Turn turn, FairSemaphore.Permit permit) {
        group.thread.after(
                () -> CompletableFuture.runAsync(turn::read, group.context.worker()),
                done -> {
                    end(turn, permit);
                    countedUpTo = Math.max(countedUpTo, turn.next);
                    queue.reports.unreadableDelays += turn.unreadable;
                    queue.update(state -> state.readAhead(turn.from, turn.next, turn.records, group.thread.now()));
                },
                thrown -> {
                    end(turn, permit);
                    if (thrown instanceof NotLocalException notLocal) {
                        pauseUntil(notLocal.retry());
                        return;
                    }
                    failure = turn.from < queue.log.startOffset() ? null : thrown; // deleted meanwhile
                    queue.changed();
                    queue.wakeAll();
                });
    }

    private void pauseUntil(CompletableFuture<Void> retry) {
        isBusy = true;
        group.thread.when(retry, () -> {
            isBusy = false;
            queue.changed();
        });
    }

    private void end(Turn turn, FairSemaphore.Permit permit) {
        isBusy = false;
        permit.release(turn.nanos);
    }

    private final class Turn {
        private final long from;
        private final long end;
        private final ShareSettings settings;
        private final long countsFrom;
        private final List<ReadRecord> records = new ArrayList<>();
        private long next; // the first offset that it has not read
        private int unreadable;
        private long nanos;

        Turn(long from, long end, ShareSettings settings, long countsFrom) {
            this.from = from;
            this.end = end;
            this.settings = settings;
            this.countsFrom = countsFrom;
            this.next = from;
        }

        void read() {
            long startNanos = System.nanoTime();
            try (LogRegion region = queue.log.read(from, end, TURN_BYTES)) {
                next = region.isEmpty() ? end : from;
                RegionTransactions transactions = region.transactions();
                for (RecordBatch batch : RecordBatches.in(region.readFully())) {
                    boolean isAborted = transactions.next(batch) == RegionTransactions.Outcome.ABORTED;
                    if (isAborted || batch.isControl() || read(batch)) {
                        next = batch.nextOffset();
                    }
                    nanos = System.nanoTime() - startNanos;
                    if (isFull() || nanos > TURN_NANOS) {
                        return;
                    }
                }
            }
        }

        private boolean isFull() {
            return records.size() >= Queues.MAX_RECORDS;
        }

        /** Returns whether the whole batch was read. Unreadable records are due at once, so that a worker gets them and reports the error. */
        private boolean read(RecordBatch batch) {
            try {
                if (batch.isCrcValid()) {
                    return readRecords(batch);
                }
            } catch (BrokerException e) {
                group.all.warn("Group " + group.id + " cannot read keys and delays in " + queue.id.partition, e);
            }
            for (next = Math.max(next, batch.baseOffset()); next <= batch.lastOffset() && !isFull(); next++) {
                records.add(new ReadRecord(next, ReadRecord.NO_KEY, DueTime.NOW));
            }
            return next > batch.lastOffset();
        }

        private boolean readRecords(RecordBatch batch) {
            try (RecordCursor record = batch.records()) {
                while (!isFull() && record.next()) {
                    if (record.offset() >= next) {
                        long key = settings.orderedByKey() ? group.all.keys.of(record.key()) : ReadRecord.NO_KEY;
                        boolean mayWait = settings.delayEnabled() && record.headerCount() > 0;
                        records.add(
                                mayWait
                                        ? withDueTime(batch, record, key)
                                        : new ReadRecord(record.offset(), key, DueTime.NOW));
                        next = record.offset() + 1;
                    }
                }
            }
            return !isFull();
        }

        /** Of several headers, the last one counts. */
        private ReadRecord withDueTime(RecordBatch batch, RecordCursor record, long key) {
            try {
                long dueMs = record.headers().reversed().stream()
                        .filter(DueTime::isSetBy)
                        .findFirst()
                        .map(header -> dueMs(header, batch, record.timestamp()))
                        .orElse(DueTime.NOW);
                return new ReadRecord(record.offset(), key, dueMs);
            } catch (IllegalArgumentException e) {
                unreadable += record.offset() >= countsFrom ? 1 : 0;
                return new ReadRecord(record.offset(), key, DueTime.NOW, Optional.of(e.getMessage()));
            }
        }

        /** Returns a time of the broker's clock, which a test may have moved ahead of the producer's. */
        private long dueMs(Header header, RecordBatch batch, long timestampMs) {
            BrokerClock clock = group.context.clock();
            long aheadMs = clock.toBrokerTime(timestampMs) - timestampMs;
            long fromMs = timestampMs == RecordBatch.NO_TIMESTAMP
                    ? clock.millis()
                    : timestampMs + (batch.timestampType() == TimestampType.CREATE_TIME ? aheadMs : 0);
            return DueTime.of(header, fromMs) + (DueTime.isDelay(header) ? 0 : aheadMs);
        }
    }
}
