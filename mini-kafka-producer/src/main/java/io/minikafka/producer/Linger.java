package io.minikafka.producer;

import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a batch leaves that is not full. With {@code linger.ms}, it waits for that time. Otherwise this is Nagle's algorithm:
 * a batch leaves at once if nothing is in flight to its broker, and the records that come during a request share the next one. There
 * are three additions:
 *
 * <ul>
 *   <li>A batch on which a thread blocks does not wait, except for other threads that block; see {@link ReturningCallers}.
 *   <li>A slow response is not awaited for long; see {@link BrokerConnection#sharingNanos}.
 *   <li>A producer that compresses or has transactions lets a batch on which no thread blocks wait for a fixed time.
 * </ul>
 *
 * <p>Threads: the event loop, unless a method says otherwise.
 */
final class Linger {
    static final long MAX_SHARING_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** False with {@code linger.ms}. */
    final boolean choosesItself;

    private final long fixedNanos;
    private final ReturningCallers callers = new ReturningCallers();
    private long gatheringNanos; // how much longer this turn's batches wait for the returning callers
    private boolean hasGathered; // whether that wait has ended with this turn
    private boolean needsTimer; // whether a caller can return without waking the sender
    private boolean hasHeld; // whether this turn has left a batch for the next request

    /** Whether a turn is due at the latest when a new batch may leave, so that the batch need not wake the event loop. */
    private volatile boolean looksAgain; // written by the event loop

    Linger(long fixedNanos, boolean choosesItself) {
        this.fixedNanos = fixedNanos;
        this.choosesItself = choosesItself;
    }

    /** Counts a record that is in its batch, and returns whether the sender has to run because of it. Any thread may call it. */
    boolean needsSender(boolean hasBegunBatch) {
        int missing = callers.returned();
        return missing == 0 || (missing < 0 && hasBegunBatch && !looksAgain);
    }

    /** Whether the sender has to run because a thread blocks on an open batch. Any thread may call it. */
    boolean endsForBlockedThread() {
        return choosesItself && callers.missing() == 0;
    }

    /** Call it before the records of the response complete. A turn has to follow. */
    void responded(int blockedThreads, long latencyNanos, long nowNanos) {
        if (choosesItself) {
            callers.released(blockedThreads, latencyNanos, nowNanos);
        }
    }

    /** Call it before the sender looks at the queues. */
    void beginTurn(long nowNanos) {
        looksAgain = false;
        hasHeld = false;
        boolean wasGathering = callers.isWaiting();
        gatheringNanos = callers.delayNanos(nowNanos);
        hasGathered = wasGathering && gatheringNanos == 0;
        needsTimer = callers.missing() > 1;
    }

    /** The time until the batch may be sent, if no response or record comes earlier. */
    long delayNanos(ProducerBatch batch, Optional<BrokerConnection> leader, long nowNanos) {
        long lingerNanos = Math.max(0, batch.createdNanos + fixedNanos - nowNanos);
        if (!choosesItself) {
            return lingerNanos;
        }
        boolean isAwaited = batch.blockedThreads() > 0;
        long sharingNanos = leader.filter(broker -> !broker.hasPassed(batch))
                .filter(broker -> !isAwaited || broker.hasBlockedThreads())
                .map(broker -> broker.sharingNanos(nowNanos))
                .orElse(0L);
        hasHeld |= sharingNanos > 0;
        return Math.max(Math.max(gatheringNanos, sharingNanos), isAwaited || hasGathered ? 0 : lingerNanos);
    }

    /** Returns the longest time until the next turn, given the one that the batches need. */
    long endTurn(long delayNanos, Collection<BrokerConnection> brokers, long nowNanos) {
        long untilNanos = needsTimer ? Math.min(delayNanos, gatheringNanos) : delayNanos;
        if (hasHeld) {
            long sharingNanos = PartitionQueue.NEVER;
            for (BrokerConnection broker : brokers) {
                sharingNanos = Math.min(sharingNanos, broker.sharingNanos(nowNanos));
            }
            looksAgain = sharingNanos > 0;
            untilNanos = sharingNanos > 0 ? Math.min(untilNanos, sharingNanos) : untilNanos;
        }
        return untilNanos;
    }
}
