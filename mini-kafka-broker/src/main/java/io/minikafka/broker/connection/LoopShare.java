package io.minikafka.broker.connection;

import io.minikafka.broker.connection.ReadGate.Reason;
import io.minikafka.broker.overload.ClientKey;
import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.EventExecutor;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fair queue: one client's share of the time of its event loop. An exponential moving average of the time that the client uses in
 * each period tells whether it is busy. A light client runs at once. Busy clients share a time slice of a few milliseconds, and then queue
 * in the {@link LoopScheduler} until the loop has served everybody else. So light clients hardly wait, however many busy ones there are.
 *
 * <p>Threads: the client's event loop, unless a method says something else.
 */
public final class LoopShare {
    private static final Logger LOG = LoggerFactory.getLogger(LoopShare.class);

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** What it takes to read as much as is read at once, if the client sends at full speed. */
    private static final long READ_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    /** What a new client has needed before its first bytes come. */
    private static final long NEW_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

    /** Until then, a client may be one of thousands that come again and again. */
    private static final int KNOWN_PERIODS = 8;

    /** Clients whose large requests take longer leave capacity for those of others. */
    private static final long SLOW_REQUEST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    static final AttributeKey<LoopShare> OF_CHANNEL = AttributeKey.valueOf(LoopShare.class, "of channel");

    private final EventExecutor loop;
    private final SocketAddress peer;
    private final LongSupplier nanoTime;
    private final CostEstimate readCost = new CostEstimate();
    private final CostEstimate writeCost = new CostEstimate();
    private final Deque<Runnable> tasks = new ArrayDeque<>(); // that wait for the client's time slice
    private Runnable sliceWork = this::runWaiting;
    private long neededNanos; // in a period, on average
    private long usedNanos; // in this period
    private int periods; // until this one
    private long totalNanos;
    private long countedNanos; // of the total
    private Object countedBy; // null until somebody counts
    private long periodNanos; // when the period began
    private long startNanos; // of the work that is not counted yet
    private int depth; // of begun work inside other work
    private long queuedSinceNanos; // since when the client is queued
    private boolean queued;
    private int waits; // for the broker, that have not ended
    private long waitingSinceNanos;
    private long waitedNanos; // until then
    private volatile ClientKey address; // null until somebody asks
    private int longPeriods; // until it counts as one that sends no long requests
    private boolean slowWithLargeRequests = true; // until it has sent one

    /** The share of a connection: whatever is done for it counts together. */
    public static LoopShare of(Channel channel) {
        Attribute<LoopShare> share = channel.attr(OF_CHANNEL);
        if (share.get() == null) {
            share.set(new LoopShare(channel.eventLoop(), channel.remoteAddress(), System::nanoTime));
        }
        return share.get();
    }

    LoopShare(EventExecutor loop, SocketAddress peer, LongSupplier nanoTime) {
        this.loop = loop;
        this.peer = peer;
        this.nanoTime = nanoTime;
        this.usedNanos = NEW_NANOS;
        this.periodNanos = nanoTime.getAsLong();
    }

    /** On any thread. */
    EventExecutor loop() {
        return loop;
    }

    /** The clients of one address share a position in the fair queues. On any thread. */
    public ClientKey address() {
        if (address == null) { // most clients never wait
            address = ClientKey.of(peer);
        }
        return address;
    }

    /**
     * What a refused client still sends is read and dropped, or it might never see the reason. To be called after each read: that
     * takes time, too.
     */
    public void dropped(ConnectionMemory memory) {
        begin();
        try {
            startNanos -= READ_NANOS;
            if (!hasTime()) {
                memory.gate().pause(Reason.DISCARDING);
                tasks.add(() -> memory.gate().resume(Reason.DISCARDING));
            }
        } finally {
            end();
        }
    }

    /** Has {@code work} called in each time slice that the client has waited for. It has to call {@link #runWaiting}, too. */
    public void onSlice(Runnable work) {
        sliceWork = work;
    }

    /** Begins to count time, until {@link #end}. */
    public void begin() {
        assert loop.inEventLoop();
        if (depth++ == 0) {
            startNanos = nanoTime.getAsLong();
            long sinceNanos = startNanos - periodNanos;
            if (!queued && sinceNanos > PERIOD_NANOS) {
                // A pause of the process, or of the machine, counts as time of the client that it hits: hence the
                // average.
                long used = Math.min(usedNanos, LoopScheduler.SLICE_NANOS) * PERIOD_NANOS / sinceNanos;
                neededNanos += (used - neededNanos) / 8;
                periods++;
                usedNanos = 0;
                longPeriods = Math.max(0, longPeriods - 1);
                periodNanos = startNanos;
            }
        }
    }

    public void end() {
        if (--depth == 0) {
            use();
        }
    }

    private void use() {
        assert loop.inEventLoop();
        long now = nanoTime.getAsLong();
        long nanos = now - startNanos;
        startNanos = now;
        if (!isBusy()) {
            LoopScheduler.useLightly(nanos, now);
        }
        usedNanos += nanos;
        totalNanos += nanos;
        if (isBusy()) {
            LoopScheduler.use(this, nanos);
        }
    }

    /** What the client has needed since the last call for the same quota; 0 if that is a new one. */
    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    public long neededNanos(Object quota) {
        long needed = countedBy == quota ? totalNanos - countedNanos : 0;
        countedBy = quota;
        countedNanos = totalNanos;
        return needed;
    }

    /** The client waits for the broker until {@link #endWait}: for a time slice, for memory or for another thread. Waits may overlap. */
    public void beginWait() {
        if (waits++ == 0) {
            waitingSinceNanos = nanoTime.getAsLong();
        }
    }

    public void endWait() {
        if (--waits == 0) {
            waitedNanos += nanoTime.getAsLong() - waitingSinceNanos;
        }
    }

    /** For how long a connection has waited for the broker. That time does not count against it. */
    static long waitedNanos(Channel channel) {
        LoopShare share = channel.attr(OF_CHANNEL).get(); // null before its first bytes
        return share == null
                ? 0
                : share.waitedNanos + (share.waits == 0 ? 0 : share.nanoTime.getAsLong() - share.waitingSinceNanos);
    }

    private boolean isBusy() {
        return LoopScheduler.isBusy(Math.max(neededNanos, usedNanos));
    }

    /** The cost of its offloaded reads. On any thread. */
    public CostEstimate readCost() {
        return readCost;
    }

    /** The cost of its offloaded writes. On any thread. */
    public CostEstimate writeCost() {
        return writeCost;
    }

    public void largeRequestTook(long nanos) {
        slowWithLargeRequests = nanos > SLOW_REQUEST_NANOS;
    }

    public boolean isSlowWithLargeRequests() {
        return slowWithLargeRequests;
    }

    /** The client will need much time. To be called after {@link #begin}. */
    public void expectMuch() {
        startNanos -= READ_NANOS;
        usedNanos = Math.max(usedNanos, LoopScheduler.BUSY_NANOS + 1);
        longPeriods = KNOWN_PERIODS;
    }

    /** Whether the client may use the loop now. If not, it is queued for a time slice. */
    public boolean mayBegin() {
        if (depth > 1) { // it has begun with something else
            return hasTime();
        }
        if (!queued && isBusy()) {
            LoopScheduler.beginAlone(this);
        }
        // With half a slice left, requests that came together are served together.
        return mayUse(LoopScheduler.SLICE_NANOS / 2);
    }

    /** As {@link #mayBegin}, for a client that may be using the loop already: reading a response at once frees its next request. */
    public boolean mayResume() {
        return depth > 0 ? hasTime() : mayBegin();
    }

    /** Whether the client may continue after a part of its work. If not, it is queued for a time slice. */
    public boolean hasTime() {
        use();
        return mayUse(LoopScheduler.SLICE_NANOS);
    }

    private boolean mayUse(long limitNanos) {
        assert loop.inEventLoop();
        if (!queued && isBusy() && LoopScheduler.areOver(limitNanos)) {
            queued = true;
            queuedSinceNanos = startNanos;
            beginWait();
            LoopScheduler.add(loop, this::next, address(), estimatedCost());
        }
        return !queued;
    }

    /** Its estimated cost. What a new one has used says little: Java may have loaded classes for it. */
    private long estimatedCost() {
        if (longPeriods > 0) {
            return LoopScheduler.SLICE_NANOS;
        }
        return Math.min(usedNanos, periods >= KNOWN_PERIODS ? neededNanos : LoopScheduler.BUSY_NANOS);
    }

    /** Runs {@code task} now, or in the client's next time slice. */
    public void run(Runnable task) {
        run(0, task);
    }

    /** As {@link #run(Runnable)}, for a task that sends so many bytes. */
    public void run(int bytes, Runnable task) {
        begin();
        try {
            if (bytes > Cost.MAX_LIGHT_RESPONSE_BYTES) {
                expectMuch();
            }
            if (mayBegin()) {
                task.run();
            } else {
                tasks.add(task);
            }
        } finally {
            end();
        }
    }

    /** Runs {@code task} even if the client has no time left. The time counts. */
    public void runNow(Runnable task) {
        begin();
        try {
            task.run();
        } finally {
            end();
        }
    }

    /** Runs all {@code more} tasks together, now or in the client's next time slice. */
    public void runAll(Queue<Runnable> more) {
        begin();
        try {
            for (Runnable task = more.poll(); task != null; task = more.poll()) {
                tasks.add(task);
            }
            if (mayBegin()) {
                sliceWork.run();
            }
        } finally {
            end();
        }
    }

    private void next() {
        queued = false;
        endWait();
        periodNanos += nanoTime.getAsLong() - queuedSinceNanos; // the period resumes where the client had to stop
        runNow(sliceWork);
    }

    /** Runs the tasks that have waited for this time slice, as far as there is time. */
    public void runWaiting() {
        while (!tasks.isEmpty() && hasTime()) {
            try {
                tasks.poll().run();
            } catch (Throwable t) { // as an event loop does: those behind it would wait for ever
                LOG.error("A task for a client failed", t);
            }
        }
    }
}
