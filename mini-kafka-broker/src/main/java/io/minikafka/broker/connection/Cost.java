package io.minikafka.broker.connection;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Offload: what a piece of work is expected to cost, which decides whether it runs inline or on another thread. The thresholds of that
 * decision are all here. Immutable.
 */
public final class Cost {
    /** A longer request, apart from records, makes its client busy. A thousand new clients may send one at the same time. */
    public static final int MAX_LIGHT_REQUEST_BYTES = 4 << 10;

    /** A longer response makes its client busy: to copy it into the socket takes more than a tenth of a millisecond. */
    static final int MAX_LIGHT_RESPONSE_BYTES = 256 << 10;

    /** Any thread may read and serve a Kafka request of so many bytes, and make the response. */
    public static final int MAX_INLINE_REQUEST_BYTES = 16 << 10;

    /** An event loop reads so much of a Kafka fetch, and refuses all its topics, in a millisecond or two. */
    public static final int MAX_INLINE_FETCH_BYTES = 64 << 10;

    /** An event loop reads so much JSON in a millisecond or two, and writes it in a fraction of that. */
    public static final int MAX_INLINE_JSON_BYTES = 64 << 10;

    /** An event loop changes or describes so many topics in a millisecond or two. */
    private static final int MAX_INLINE_TOPICS = 100;

    /** An event loop decompresses this much at most to check records, which takes some milliseconds. */
    public static final int MAX_INLINE_INFLATED_BYTES = 4 << 20;

    /** An event loop compresses this much of a client's batches again. */
    public static final int MAX_INLINE_RECOMPRESSED_BYTES = 8 << 10;

    /** An event loop writes this much to logs at most. That takes some milliseconds, too. */
    public static final int MAX_INLINE_WRITTEN_BYTES = 4 << 20;

    /** An event loop writes to logs for so long, and a few elements more. */
    public static final long MAX_INLINE_WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Offloaded work that can yield does so after this time. */
    public static final long OFFLOADED_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** To decompress more is long work. The batches of most producers have a megabyte at most. */
    public static final int MAX_SHORT_INFLATED_BYTES = 3 << 19;

    /** To read more from a log is long work. So much takes some milliseconds. */
    public static final int MAX_SHORT_STORED_BYTES = 4 << 20;

    /** To search a longer record for a stream, or to write it in JSON, is long work. */
    public static final int MAX_SHORT_RECORD_BYTES = 256 << 10;

    /** A first record that exceeds the limit of its response is long work if it has more in JSON. */
    public static final int MAX_SHORT_JSON_BYTES = 1 << 20;

    /** Work that is always offloaded. The client's earlier tasks tell how long it takes. */
    public static final Cost HIGH = new Cost(estimate -> {});

    /** Work that may take a second, such as a regular expression for thousands of names. It runs on the thread for long work. */
    public static final Cost LONG = new Cost(CostEstimate::becameLong);

    /** Work that looks for a few records, such as a search by time. */
    public static final Cost FEW_RECORDS = ofRecords(10 << 10);

    private static final Cost INLINE = new Cost(estimate -> {});

    private final Consumer<CostEstimate> hint;

    private Cost(Consumer<CostEstimate> hint) {
        this.hint = hint;
    }

    /** Work that changes or describes so many topics. */
    public static Cost ofTopics(int topics) {
        return topics > MAX_INLINE_TOPICS ? HIGH : INLINE;
    }

    /** Work that takes a microsecond for each element of a Kafka request of so many bytes. */
    public static Cost ofRequest(long bytes) {
        return bytes > MAX_INLINE_REQUEST_BYTES ? HIGH : INLINE;
    }

    /** Work that reads the records of so many bytes of batches. It is always offloaded, because they may be compressed. */
    public static Cost ofRecords(long bytes) {
        return new Cost(estimate -> estimate.expectRecords(bytes));
    }

    /** Whether the work may run on the calling thread, even if that is an event loop. */
    public boolean isInline() {
        return this == INLINE;
    }

    /** Tells the estimate of a client that such work comes next. */
    public void announceTo(CostEstimate estimate) {
        hint.accept(estimate);
    }
}
