package io.minikafka.broker.log.segment;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Counts the users of a segment's files. At first there is one, the owner, who keeps them open until it {@linkplain #lend lends}
 * them.
 *
 * <p>Threads: any.
 */
final class Holders {
    /** Replaces the count while {@link #alone} runs. */
    private static final int ALONE = -1;

    private static final AtomicIntegerFieldUpdater<Holders> COUNT =
            AtomicIntegerFieldUpdater.newUpdater(Holders.class, "count");

    private volatile int count = 1;
    private volatile ReentrantLock ownersLock; // null unless the owner uses the files without adding itself
    private volatile boolean isLent;
    private boolean areGone; // guarded by the monitor

    /** From now on the owner adds itself as a user whenever it uses the files. */
    void lend() {
        ownersLock = null;
        isLent = true;
    }

    /** The same, except while it holds {@code lock}. */
    void lend(ReentrantLock lock) {
        ownersLock = lock;
        isLent = true;
    }

    /** Before the owner leaves: after that, a count of one is a real user. */
    void endLending() {
        isLent = false;
    }

    /** Whether the owner has lent the files for good. */
    boolean isOwnerDone() {
        return isLent && ownersLock == null && !areGone;
    }

    /** For whoever has removed the last user. */
    void markGone() {
        areGone = true;
    }

    boolean areGone() {
        return areGone;
    }

    /** Adds a user. Returns false if there are none any more. Waits while {@link #alone} runs. */
    boolean tryAdd() {
        int before = count();
        while (before > 0) {
            if (COUNT.compareAndSet(this, before, before + 1)) {
                return true;
            }
            before = count();
        }
        return false;
    }

    /** Removes a user. Returns how many are left. */
    int remove() {
        int before = count();
        while (!COUNT.compareAndSet(this, before, before - 1)) {
            before = count();
        }
        return before - 1;
    }

    int count() {
        int now = count;
        while (now == ALONE) {
            Thread.onSpinWait();
            now = count;
        }
        return now;
    }

    /** Runs {@code task} if nobody uses the files. It must be short, because new users wait for it in a loop. */
    void ifUnused(Runnable task) {
        if (!isLent || count != 1) {
            return;
        }
        ReentrantLock lock = ownersLock;
        if (lock == null) {
            alone(task);
        } else if (!lock.isHeldByCurrentThread() && lock.tryLock()) {
            try {
                alone(task);
            } finally {
                lock.unlock();
            }
        }
    }

    private void alone(Runnable task) {
        if (COUNT.compareAndSet(this, 1, ALONE)) {
            try {
                if (isLent) { // the owner may have left meanwhile
                    task.run();
                }
            } finally {
                count = 1;
            }
        }
    }
}
