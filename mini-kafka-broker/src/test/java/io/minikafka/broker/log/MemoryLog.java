package io.minikafka.broker.log;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.ProducerStates;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.AbortedTransaction;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;

/** The batches of a log in a list, with the real states of its producers. */
public final class MemoryLog implements SimulatedLog {
    private final TopicPartition partition;
    private final boolean syncsCommits;
    private final long producerExpirationMs;
    private final LongSupplier nowMs;
    private final Random random;
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final List<AbortedEntry> aborted = new ArrayList<>();
    private ProducerStates producers;
    private long endOffset;
    private long durableOffset;

    /** @param syncsCommits whether consumers see only what is on the disk, as with flush policy {@code commit} */
    public MemoryLog(
            TopicPartition partition,
            boolean syncsCommits,
            long producerExpirationMs,
            LongSupplier nowMs,
            Random random) {
        this.partition = partition;
        this.syncsCommits = syncsCommits;
        this.producerExpirationMs = producerExpirationMs;
        this.nowMs = nowMs;
        this.random = random;
        this.producers =
                new ProducerStates(partition, producerExpirationMs, ProducerStates.newBudget(), BrokerClock.system());
    }

    @Override
    public long append(ByteBuffer batch, List<TransactionGuard> guards) {
        Optional<AppendResult> earlier = producers.check(batch, guards, nowMs.getAsLong());
        return earlier.isPresent() ? earlier.get().lastOffset() + 1 : add(batch);
    }

    @Override
    public long appendMarker(TransactionMarker marker) {
        return producers.mustWrite(marker, nowMs.getAsLong()) ? add(marker.toBatch(nowMs.getAsLong())) : endOffset;
    }

    private long add(ByteBuffer bytes) {
        RecordBatch batch = RecordBatch.at(bytes, 0);
        batch.assign(endOffset, 0);
        batches.add(bytes);
        appended(batch);
        return endOffset;
    }

    private void appended(RecordBatch batch) {
        producers.appended(batch, nowMs.getAsLong()).ifPresent(aborted::add);
        endOffset = batch.nextOffset();
    }

    @Override
    public Optional<TransactionGuard> guard(long producerId, short producerEpoch, int transactionVersion) {
        return producers.transactionGuard(producerId, producerEpoch, transactionVersion, nowMs.getAsLong());
    }

    @Override
    public List<OpenTransaction> openTransactions() {
        return producers.open(highWatermark()).open();
    }

    private long highWatermark() {
        return syncsCommits ? durableOffset : endOffset;
    }

    @Override
    public Fetched fetch(long offset) {
        long upTo = lastStableOffset();
        List<ByteBuffer> found = new ArrayList<>();
        for (int i = batches.size() - 1; i >= 0; i--) {
            RecordBatch batch = RecordBatch.at(batches.get(i), 0);
            if (batch.lastOffset() < offset) {
                break;
            }
            if (batch.nextOffset() <= upTo) {
                found.add(0, batches.get(i));
            }
        }
        return new Fetched(
                found,
                aborted.stream()
                        .filter(entry -> entry.lastOffset() >= offset && entry.firstOffset() < upTo)
                        .map(entry -> new AbortedTransaction(entry.producerId(), entry.firstOffset()))
                        .toList());
    }

    @Override
    public long lastStableOffset() {
        return producers.open(highWatermark()).lastStableOffset(highWatermark());
    }

    @Override
    public long endOffset() {
        return endOffset;
    }

    @Override
    public long durableOffset() {
        return durableOffset;
    }

    @Override
    public void sync() {
        durableOffset = endOffset;
    }

    /** It is not made of segments. */
    @Override
    public void compact() {}

    @Override
    public void close() {}

    @Override
    public void reopen() {
        producers =
                new ProducerStates(partition, producerExpirationMs, ProducerStates.newBudget(), BrokerClock.system());
        aborted.clear();
        endOffset = 0;
        batches.forEach(batch -> appended(RecordBatch.at(batch, 0)));
        durableOffset = endOffset; // a start syncs what it has recovered
    }

    @Override
    public void reopenAfterPowerCut() {
        while (!batches.isEmpty() && endOffset > durableOffset && random.nextInt(3) > 0) {
            RecordBatch last = RecordBatch.at(batches.remove(batches.size() - 1), 0);
            endOffset = last.baseOffset();
        }
        reopen();
    }
}
