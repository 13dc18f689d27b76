package io.minikafka.broker.storage;

import io.minikafka.broker.overload.Busy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Times the file operations of a broker. The disk <em>hangs</em> while an operation has been running for the timeout. It is <em>slow</em>
 * if one has taken half as long, and for the timeout after that. Time in which the process did not run, as when the machine sleeps, counts
 * for neither. Nor does the time that a busy disk needs for the bytes of an fsync.
 *
 * <p>Threads: any. {@code delays} guards itself and the fields below it. A quick operation takes no lock.
 */
public final class DiskWatch {
    /** Shorter operations are not remembered. */
    private static final long NOTABLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A thread that begins a slow operation so soon after the last one has hardly served anybody in between. */
    private static final long BACK_TO_BACK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A disk that is only busy still writes 20 MB/s of one file. */
    private static final long NANOS_PER_SYNCED_BYTE = 50;

    private static final long NOT_WAITING = Long.MIN_VALUE;

    /** So many ticks with fsyncs tell how long those usually take. */
    private static final int SYNC_SAMPLES = 11;

    /** What an operation does. */
    enum Kind {
        READ("a read of "),
        WRITE("a write to "),
        /** The only kind that never runs on an event loop. */
        SYNC("an fsync of "),
        ACCESS("an access to ");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    /**
     * Something slow that has ended.
     *
     * @param diskNanos how long the disk took beyond what the bytes need
     * @param heldUpNanos how long the broker may have been unable to serve others
     * @param blocks whether it may have blocked an event loop
     */
    private record Delay(long endNanos, long diskNanos, long heldUpNanos, boolean blocks) {}

    private final long timeoutNanos;
    private final long pauseNanos;
    private final LongSupplier nanoTime;
    private final Set<Operation> running = ConcurrentHashMap.newKeySet();
    private final LongAdder syncs = new LongAdder(); // since the last tick, as the next one
    private final LongAdder syncNanos = new LongAdder();
    private final Deque<Delay> delays = new ArrayDeque<>(); // that have ended within the timeout, oldest first
    private final Map<Executor, AtomicLong> probes = new LinkedHashMap<>(); // since when a task waits there
    private Delay lastBlocking; // of an operation other than a sync; null before the first
    private final long[] meanSyncNanos = new long[SYNC_SAMPLES]; // a ring
    private int nextSample;
    private boolean ticks;
    private long tickNanos;

    /** @param tick how often somebody calls {@link #tick}. After three times as long, the process counts as paused */
    public DiskWatch(Duration timeout, Duration tick, LongSupplier nanoTime) {
        this.timeoutNanos = timeout.toNanos();
        this.pauseNanos = 3 * tick.toNanos();
        this.nanoTime = nanoTime;
    }

    /** An operation that runs until it is closed. */
    public final class Operation implements AutoCloseable {
        private final Kind kind;
        private final Path path;
        private final Thread thread = Thread.currentThread();
        private final long allowedNanos;
        private volatile long startNanos = nanoTime.getAsLong(); // a pause moves it, under the lock

        private Operation(Kind kind, Path path, long allowedNanos) {
            this.kind = kind;
            this.path = path;
            this.allowedNanos = allowedNanos;
        }

        /** For how long it has been running beyond what its bytes need. */
        private long lateNanos(long now) {
            return now - startNanos - allowedNanos;
        }

        @Override
        public void close() {
            long now = nanoTime.getAsLong();
            if (now - startNanos >= NOTABLE_NANOS) {
                remember(this);
            }
            if (kind == Kind.SYNC) {
                syncNanos.add(Math.max(0, lateNanos(now)));
                syncs.increment();
            }
            running.remove(this);
        }

        private String name() {
            return kind.text + path;
        }
    }

    /** The same files, whose operations are timed. */
    public FileSystem watch(FileSystem files) {
        return new WatchedFileSystem(files, this);
    }

    Operation begin(Kind kind, Path path) {
        return begin(new Operation(kind, path, 0));
    }

    /** @param bytes written to the file since its last fsync */
    Operation beginSync(Path path, long bytes) {
        return begin(new Operation(Kind.SYNC, path, bytes * NANOS_PER_SYNCED_BYTE));
    }

    private Operation begin(Operation operation) {
        running.add(operation);
        return operation;
    }

    /** Lets the wait of a task for this thread count as a pause. Thousands of quick operations hold it up as a slow one does. */
    public void watchQueueOf(Executor thread) {
        synchronized (delays) {
            probes.put(thread, new AtomicLong(NOT_WAITING));
        }
    }

    /** Counts a wait only up to the timeout, so that a stuck thread is no excuse for ever. */
    private void probe(Executor thread, AtomicLong waitingSince) {
        long since = waitingSince.compareAndExchange(NOT_WAITING, tickNanos);
        if (since == NOT_WAITING) {
            if (!Busy.offer(thread, () -> waitingSince.set(NOT_WAITING))) {
                waitingSince.set(NOT_WAITING);
            }
        } else if (tickNanos - since >= NOTABLE_NANOS && tickNanos - since <= timeoutNanos) {
            delays.add(new Delay(tickNanos, 0, tickNanos - since, true));
        }
    }

    /** Proves that the process runs. */
    public void tick() {
        synchronized (delays) {
            tickNanos = now();
            ticks = true;
            probes.forEach(this::probe);
            long count = syncs.sumThenReset();
            if (count > 0) {
                meanSyncNanos[nextSample] = syncNanos.sumThenReset() / count;
                nextSample = (nextSample + 1) % SYNC_SAMPLES;
            }
        }
    }

    public long timeoutMs() {
        return TimeUnit.NANOSECONDS.toMillis(timeoutNanos);
    }

    /** How long an fsync usually takes, beyond what its bytes need. It is a median, so that a few slow ones do not count. */
    public long syncMs() {
        synchronized (delays) {
            long[] sorted = meanSyncNanos.clone();
            Arrays.sort(sorted);
            return TimeUnit.NANOSECONDS.toMillis(sorted[SYNC_SAMPLES / 2]);
        }
    }

    /** What hangs and for how long, in words for an operator. */
    public Optional<String> hang() {
        synchronized (delays) {
            long now = now();
            return running.stream()
                    .filter(operation -> operation.lateNanos(now) >= timeoutNanos)
                    .min(Comparator.<Operation>comparingLong(operation -> operation.startNanos - now)
                            .thenComparing(Operation::name))
                    .map(oldest -> oldest.name() + " has been running for "
                            + TimeUnit.NANOSECONDS.toSeconds(now - oldest.startNanos) + " s");
        }
    }

    public boolean isSlow() {
        synchronized (delays) {
            long now = now();
            return running.stream().anyMatch(operation -> isSlow(operation.lateNanos(now)))
                    || delays.stream().anyMatch(delay -> isSlow(delay.diskNanos));
        }
    }

    /** Whether a slow operation is running that may block an event loop. */
    public boolean mayBlockLoops() {
        synchronized (delays) {
            long now = now();
            return running.stream()
                    .anyMatch(operation -> operation.kind != Kind.SYNC && isSlow(now - operation.startNanos));
        }
    }

    /** Whether one of these threads is in a slow operation. It takes no lock. */
    boolean blocks(Predicate<Thread> threads) {
        long now = nanoTime.getAsLong();
        for (Operation operation : running) {
            if (isSlow(operation.lateNanos(now)) && threads.test(operation.thread)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The longest time for which its disk or a pause has held up this broker, now or within the timeout; 0 if nothing has. Other brokers may
     * seem that much later than they are.
     */
    public long delayMs() {
        synchronized (delays) {
            long now = now();
            long longest = 0;
            for (Delay delay : delays) {
                longest = Math.max(longest, delay.heldUpNanos);
            }
            for (Operation operation : running) {
                if (now - operation.startNanos >= NOTABLE_NANOS) {
                    longest = Math.max(longest, delayOf(operation, now).heldUpNanos);
                }
            }
            return TimeUnit.NANOSECONDS.toMillis(longest);
        }
    }

    /** Whether a pause or an operation other than a sync has lasted {@code atLeast}, and has ended at most {@code within} ago. */
    public boolean hasBlockedLoops(Duration atLeast, Duration within) {
        synchronized (delays) {
            long now = now();
            return Stream.concat(delays.stream(), running.stream().map(operation -> delayOf(operation, now)))
                    .anyMatch(delay -> delay.blocks
                            && delay.heldUpNanos >= atLeast.toNanos()
                            && now - delay.endNanos <= within.toNanos());
        }
    }

    private boolean isSlow(long nanos) {
        return nanos >= timeoutNanos / 2;
    }

    private void remember(Operation operation) {
        synchronized (delays) {
            Delay delay = delayOf(operation, now());
            delays.add(delay);
            if (operation.kind != Kind.SYNC) {
                lastBlocking = delay;
            }
        }
    }

    private Delay delayOf(Operation operation, long now) {
        long nanos = now - operation.startNanos;
        boolean continues = operation.kind != Kind.SYNC
                && lastBlocking != null
                && operation.startNanos - lastBlocking.endNanos < BACK_TO_BACK_NANOS;
        long sinceFirst = continues ? now - lastBlocking.endNanos + lastBlocking.heldUpNanos : 0;
        return new Delay(now, operation.lateNanos(now), Math.max(nanos, sinceFirst), operation.kind != Kind.SYNC);
    }

    /** Reads the clock, and brings the state up to date. Whoever comes first after a pause notices it. */
    private long now() {
        long now = nanoTime.getAsLong();
        long silence = now - tickNanos;
        if (ticks && silence > pauseNanos) {
            for (Operation operation : running) {
                long start = operation.startNanos;
                operation.startNanos = start + Math.min(silence, now - start);
            }
            delays.add(new Delay(now, 0, silence, true));
            tickNanos = now;
        }
        while (!delays.isEmpty() && now - delays.peek().endNanos > timeoutNanos) {
            delays.remove();
        }
        return now;
    }
}
