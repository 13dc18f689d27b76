package io.minikafka.broker.http.stream;

import io.minikafka.broker.request.YieldException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the events of a stream, in parts that take about 2 ms. It holds the batches of one partition in memory at a time.
 *
 * <p>Threads: any may call {@link #read}, one at a time; {@link #wake} and {@link #close} are for any thread at any time.
 */
final class StreamReader {
    private static final Logger LOG = LoggerFactory.getLogger(StreamReader.class);
    private static final long PART_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    /** Most transactions end sooner, and are not worth an event. */
    private static final int CHECKS_BEFORE_WAITING = 3;

    private static final int PART_BYTES = 64 << 10;
    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The id of an event has the offsets of all partitions. With more partitions it is sent once a part, not in each event. */
    static final int MAX_PARTITIONS_IN_EACH_ID = 16;

    private final List<PartitionTail> tails;
    private final StreamFilter filter; // null if records are sent as they are, so that its classes are not loaded
    private final StreamRequest request;
    private final String idSuffix;
    private final IntFunction<List<PartitionTail>> added;
    private final LongSupplier nanoTime;
    private final Duration timeout;
    private final Deque<PartitionTail> ready;
    private final Queue<PartitionTail> woken = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean inUse = new AtomicBoolean(); // for ever once it is closed
    private volatile boolean closing;
    private volatile boolean isCheckDue; // set by the event loop, cleared by the reading thread
    private List<ByteBuf> events = new ArrayList<>(); // of the next part; in the heap, so nobody has to release them
    private int bytes;
    private boolean ended;
    private int unfinished;
    private long scanned;
    private long matched;
    private long reportedScanned;
    private long reportedNanos;
    private boolean idPending;
    private boolean waitsForSchema;

    /**
     * Events for the client.
     *
     * @param isLast the stream ends with them
     * @param hasMore there is more to read at once
     */
    record Part(List<ByteBuf> events, boolean isLast, boolean hasMore) {}

    /**
     * Reads partitions whose ranges are set.
     *
     * @param added returns the partitions of the topic from a number on
     * @param timeout how long a stream that reads to the end waits for an open transaction
     */
    StreamReader(
            List<PartitionTail> tails,
            IntFunction<List<PartitionTail>> added,
            StreamRequest request,
            EventId ids,
            StreamFilter filter,
            LongSupplier nanoTime,
            Duration timeout) {
        this.tails = new ArrayList<>(tails);
        this.added = added;
        this.filter = filter;
        this.request = request;
        this.idSuffix = ids.suffix();
        this.nanoTime = nanoTime;
        this.timeout = timeout;
        this.ready = new ArrayDeque<>(tails);
        this.unfinished = tails.size();
        this.reportedNanos = nanoTime.getAsLong();
    }

    /** There is something new in the partition, or it was deleted. */
    void wake(PartitionTail tail) {
        woken.add(tail);
    }

    /** Makes the next part look for new partitions and open transactions. Threads: any. */
    void requestCheck() {
        isCheckDue = true;
    }

    boolean isWoken() {
        return isCheckDue || !woken.isEmpty();
    }

    /** The {@link EventId} of the present position. */
    String id() {
        StringBuilder id = new StringBuilder();
        for (PartitionTail tail : tails) {
            id.append(id.isEmpty() ? "" : ",").append(tail.number()).append(':').append(tail.nextOffset() - 1);
        }
        return id.append(idSuffix).toString();
    }

    /**
     * Makes the next part, which ends with the event that reaches {@code maxBytes}.
     *
     * @throws YieldException if that would take long, and it may not
     */
    Part read(boolean mayTakeLong, int maxBytes) {
        if (!inUse.compareAndSet(false, true)) {
            return new Part(List.of(), true, false); // nobody waits for it
        }
        try {
            readFor(mayTakeLong, Math.min(maxBytes, PART_BYTES));
            Part part = new Part(events, ended, !ready.isEmpty() && !waitsForSchema);
            events = new ArrayList<>();
            bytes = 0;
            return part;
        } finally {
            inUse.set(false);
            if (closing) {
                close();
            }
        }
    }

    private void readFor(boolean mayTakeLong, int maxBytes) {
        try {
            takeWoken();
            if (isCheckDue) {
                check();
            }
            waitsForSchema = false;
            long endNanos = nanoTime.getAsLong() + PART_NANOS;
            while (!ended
                    && !waitsForSchema
                    && !ready.isEmpty()
                    && bytes < maxBytes
                    && nanoTime.getAsLong() - endNanos < 0) {
                step(ready.peek(), mayTakeLong);
            }
            if (!ended) {
                addProgress();
            }
            if (filter != null && !waitsForSchema) {
                filter.forgetSchemas();
            }
        } catch (YieldException e) {
            if (events.isEmpty()) { // otherwise the client gets these first
                throw e;
            }
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_LEADER_OR_FOLLOWER) { // then the client gets the records from the new leader
                add(StreamEvents.failed(e));
            }
            ended = true;
        } catch (Throwable t) { // nobody else would end the response
            LOG.error("A stream failed", t);
            add(StreamEvents.failed(BrokerException.of(t)));
            ended = true;
        }
    }

    private void takeWoken() {
        for (PartitionTail tail = woken.poll(); tail != null; tail = woken.poll()) {
            tail.wokenUp();
            if (!tail.isDone() && !ready.contains(tail)) {
                ready.add(tail);
            }
        }
    }

    private void check() {
        isCheckDue = false;
        if (request.followsTopic()) {
            List<PartitionTail> more = added.apply(tails.size());
            tails.addAll(more);
            ready.addAll(more);
            unfinished += more.size();
        }
        for (PartitionTail tail : tails) {
            int checks = tail.countWaitingChecks();
            if (checks == CHECKS_BEFORE_WAITING) {
                add(StreamEvents.waiting(tail));
            }
            if (request.readsToEnd()
                    && RecordStream.CHECK_INTERVAL.multipliedBy(checks).compareTo(timeout) >= 0) {
                throw BrokerException.ofElement(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "an open transaction has held back the records of " + tail.id() + " from offset "
                                + tail.nextOffset() + " on for " + timeout.toMillis()
                                + " ms (http.request.timeout.ms), so the result would be incomplete; try again when it has ended");
            }
        }
    }

    private void step(PartitionTail tail, boolean mayTakeLong) {
        long before = tail.nextOffset();
        switch (tail.step(mayTakeLong)) {
            case RECORD -> take(tail);
            case MARKER -> add(StreamEvents.transaction(tail.number(), tail.marker()));
            case GO_ON -> {}
            case PAUSE -> ready.add(ready.poll());
            case GAP -> add(StreamEvents.gap(tail.number(), before, tail.nextOffset()));
            case IDLE -> {
                if (!tail.startWaiting()) { // look once more after the registration, so that no append is missed
                    ready.poll();
                }
            }
            case DONE -> {
                ready.poll();
                unfinished--;
                if (unfinished == 0) {
                    finish("end");
                }
            }
        }
    }

    private void take(PartitionTail tail) {
        Map<String, Json.Writer> decoded = new TreeMap<>();
        StreamFilter.Outcome outcome = StreamFilter.Outcome.LEAVE_OUT;
        if (request.includes(tail.record().timestamp())) {
            outcome = filter == null ? StreamFilter.Outcome.SEND : filter.test(tail, decoded);
        }
        if (outcome == StreamFilter.Outcome.LATER) {
            tail.unread();
            waitsForSchema = true;
            return;
        }
        scanned++;
        if (outcome == StreamFilter.Outcome.SEND) {
            send(tail, decoded);
        }
        tail.record().release();
    }

    private void send(PartitionTail tail, Map<String, Json.Writer> more) {
        matched++;
        tail.sent();
        boolean withId = tails.size() <= MAX_PARTITIONS_IN_EACH_ID;
        idPending = !withId;
        add(StreamEvents.record(withId ? Optional.of(id()) : Optional.empty(), tail, more));
        if (matched >= request.limit()) {
            finish("limit");
        }
    }

    private void addProgress() {
        if (idPending) {
            idPending = false;
            add(StreamEvents.position(id()));
        }
        long now = nanoTime.getAsLong();
        boolean due = now - reportedNanos >= PROGRESS_NANOS || ready.isEmpty();
        if (request.isSearch() && scanned > reportedScanned && due) {
            reportedScanned = scanned;
            reportedNanos = now;
            add(StreamEvents.progress(id(), counts(), positions()));
        }
    }

    private void finish(String reason) {
        add(StreamEvents.end(reason, counts(), positions()));
        ended = true;
    }

    private List<JsonObject> positions() {
        return tails.stream()
                .map(tail -> StreamEvents.positionOf(tail).with("end", tail.endOffset()))
                .toList();
    }

    private StreamEvents.Counts counts() {
        return new StreamEvents.Counts(
                scanned, matched, filter == null ? 0 : filter.skipped(), filter == null ? 0 : filter.incomparable());
    }

    private void add(ByteBuf event) {
        bytes += event.readableBytes();
        events.add(event);
    }

    /** Frees everything, at once or at the end of the part that is being read. */
    void close() {
        closing = true;
        if (inUse.compareAndSet(false, true)) {
            ready.clear();
            tails.forEach(PartitionTail::close);
        }
    }
}
