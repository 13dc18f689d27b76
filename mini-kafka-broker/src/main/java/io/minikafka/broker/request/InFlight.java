package io.minikafka.broker.request;

import io.minikafka.broker.connection.LoopShare;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Backpressure: the requests of one client that have no response yet. The window is one request, as with Kafka's muted channels, so a
 * client cannot fill the queues of other threads. A commit holds up the next request only until it is appended. Requests that may wait for
 * somebody else, such as fetches, do not hold it up at all. They are registered here, and end when the client disconnects or the broker stops.
 *
 * <p>Threads: the client's event loop, which {@link Client#inFlight} asserts.
 */
public final class InFlight {
    private static final CompletableFuture<Void> NOTHING = CompletableFuture.completedFuture(null);

    private final Channel channel;
    private final LoopShare loopShare;
    private final OrderedTasks writes = new OrderedTasks();
    private final Set<WaitingFetch> waitingFetches = new LinkedHashSet<>();
    private final List<CompletableFuture<Void>> waits = new ArrayList<>();
    private final Set<Runnable> afterRead = new LinkedHashSet<>();
    private final Deque<Runnable> blocked = new ArrayDeque<>(); // until the client can take a response
    private int requests; // that hold up the next one
    private boolean hasLargeRequest;
    private int largeResponses; // that another thread makes
    private CompletableFuture<Void> end = NOTHING; // of all that
    private Runnable onResume = () -> {};
    private Runnable onNextRequest; // null unless the latest request can end its hold early
    private boolean inRead;
    private long waitingBytes;
    private boolean heapAvailable = true; // for further requests that wait
    private boolean draining;
    private Throttle throttle; // null unless there were quotas

    InFlight(Channel channel, LoopShare loopShare) {
        this.channel = channel;
        this.loopShare = loopShare;
    }

    /** Whether the next request may be served. */
    boolean isOver() {
        return requests == 0 && largeResponses == 0;
    }

    /** The same for a request that is waiting. It may end the hold of the one before it, see {@link Exchange#earlyRelease}. */
    boolean makeWay() {
        Runnable release = onNextRequest;
        onNextRequest = null;
        if (release != null) {
            release.run();
        }
        return isOver();
    }

    void onNextRequest(Runnable release) {
        onNextRequest = release;
    }

    /** Completes when the client has the responses to all requests that hold up the next one. */
    public CompletableFuture<Void> end() {
        return end;
    }

    void beginRequest() {
        begin();
        requests++;
    }

    void endRequest() {
        requests--;
        onNextRequest = null;
        endIfOver();
    }

    /** Whether the request that begins now was read by {@link Offload#read}, which has reserved memory for it and its response. */
    boolean hasLargeRequest() {
        return hasLargeRequest;
    }

    /** Lets such a request begin. */
    void beginLarge(Runnable request) {
        hasLargeRequest = true;
        try {
            request.run();
        } finally {
            hasLargeRequest = false;
        }
    }

    /** Another thread makes a large response. */
    void beginLargeResponse() {
        begin();
        largeResponses++;
    }

    void endLargeResponse() {
        largeResponses--;
        endIfOver(); // first: a fetch that has waited may begin another large response, and so do a thousand
        responsesRead();
    }

    private void begin() {
        if (end.isDone()) {
            end = new CompletableFuture<>();
            loopShare.beginWait();
        }
    }

    private void endIfOver() {
        if (isOver()) {
            loopShare.endWait();
            end.complete(null);
            resume();
        }
    }

    /** Whether a fetch that has waited may be answered: not while the client does not read the responses that it has. */
    boolean isWritable() {
        return largeResponses == 0 && channel.isWritable();
    }

    /** Runs {@code task} once the client can take a response, or has disconnected. */
    void whenWritable(Runnable task) {
        blocked.add(task);
    }

    /** Runs {@code task} now if the client can take a response or has disconnected, and else as soon as that is so. */
    public void onceWritable(Runnable task) {
        if (isWritable() || !channel.isActive()) {
            task.run();
        } else {
            whenWritable(() -> loopShare.run(() -> onceWritable(task)));
        }
    }

    /** The client has read responses: to be called by the protocol. */
    public void responsesRead() {
        while (isWritable() && !blocked.isEmpty()) {
            blocked.poll().run();
        }
    }

    /** The quotas of the client may delay its requests from now on. */
    void throttledBy(Throttle quotas) {
        throttle = quotas;
    }

    /**
     * Runs {@code task} after all requests that were read together are served, and only once if it is given several
     * times. Runs it at once if nothing is being read.
     */
    public void afterRead(Runnable task) {
        if (inRead) {
            afterRead.add(task);
        } else {
            task.run();
        }
    }

    /** Whether more requests may follow that were read together with the current one. */
    boolean isInRead() {
        return inRead;
    }

    void beginRead() {
        inRead = true;
    }

    void endRead() {
        inRead = false;
        runAfterRead();
    }

    /** Runs what waits for the end of the read. */
    void runAfterRead() {
        if (!afterRead.isEmpty()) {
            List<Runnable> tasks = List.copyOf(afterRead);
            afterRead.clear();
            tasks.forEach(Runnable::run);
        }
    }

    /** What the requests that wait take in the heap. */
    long waitingBytes() {
        return waitingBytes;
    }

    void waitingBytesChanged(long difference) {
        waitingBytes += difference;
    }

    /** Whether the next request may be served before one of those that wait is answered. */
    boolean admitsNext() {
        return heapAvailable && (throttle == null || throttle.hasRoom());
    }

    void setHeapAvailable(boolean available) {
        heapAvailable = available;
    }

    /** Has {@code task} look whether the next request can be served, each time when something has ended. */
    void onResume(Runnable task) {
        onResume = task;
    }

    void resume() {
        onResume.run();
    }

    /** Keeps the writes of this client in the order in which they were sent. */
    public OrderedTasks writes() {
        return writes;
    }

    /** The next request waits until all writes so far are made. Only for a task of {@link #writes} that is not complete yet. */
    public void holdUntilWritten() {
        beginRequest();
        writes.idle().thenRun(this::endRequest);
    }

    void add(WaitingFetch fetch) {
        waitingFetches.add(fetch);
    }

    void remove(WaitingFetch fetch) {
        waitingFetches.remove(fetch);
    }

    /** Whether the broker stops. Then no request may wait any more. */
    public boolean isDraining() {
        return draining;
    }

    /** Remembers a request that waits. {@link #answerWaiting} completes {@code end}, and the request is answered. */
    public void waitFor(CompletableFuture<Void> end) {
        waits.removeIf(CompletableFuture::isDone);
        waits.add(end);
    }

    /** Answers all requests that wait, with what is there: a later request needs its slot, or the broker stops. */
    public void answerWaiting() {
        new ArrayList<>(waits).forEach(end -> end.complete(null));
        new ArrayList<>(waitingFetches).forEach(fetch -> loopShare.run(fetch::answerNow)); // there may be a thousand
    }

    /** The heap for all requests that wait is used up. */
    void freeHeap() {
        answerWaiting();
        if (throttle != null) {
            throttle.serveNow();
        }
    }

    /** The broker stops: answers all requests that wait. To be called by the protocol. */
    public void drain() {
        draining = true;
        endThrottle();
        answerWaiting();
    }

    /** The client has disconnected: ends all requests that wait. To be called by the protocol. */
    public void disconnected() {
        endRead();
        endThrottle();
        new ArrayList<>(waits).forEach(end -> end.complete(null));
        new ArrayList<>(waitingFetches).forEach(WaitingFetch::abandon);
        while (!blocked.isEmpty()) {
            blocked.poll().run();
        }
    }

    private void endThrottle() {
        if (throttle != null) {
            throttle.end();
        }
    }
}
