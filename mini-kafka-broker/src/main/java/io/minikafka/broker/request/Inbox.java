package io.minikafka.broker.request;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Backpressure: a FIFO queue of requests that were read together and cannot be served yet, because earlier ones have no response or the
 * peer does not read its responses. The socket is not read until the inbox is empty, so it holds at most one read. Owns its frames.
 *
 * <p>Threads: the channel's event loop.
 */
final class Inbox<F> {
    private final Deque<F> frames = new ArrayDeque<>();
    private final BooleanSupplier mayServe;
    private final Consumer<F> server;
    private final Consumer<F> discard;
    private boolean serving;

    /**
     * {@code server} takes over each frame as soon as {@code mayServe} allows it. {@code discard} gets those that are not wanted any
     * more.
     */
    Inbox(BooleanSupplier mayServe, Consumer<F> server, Consumer<F> discard) {
        this.mayServe = mayServe;
        this.server = server;
        this.discard = discard;
    }

    /** Takes over {@code frame} and serves it now or later. */
    void add(F frame) {
        frames.add(frame);
        serve();
    }

    /**
     * Serves as many frames as allowed. A frame that is answered at once causes a second call during the first one;
     * that call does nothing.
     */
    void serve() {
        if (serving) {
            return;
        }
        serving = true;
        try {
            while (!frames.isEmpty() && mayServe.getAsBoolean()) {
                server.accept(frames.poll());
            }
        } finally {
            serving = false;
        }
    }

    boolean isEmpty() {
        return frames.isEmpty();
    }

    int size() {
        return frames.size();
    }

    /** Discards all frames except for those that are wanted. */
    void retain(Predicate<F> isWanted) {
        for (int left = frames.size(); left > 0; left--) {
            F frame = frames.poll();
            if (isWanted.test(frame)) {
                frames.add(frame);
            } else {
                discard.accept(frame);
            }
        }
    }
}
