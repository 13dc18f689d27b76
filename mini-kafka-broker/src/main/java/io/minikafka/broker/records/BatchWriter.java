package io.minikafka.broker.records;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.filter.RecordCheck;
import io.minikafka.broker.filter.RecordSchemas;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.Writers;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.record.BatchValidator;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordRules;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Writes record batches, for every protocol: validates them in place, compresses them again if their topic has another
 * codec, and appends them.
 *
 * <p>Threads: any. {@link #order} decides on which one the requests of clients are served.
 */
public final class BatchWriter {
    private final Recompression recompression = new Recompression();
    private final Writers writers = new Writers();
    private final int maxRequestBytes;
    private final BrokerClock clock;
    private final WriteOrder order;
    private Supplier<? extends RecordSchemas> registry; // set before the first write to a topic that validates schemas

    /** What was written: the number of records, and where they are in the log. */
    public record Written(int count, AppendResult appended) {}

    /**
     * @param maxRequestBytes also limits the records of one request after decompression
     * @param slowWriters threads for requests that take long
     * @param longWriter another one, for clients whose requests take very long
     * @param maxSlowBytes of the requests that may wait for all of them
     */
    public BatchWriter(
            int maxRequestBytes,
            BrokerClock clock,
            List<? extends Executor> slowWriters,
            Executor longWriter,
            long maxSlowBytes) {
        this.maxRequestBytes = maxRequestBytes;
        this.clock = clock;
        this.order = new WriteOrder(slowWriters, longWriter, maxSlowBytes);
    }

    /** Lets topics validate schemas. {@code lookup} is first called when one does. */
    public BatchWriter withSchemas(Supplier<? extends RecordSchemas> lookup) {
        registry = lookup;
        return this;
    }

    /** Has requests that write records served in their order. */
    public WriteOrder order() {
        return order;
    }

    /** Which clients have written to which topics. */
    public Writers writers() {
        return writers;
    }

    /** The size of the largest request. */
    public int maxRequestBytes() {
        return maxRequestBytes;
    }

    /** Limits the size of all batches of one request after decompression. */
    InflateBudget newBudget() {
        return new InflateBudget(
                RecordBatch.DEFAULT_MAX_INFLATED_BYTES, maxRequestBytes, "one request (socket.request.max.bytes)");
    }

    /** Batches that have passed all checks, as they are to be stored. The next recompression on this thread may overwrite them. */
    record Checked(Partition partition, ByteBuffer stored, int count, List<TransactionGuard> guards) {
        /** Appends all batches, or none. {@code waker} wakes the waiting fetches. */
        Written append(Executor waker) {
            AppendResult appended = partition.append(stored, waker, guards);
            if (!appended.duplicate()) {
                partition.traffic().in(count, stored.remaining());
            }
            return new Written(count, appended);
        }

        /** For another thread. It copies the batches unless they are still those of the request. */
        @SuppressWarnings("ReferenceEquality") // the buffer itself, whatever it contains
        Checked detached(ByteBuffer ofRequest) {
            return stored == ofRequest
                    ? this
                    : new Checked(
                            partition,
                            ByteBuffer.allocate(stored.remaining())
                                    .put(stored.duplicate())
                                    .flip(),
                            count,
                            guards);
        }
    }

    /**
     * Validates the batches, and gives them the codec of their topic.
     *
     * @param transaction has got the answer of the coordinator, or is NONE
     * @param schemas from {@link #schemaCheck}; the same one when the write is repeated
     * @throws BrokerException that names what is wrong with the batches or with the partition
     * @throws SlowWriteException if that takes too long for this budget, or waits for the schema registry
     */
    Checked check(
            Partition partition,
            ByteBuffer batches,
            WorkBudget work,
            TransactionalWrites transaction,
            RecordCheck schemas)
            throws SlowWriteException {
        if (work.isOnLoop()
                && ((schemas != null && schemas.readsContent()) || recompression.isSlow(partition, batches))) {
            throw new SlowWriteException();
        }
        try {
            return checked(
                    partition, batches, validate(partition, batches, work.budget(), transaction, schemas), transaction);
        } catch (BrokerException e) {
            if (work.isLoopBudgetSpent()) {
                throw new SlowWriteException();
            }
            throw e;
        }
    }

    /**
     * Appends the dead letter in one batch. {@code max.message.bytes} does not apply: its queue has taken the record, and could
     * never finish it otherwise.
     */
    public AppendResult writeDeadLetter(Partition partition, ByteBuffer letter) {
        if (partition.log().config().diskUse() != DiskUse.DEAD_LETTERS) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_CONFIG,
                    "the dead-letter topic " + partition.id().topic()
                            + " needs errors.deadletterqueue.group.enable=true");
        }
        RecordBatch batch = RecordBatch.at(letter, 0);
        BatchValidator.validate(
                batch, InflateBudget.ofEachBatch(RecordBatch.DEFAULT_MAX_INFLATED_BYTES), partition.rulesAt(clock));
        TransactionalWrites.NONE.check(partition, batch);
        ByteBuffer stored = recompressedIfItFits(partition, batch.slice());
        AppendResult appended = partition.append(stored);
        partition.traffic().in(batch.recordCount(), stored.remaining());
        return appended;
    }

    private ByteBuffer recompressedIfItFits(Partition partition, ByteBuffer batch) {
        try {
            return recompression.apply(partition, batch);
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.MESSAGE_TOO_LARGE) {
                throw e;
            }
            return batch;
        }
    }

    /** Appends batches with all the checks of a client's records. It may wait for the schema registry, so no thread of the broker calls it. */
    public Written writeBlocking(Access access, Partition partition, ByteBuffer batches) {
        RecordCheck schemas = schemaCheck(access, partition);
        while (true) {
            try {
                int count = validate(partition, batches, newBudget(), TransactionalWrites.NONE, schemas);
                return checked(partition, batches, count, TransactionalWrites.NONE)
                        .append(Runnable::run);
            } catch (SlowWriteException e) {
                e.awaited().orElseThrow().handle((done, failure) -> done).join();
            }
        }
    }

    /** For one write. Null unless the topic validates schemas. */
    RecordCheck schemaCheck(Access access, Partition partition) {
        Optional<TopicConfig.Validation> wanted = partition.validation();
        return wanted.isEmpty() ? null : registry.get().check(access, partition, wanted.get());
    }

    private Checked checked(Partition partition, ByteBuffer batches, int count, TransactionalWrites transaction) {
        return new Checked(partition, recompression.apply(partition, batches), count, transaction.guards(partition));
    }

    private int validate(
            Partition partition,
            ByteBuffer batches,
            InflateBudget budget,
            TransactionalWrites transaction,
            RecordCheck schemas)
            throws SlowWriteException {
        RecordRules rules = partition.rulesAt(clock);
        if (schemas == null) {
            return validate(partition, batches, budget, transaction, rules);
        }
        long leftBytes = budget.leftBytes();
        int count = validate(partition, batches, budget, transaction, rules.and(schemas));
        Optional<CompletableFuture<?>> answers = schemas.endPass();
        if (answers.isPresent()) {
            budget.renew(leftBytes); // the next pass decompresses the same bytes
            throw new SlowWriteException(answers.get());
        }
        return count;
    }

    /** Validates all batches before any is stored. Returns the number of records. */
    private int validate(
            Partition partition,
            ByteBuffer batches,
            InflateBudget budget,
            TransactionalWrites transaction,
            RecordRules rules) {
        int count = 0;
        int position = 0;
        do {
            RecordBatch batch = RecordBatch.at(batches, position);
            if (batch.sizeInBytes() > partition.maxMessageBytes()) {
                throw new BrokerException(
                                ErrorCode.MESSAGE_TOO_LARGE,
                                "a batch of " + batch.sizeInBytes() + " bytes for " + partition.id() + "; allowed: "
                                        + partition.maxMessageBytes() + " bytes (max.message.bytes)")
                        .with(ErrorDetail.SETTING, "max.message.bytes");
            }
            BatchValidator.validate(batch, budget, rules);
            transaction.check(partition, batch);
            count += batch.recordCount();
            position += batch.sizeInBytes();
        } while (position < batches.limit());
        return count;
    }
}
