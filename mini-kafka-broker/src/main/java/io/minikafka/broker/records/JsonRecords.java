package io.minikafka.broker.records;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.RegionTransactions;
import io.minikafka.broker.log.RegionTransactions.Outcome;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.YieldException;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.rpc.Json;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/** Converts stored batches to JSON records, as many as fit into an answer. */
public final class JsonRecords {
    /** Reserved for the envelope, and for each element in it. */
    private static final int ENVELOPE_BYTES = 1024;

    private static final int ELEMENT_BYTES = 1024;

    /** To make an answer of so much takes a few milliseconds, in which hundreds of other clients may wait for theirs. */
    public static final int MAX_RECORD_BYTES = 1 << 18;

    /** A longer record is alone in its answer. */
    private static final int MAX_JSON_BYTES = 1 << 18;

    /** What a record, and each of its headers, takes in the heap beside its bytes. */
    private static final int OBJECT_BYTES = 64;

    private final int maxFrameBytes;
    private final LongSupplier room;

    /** @param room the memory that is left for answers, of which one answer gets a part */
    public JsonRecords(int maxFrameBytes, LongSupplier room) {
        this.maxFrameBytes = (int) Math.min(maxFrameBytes, HeapBudgets.JSON_RESPONSE.bytes());
        this.room = room;
    }

    /**
     * The budget of one answer. It throws a {@link YieldException} if that takes long, and the client's reading may not.
     *
     * @param askedBytes {@code maxBytes} of the request. Another broker has cut that to the quota of its own client
     */
    public JsonBudget newBudget(int elements, int askedBytes, Client client) {
        boolean mayTakeLong = client.mayTakeLong();
        int allowed = Math.min(MAX_JSON_BYTES, client.isBroker() ? askedBytes : client.maxReadBytes());
        long max = maxFrameBytes - ENVELOPE_BYTES - (long) ELEMENT_BYTES * elements;
        return new JsonBudget(
                mayTakeLong ? max : Math.min(max, Cost.MAX_SHORT_JSON_BYTES),
                Math.min(Math.min(max, allowed), room.getAsLong() / 2),
                MAX_RECORD_BYTES,
                mayTakeLong);
    }

    /** Some records, and the offset after the last batch that was read for them. */
    public record Page(List<JsonRecord> records, long nextOffset) {}

    /**
     * Returns the records of {@code region} from {@code offset} on, until the budget is used up. Leaves out markers, and
     * with {@code read_committed} aborted transactions. Otherwise records of open and aborted transactions say so.
     *
     * @throws BrokerException {@link ErrorCode#MESSAGE_TOO_LARGE} if not even the first one fits,
     *     {@link ErrorCode#CORRUPT_MESSAGE} if a batch on disk is damaged,
     *     {@link ErrorCode#UNSUPPORTED_COMPRESSION_TYPE} if the library that decompresses one is missing
     */
    Page read(LogRegion region, long offset, IsolationLevel isolation, JsonBudget budget) {
        return read(region, from -> Math.max(from, offset), isolation, budget);
    }

    /** What a read does with a record. */
    enum Choice {
        TAKE,
        PASS,
        /** The page ends before it. */
        STOP
    }

    /** The same for some of the records. {@code wanted} returns the first such offset from a given one on, or {@link Long#MAX_VALUE}. */
    public Page read(LogRegion region, LongUnaryOperator wanted, IsolationLevel isolation, JsonBudget budget) {
        return read(region, wanted, record -> Choice.TAKE, isolation, budget);
    }

    /** The same for those of them that a search takes. */
    Page read(
            LogRegion region,
            LongUnaryOperator wanted,
            Function<RecordCursor, Choice> search,
            IsolationLevel isolation,
            JsonBudget budget) {
        List<JsonRecord> records = new ArrayList<>();
        long nextOffset = wanted.applyAsLong(0);
        RegionTransactions transactions = region.transactions();
        for (RecordBatch batch : RecordBatches.in(region.readFully())) {
            if (!batch.isCrcValid()) {
                if (!records.isEmpty()) {
                    return new Page(records, nextOffset); // the next request gets the error
                }
                throw new BrokerException(
                        ErrorCode.CORRUPT_MESSAGE, "the batch at offset " + batch.baseOffset() + " is damaged on disk");
            }
            Outcome outcome = transactions.next(batch);
            boolean isHidden = outcome == Outcome.ABORTED && isolation == IsolationLevel.READ_COMMITTED;
            if (isHidden || batch.isControl() || wanted.applyAsLong(batch.baseOffset()) > batch.lastOffset()) {
                nextOffset = batch.nextOffset();
                continue;
            }
            try (RecordCursor cursor = batch.records(budget.inflating())) {
                while (cursor.next()) {
                    long next = wanted.applyAsLong(cursor.offset());
                    if (next > batch.lastOffset()) {
                        break;
                    }
                    if (next > cursor.offset()) {
                        continue;
                    }
                    Choice choice = search.apply(cursor);
                    if (choice == Choice.STOP) {
                        return new Page(records, cursor.offset());
                    }
                    if (choice == Choice.PASS) {
                        budget.passed();
                        nextOffset = cursor.offset() + 1;
                        continue;
                    }
                    JsonRecord record = inJson(cursor, outcome);
                    long size = sizeOf(record, budget.maxShortJson());
                    if (!budget.take(size, cursor.sizeInBytes() + OBJECT_BYTES * (1L + cursor.headerCount()))) {
                        requireRoomForFirst(records, record, size);
                        return new Page(records, record.offset);
                    }
                    records.add(record);
                    nextOffset = record.offset + 1;
                }
            } catch (BrokerException e) {
                budget.requireTime();
                boolean laterThen = budget.inflating().isSpent() && budget.anyTaken();
                if (!records.isEmpty() || laterThen) {
                    return new Page(records, nextOffset); // as above
                }
                throw e;
            }
            nextOffset = batch.nextOffset();
        }
        return new Page(records, nextOffset);
    }

    private static JsonRecord inJson(RecordCursor cursor, Outcome outcome) {
        checkHeaders(cursor);
        return new JsonRecord(
                cursor.offset(), cursor.timestamp(), cursor.key(), cursor.value(), cursor.headers(), inJson(outcome));
    }

    private static void checkHeaders(RecordCursor record) {
        if (record.headerCount() > JsonRecord.MAX_RETURNED_HEADERS) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "the record at offset " + record.offset() + " has " + record.headerCount()
                            + " headers; allowed as JSON: " + JsonRecord.MAX_RETURNED_HEADERS
                            + "; the format \"batches\" can carry it");
        }
    }

    /** What a record in JSON says of its transaction. */
    public static Optional<String> inJson(Outcome outcome) {
        return switch (outcome) {
            case READABLE -> Optional.empty();
            case ABORTED -> Optional.of(JsonRecord.ABORTED);
            case OPEN -> Optional.of(JsonRecord.OPEN);
        };
    }

    private void requireRoomForFirst(List<JsonRecord> records, JsonRecord refused, long size) {
        int allowed = maxFrameBytes - ENVELOPE_BYTES - ELEMENT_BYTES;
        if (size > allowed && records.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "the record at offset " + refused.offset + " is " + size
                            + " bytes long as JSON; allowed in one answer: " + allowed
                            + "; the format \"batches\" can carry it");
        }
    }

    private static long sizeOf(JsonRecord record, long maxQuickBytes) {
        CountingStream counter = new CountingStream(maxQuickBytes);
        Json.writeToMemory(counter, record);
        return counter.count + 1; // and a comma
    }

    private static final class CountingStream extends OutputStream {
        private final long maxQuickBytes;
        private long count;

        CountingStream(long maxQuickBytes) {
            this.maxQuickBytes = maxQuickBytes;
        }

        @Override
        public void write(int b) {
            add(1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            add(length);
        }

        private void add(int bytes) {
            count += bytes;
            if (count > maxQuickBytes) {
                throw YieldException.longWork();
            }
        }
    }
}
