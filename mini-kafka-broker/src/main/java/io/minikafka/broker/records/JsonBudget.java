package io.minikafka.broker.records;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.request.YieldException;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;

/**
 * Offload: the work budget of one response with records, by their size in JSON and as stored. Off the thread for long work, the limits
 * are narrow until the response has a record; above them, the work yields.
 *
 * <p>Threads: one at a time.
 */
public final class JsonBudget {
    private static final int MAX_INFLATED_BYTES =
            (int) Math.min(RecordBatch.DEFAULT_MAX_INFLATED_BYTES, HeapBudgets.JSON_INFLATED.bytes());

    private final InflateBudget inflating;
    private final boolean mayTakeLong;
    private final long firstAsJson;
    private long leftAsJson;
    private long leftAsRecords;
    private long stored;
    private boolean anyTaken;

    /** @param firstJsonBytes what the first record may have, even if it is more than all together */
    JsonBudget(long firstJsonBytes, long jsonBytes, long recordBytes, boolean mayTakeLong) {
        int inflated = mayTakeLong ? MAX_INFLATED_BYTES : Math.min(MAX_INFLATED_BYTES, Cost.MAX_SHORT_INFLATED_BYTES);
        this.inflating = new InflateBudget(inflated, inflated, "one answer in JSON");
        this.mayTakeLong = mayTakeLong;
        this.firstAsJson = firstJsonBytes;
        this.leftAsJson = jsonBytes;
        this.leftAsRecords = recordBytes;
    }

    /** So many bytes are read from the log next. */
    public void read(int storedBytes) {
        stored += storedBytes;
        requireTime();
    }

    /** @throws YieldException if there is no record yet, and it would take long to find one */
    void requireTime() {
        if (!mayTakeLong && !anyTaken && (inflating.isSpent() || stored > Cost.MAX_SHORT_STORED_BYTES)) {
            throw YieldException.longWork();
        }
    }

    /** The next record is long work if it has more in JSON. */
    long maxShortJson() {
        return mayTakeLong || anyTaken ? Long.MAX_VALUE : firstAsJson;
    }

    /**
     * Reserves capacity for a record, and returns false if there is none. Then there is none for later records either. The
     * first record may exceed the limit of stored bytes.
     */
    boolean take(long jsonBytes, long recordBytes) {
        boolean recordFits = recordBytes <= leftAsRecords || !anyTaken;
        boolean jsonFits = leftAsJson >= 0 && jsonBytes <= (anyTaken ? leftAsJson : firstAsJson);
        leftAsJson = jsonFits && recordFits ? Math.max(0, leftAsJson - jsonBytes) : -1;
        leftAsRecords -= recordBytes;
        anyTaken |= leftAsJson >= 0;
        return leftAsJson >= 0;
    }

    /** A search has passed a record. The response may end there, as after a record that it has. */
    void passed() {
        anyTaken = true;
    }

    /** Whether the response has records. */
    boolean anyTaken() {
        return anyTaken;
    }

    /** Limits the decompression of all batches, whether their records are returned or skipped. */
    InflateBudget inflating() {
        return inflating;
    }
}
