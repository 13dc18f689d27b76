package io.minikafka.broker.request;

import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * What is being done for a client, and what has to wait until then. A client has one request served at a time, as with Kafka, so it
 * cannot fill the queues of other threads. Only requests that may wait for somebody else, such as fetches, do not hold up the next
 * one. On the client's event loop.
 */
public final class InFlight {
    private static final CompletableFuture<Void> NOTHING = CompletableFuture.completedFuture(null);

    private final Channel channel;
    private final Runnable next;
    private final Deque<Runnable> waiting = new ArrayDeque<>(); // for room
    private int requests; // that hold up the next one
    private boolean hasLargeRequest;
    private int largeResponses; // that another thread makes
    private CompletableFuture<Void> end = NOTHING; // of all that

    /** @param next serves the next request; it may be called too often */
    InFlight(Channel channel, Runnable next) {
        this.channel = channel;
        this.next = next;
    }

    /** Whether the next request may be served. */
    boolean isOver() {
        return requests == 0 && largeResponses == 0;
    }

    /** Completes when the client has the responses to all requests that hold up the next one. */
    CompletableFuture<Void> end() {
        return end;
    }

    void beginRequest() {
        begin();
        requests++;
    }

    void endRequest() {
        requests--;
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
        }
    }

    private void endIfOver() {
        if (isOver()) {
            end.complete(null);
            next.run();
        }
    }

    /** Whether a fetch that has waited may be answered: not while the client does not read the responses that it has. */
    boolean hasRoom() {
        return largeResponses == 0 && channel.isWritable();
    }

    /** Runs {@code task} once there is room, or when the client has gone. */
    void whenRoom(Runnable task) {
        waiting.add(task);
    }

    /** The client has read responses: to be called by the protocol. */
    public void responsesRead() {
        while (hasRoom() && !waiting.isEmpty()) {
            waiting.poll().run();
        }
    }

    void gone() {
        while (!waiting.isEmpty()) {
            waiting.poll().run();
        }
    }
}
