package io.minikafka.broker.http;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.LoopShare;
import io.netty.handler.codec.http.HttpObject;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Fair queue: processes what an HTTP connection has read in the client's time slices, in FIFO order. It holds parts of requests, and
 * bytes that are not decoded yet.
 *
 * <p>Threads: the channel's event loop.
 */
final class HttpInbox {
    /** What a part takes in the heap, without its headers. */
    private static final int BYTES_PER_PART = 500;

    /** One or two short requests. While it is queued, a decoded request would take ten times as much as its bytes. */
    private static final int HEAD_PIECE_BYTES = 128;

    private static final int BODY_PIECE_BYTES = 16 << 10;

    private final HttpBytes bytes;
    private final LoopShare loopShare;
    private final ConnectionMemory memory;
    private final BooleanSupplier mayTake;
    private final Predicate<HttpObject> taker;
    private final Deque<HttpObject> parts = new ArrayDeque<>();
    private boolean taking;

    /**
     * @param bytes which become parts in the client's time slices
     * @param mayTake whether the next part can be processed now
     * @param taker processes one part, which is a borrow, and says whether more parts of its request are to come
     */
    HttpInbox(
            HttpBytes bytes,
            LoopShare loopShare,
            ConnectionMemory memory,
            BooleanSupplier mayTake,
            Predicate<HttpObject> taker) {
        this.bytes = bytes;
        this.loopShare = loopShare;
        this.memory = memory;
        this.mayTake = mayTake;
        this.taker = taker;
    }

    void add(HttpObject part) {
        parts.add(part);
    }

    /** Counts the memory of what has to wait. */
    void countWaiting() {
        if (!taking && !isEmpty()) {
            bytes.shrink();
            memory.keepQueued(bytes.size() + (long) parts.size() * BYTES_PER_PART);
        }
    }

    boolean isEmpty() {
        return parts.isEmpty() && bytes.size() == 0;
    }

    /** Processes what can be processed. A response that is sent meanwhile calls this method again, which then returns false. */
    boolean take() {
        if (taking) {
            return false;
        }
        taking = true;
        loopShare.begin();
        try {
            if (bytes.size() > Cost.MAX_LIGHT_REQUEST_BYTES) {
                loopShare.expectMuch();
            }
            boolean mayResume = !isEmpty() && loopShare.mayBegin();
            boolean isReceiving = false;
            while (mayResume && mayTake.getAsBoolean() && hasPart(isReceiving)) {
                HttpObject part = parts.poll();
                try {
                    isReceiving = taker.test(part);
                } finally {
                    ReferenceCountUtil.release(part);
                }
                // Finish a request that has begun. Ask for time only if more is left: that could queue the client.
                mayResume = isReceiving || isEmpty() || loopShare.hasTime();
            }
        } finally {
            taking = false;
            loopShare.end();
            if (isEmpty()) {
                memory.noneQueued();
            }
        }
        return true;
    }

    private boolean hasPart(boolean inBody) {
        int maxBytes = inBody ? BODY_PIECE_BYTES : HEAD_PIECE_BYTES;
        boolean more = true;
        while (parts.isEmpty() && more) {
            more = bytes.decodeNext(maxBytes); // which adds the parts
            maxBytes *= 2; // the codec reads a long head from the beginning each time
        }
        return !parts.isEmpty();
    }

    void clear() {
        bytes.clear();
        parts.forEach(ReferenceCountUtil::release);
        parts.clear();
        memory.noneQueued();
    }
}
