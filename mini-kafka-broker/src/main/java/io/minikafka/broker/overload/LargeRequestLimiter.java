package io.minikafka.broker.overload;

import java.util.concurrent.CompletableFuture;

/**
 * Limits the heap for large requests, from when they are read until their answers are written. The others stay as they came until
 * there is room for them, and take turns as in {@link FairQueue}. New clients, and those whose requests take long, may only have half
 * of the room, and every second turn if others wait, too.
 *
 * <p>Threads: any; the monitor of {@code quick} guards everything.
 */
public final class LargeRequestLimiter {
    private static final int TURNS_OF_SLOW = 2;

    private static final int TURNS_BY_AGE = 4;

    private final long limit;
    private final Line quick = new Line();
    private final Line slow = new Line();
    private int turns;

    /** A request, from when it wants to begin until it has ended. */
    public static final class Read {
        private final long bytes;
        private final boolean isSlow;
        private final CompletableFuture<Void> begun = new CompletableFuture<>();

        private Read(long bytes, boolean isSlow) {
            this.bytes = bytes;
            this.isSlow = isSlow;
        }

        /** Completes when the request may be read. {@link LargeRequestLimiter#end} has to follow. */
        public CompletableFuture<Void> begun() {
            return begun;
        }
    }

    private static final class Line {
        private final FairQueue<ClientKey, Read> waiting = new FairQueue<>(TURNS_BY_AGE);
        private long held; // by its requests that have begun

        boolean isEmpty() {
            return waiting.size() == 0;
        }

        long nextBytes() {
            return waiting.first().client().bytes;
        }

        Read begin() {
            FairQueue.Place<ClientKey, Read> next = waiting.next();
            long bytes = next.client().bytes;
            waiting.used(next, bytes); // to read a byte takes some nanoseconds
            held += bytes;
            return next.client();
        }
    }

    /** @param limit in bytes of the heap; a single request may need more */
    public LargeRequestLimiter(long limit) {
        this.limit = limit;
    }

    /**
     * A request of a client of {@code address} wants to begin.
     *
     * @param bytes that it needs of the heap; 0 if it waits for nobody
     * @param isSlow whether the last one of the client took long, or there was none
     */
    public Read begin(ClientKey address, long bytes, boolean isSlow) {
        Read read = new Read(bytes, isSlow);
        if (bytes == 0) {
            read.begun.complete(null);
            return read;
        }
        synchronized (quick) {
            lineOf(read).waiting.add(read, address, bytes);
        }
        beginNext();
        return read;
    }

    private Line lineOf(Read read) {
        return read.isSlow ? slow : quick;
    }

    public void end(Read read) {
        synchronized (quick) {
            lineOf(read).held -= read.bytes;
        }
        beginNext();
    }

    private void beginNext() {
        for (Read next = takeNext(); next != null; next = takeNext()) {
            next.begun.complete(null);
        }
    }

    private Read takeNext() {
        synchronized (quick) {
            boolean slowMay = !slow.isEmpty() && fits(slow.held, slow.nextBytes(), limit / 2);
            boolean isSlowsTurn = slowMay && (quick.isEmpty() || turns % TURNS_OF_SLOW == 0);
            Line line = isSlowsTurn ? slow : quick;
            if (line.isEmpty() || !fits(quick.held + slow.held, line.nextBytes(), limit)) {
                return null;
            }
            turns++;
            return line.begin();
        }
    }

    private static boolean fits(long held, long bytes, long allowed) {
        return held == 0 || held + bytes <= allowed;
    }
}
