package io.minikafka.broker.overload;

import java.util.concurrent.CompletableFuture;

/**
 * Admission: a semaphore of bytes, which limits the heap for large requests from their parsing until their responses are written.
 * Requests without a permit stay as they came, in one of two {@link FairQueue}s. New clients, and those whose requests take long, are
 * in the slow one. It gets at most half of the capacity, and every second permit while the other queue has requests, too.
 *
 * <p>Threads: any; the monitor of {@code quick} guards everything.
 */
public final class LargeRequestLimiter {
    private static final int SLOW_EVERY = 2;

    private static final int OLDEST_EVERY = 4;

    private final long capacity;
    private final Lane quick = new Lane();
    private final Lane slow = new Lane();
    private int grants;

    /** The claim of one request, from {@link #acquire} until {@link #release}. */
    public static final class Permit {
        private final long bytes;
        private final boolean isSlow;
        private final CompletableFuture<Void> granted = new CompletableFuture<>();

        private Permit(long bytes, boolean isSlow) {
            this.bytes = bytes;
            this.isSlow = isSlow;
        }

        /** Completes when the request may be parsed. {@link LargeRequestLimiter#release} has to follow. */
        public CompletableFuture<Void> granted() {
            return granted;
        }
    }

    private static final class Lane {
        private final FairQueue<ClientKey, Permit> queue = new FairQueue<>(OLDEST_EVERY);
        private long held; // by its requests that have a permit

        boolean isEmpty() {
            return queue.size() == 0;
        }

        long nextBytes() {
            return queue.first().item().bytes;
        }

        Permit grant() {
            FairQueue.Entry<Permit> next = queue.next();
            long bytes = next.item().bytes;
            queue.charge(next, bytes); // to parse a byte takes some nanoseconds
            held += bytes;
            return next.item();
        }
    }

    /** @param capacity in bytes of the heap; a single request may need more */
    public LargeRequestLimiter(long capacity) {
        this.capacity = capacity;
    }

    /**
     * Queues a request for a permit.
     *
     * @param bytes that it needs of the heap; 0 if it waits for nobody
     * @param isSlow whether the last one of the client took long, or there was none
     */
    public Permit acquire(ClientKey client, long bytes, boolean isSlow) {
        Permit permit = new Permit(bytes, isSlow);
        if (bytes == 0) {
            permit.granted.complete(null);
            return permit;
        }
        synchronized (quick) {
            laneOf(permit).queue.add(permit, client, bytes);
        }
        grantFree();
        return permit;
    }

    private Lane laneOf(Permit permit) {
        return permit.isSlow ? slow : quick;
    }

    public void release(Permit permit) {
        synchronized (quick) {
            laneOf(permit).held -= permit.bytes;
        }
        grantFree();
    }

    private void grantFree() {
        for (Permit next = takeNext(); next != null; next = takeNext()) {
            next.granted.complete(null);
        }
    }

    private Permit takeNext() {
        synchronized (quick) {
            boolean slowMay = !slow.isEmpty() && fits(slow.held, slow.nextBytes(), capacity / 2);
            boolean isSlowNext = slowMay && (quick.isEmpty() || grants % SLOW_EVERY == 0);
            Lane lane = isSlowNext ? slow : quick;
            if (lane.isEmpty() || !fits(quick.held + slow.held, lane.nextBytes(), capacity)) {
                return null;
            }
            grants++;
            return lane.grant();
        }
    }

    private static boolean fits(long held, long bytes, long allowed) {
        return held == 0 || held + bytes <= allowed;
    }
}
