package io.minikafka.producer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;

/**
 * Limits the memory of all batches to {@code buffer.memory}. Arrays of the common sizes are reused. Threads wait if
 * there is too little memory, and get it in the order in which they came.
 *
 * <p>Threads: any.
 */
final class MemoryPool {
    /**
     * A waiting thread is woken when 1/64 of the memory is free. If it were woken for each batch, a sender that is
     * faster than the broker would sleep and wake for each: with batch.size=0 that took 18 instead of 14 µs of CPU time
     * for a record.
     */
    private static final int WAKE_SHARE = 64;
    /**
     * After this time a thread is woken as soon as its own bytes are free, because a partition without a leader may keep the rest
     * of the memory for long.
     */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final long limitBytes;
    private final BatchSizes sizes;
    private final ReentrantLock lock = new ReentrantLock();
    private final TreeMap<Integer, Deque<byte[]>> idle =
            new TreeMap<>(); // by length; guarded by lock, like all fields below
    private final Deque<Waiter> waiting = new ArrayDeque<>();
    private long availableBytes; // without the idle arrays; negative if a split has overdrawn it
    private long idleBytes;
    private boolean closed;
    private volatile boolean hasWaiting; // written under lock
    private volatile LongConsumer onWaited = nanos -> {}; // set once, before the first record

    private static final class Waiter {
        final Condition turn;
        long wakeAtBytes; // of unused memory

        Waiter(Condition turn, long wakeAtBytes) {
            this.turn = turn;
            this.wakeAtBytes = wakeAtBytes;
        }
    }

    MemoryPool(long limitBytes, BatchSizes sizes) {
        this.limitBytes = limitBytes;
        this.sizes = sizes;
        this.availableBytes = limitBytes;
    }

    /** {@code listener} gets the duration of each wait for memory, in nanoseconds. */
    void onWaited(LongConsumer listener) {
        onWaited = listener;
    }

    long limitBytes() {
        return limitBytes;
    }

    int waitingThreads() {
        lock.lock();
        try {
            return waiting.size();
        } finally {
            lock.unlock();
        }
    }

    /** Whether a thread waits for memory. Needs no lock. */
    boolean hasWaiting() {
        return hasWaiting;
    }

    /** The memory that is free, including idle arrays, in bytes. */
    long unusedBytes() {
        lock.lock();
        try {
            return Math.max(0, availableBytes + idleBytes);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns an array of {@code bytes} bytes with any content.
     *
     * @param maxWaitNanos 0 or less does not wait
     * @param onWaiting called once before waiting; must not wait itself
     * @throws BufferExhaustedException if there is not enough memory in time
     * @throws IllegalStateException if the pool is closed
     */
    byte[] allocate(int bytes, long maxWaitNanos, Runnable onWaiting) throws InterruptedException {
        byte[] reused = acquire(bytes, maxWaitNanos, onWaiting);
        return reused != null ? reused : newArray(bytes);
    }

    /** As {@link #allocate}, but returns null instead of waiting or failing. */
    byte[] tryAllocate(int bytes) {
        byte[] reused;
        lock.lock();
        try {
            if (closed || hasWaiting || !reserve(bytes)) {
                return null;
            }
            reused = reusable(bytes);
        } finally {
            lock.unlock();
        }
        return reused != null ? reused : newArray(bytes);
    }

    /** As {@link #allocate}, for memory that the caller allocates itself. {@link #adjust} gives it back. */
    void charge(int bytes, long maxWaitNanos, Runnable onWaiting) throws InterruptedException {
        var unused = acquire(bytes, maxWaitNanos, onWaiting);
    }

    /** As {@link #charge}, but never waits, overtakes waiting threads, and also works after {@link #close}. */
    boolean tryCharge(int bytes) {
        lock.lock();
        try {
            return takeAvailable(bytes);
        } finally {
            lock.unlock();
        }
    }

    /** Gives back memory. A negative amount takes memory, even if it is not free. */
    void adjust(long freedBytes) {
        lock.lock();
        try {
            availableBytes += freedBytes;
            wakeFirst();
        } finally {
            lock.unlock();
        }
    }

    /** Returns an array to the pool. {@code reusable}: no other thread reads it any more. */
    void release(byte[] array, boolean reusable) {
        lock.lock();
        try {
            if (reusable && sizes.isCommon(array.length)) {
                idle.computeIfAbsent(array.length, length -> new ArrayDeque<>()).push(array);
                idleBytes += array.length;
            } else {
                availableBytes += array.length;
            }
            wakeFirst();
        } finally {
            lock.unlock();
        }
    }

    /** Fails the threads that wait, and all later ones, with an {@link IllegalStateException}. */
    void close() {
        lock.lock();
        try {
            closed = true;
            availableBytes += idleBytes;
            idleBytes = 0;
            idle.clear();
            wakeFirst();
        } finally {
            lock.unlock();
        }
    }

    /** Reserves the bytes. Returns an idle array of this size, or null. */
    private byte[] acquire(int bytes, long maxWaitNanos, Runnable onWaiting) throws InterruptedException {
        lock.lock();
        try {
            if (!waiting.isEmpty() || !reserve(bytes)) {
                return awaitTurn(bytes, maxWaitNanos, onWaiting);
            }
            return reusable(bytes);
        } finally {
            lock.unlock();
        }
    }

    private byte[] awaitTurn(int bytes, long maxWaitNanos, Runnable onWaiting) throws InterruptedException {
        if (maxWaitNanos <= 0) {
            throw new BufferExhaustedException("no " + bytes + " bytes are free of the " + limitBytes
                    + " bytes of buffer.memory, and this send may not wait");
        }
        Waiter waiter = new Waiter(lock.newCondition(), Math.max(bytes, limitBytes / WAKE_SHARE));
        waiting.addLast(waiter);
        hasWaiting = true;
        long leftNanos = maxWaitNanos;
        try {
            onWaiting.run();
            while (waiting.peekFirst() != waiter || !reserve(bytes)) {
                if (leftNanos <= 0) {
                    throw new BufferExhaustedException(
                            "no " + bytes + " bytes came free within " + TimeUnit.NANOSECONDS.toMillis(maxWaitNanos)
                                    + " ms (max.block.ms) of the " + limitBytes + " bytes of buffer.memory");
                }
                long waitNanos = waiter.wakeAtBytes > bytes ? Math.min(leftNanos, PATIENCE_NANOS) : leftNanos;
                leftNanos -= waitNanos - waiter.turn.awaitNanos(waitNanos);
                waiter.wakeAtBytes = bytes;
            }
            return reusable(bytes);
        } finally {
            waiting.remove(waiter);
            hasWaiting = !waiting.isEmpty();
            wakeFirst();
            onWaited.accept(maxWaitNanos - leftNanos);
        }
    }

    /** Reserves {@code bytes} if they are free. Drops idle arrays of another size if needed. */
    private boolean reserve(int bytes) {
        assert lock.isHeldByCurrentThread();
        if (closed) {
            throw new IllegalStateException("the producer is closed");
        }
        if (idle.containsKey(bytes)) {
            return true; // taken by reusable()
        }
        return takeAvailable(bytes);
    }

    private boolean takeAvailable(int bytes) {
        while (availableBytes < bytes && !idle.isEmpty()) {
            availableBytes += reusable(idle.lastKey()).length;
        }
        if (availableBytes < bytes) {
            return false;
        }
        availableBytes -= bytes;
        return true;
    }

    private byte[] reusable(int bytes) {
        Deque<byte[]> arrays = idle.get(bytes);
        if (arrays == null) {
            return null;
        }
        if (arrays.size() == 1) {
            idle.remove(bytes);
        }
        idleBytes -= bytes;
        return arrays.pop();
    }

    private byte[] newArray(int bytes) {
        try {
            return new byte[bytes];
        } catch (OutOfMemoryError e) {
            adjust(bytes);
            throw e;
        }
    }

    private void wakeFirst() {
        assert lock.isHeldByCurrentThread();
        Waiter first = waiting.peekFirst();
        if (first != null && (closed || unusedBytes() >= first.wakeAtBytes)) {
            first.turn.signal();
        }
    }
}
