package io.minikafka.broker.network;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairQueue;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import java.util.function.Consumer;

/**
 * Admission: a {@link FairQueue} of new connections that wait for their event loop. Only a few start at a time, because the other
 * tasks of the loop would wait behind thousands of them. A client that connects thousands of times does not hold up others.
 *
 * <p>Threads: the accepting one, unless a method says something else.
 */
final class AcceptQueue {
    private static final int MAX_STARTING = 32;

    private final EventExecutor acceptor;
    private final FairQueue<ClientKey, Channel> queue = new FairQueue<>(1);
    private final Consumer<Channel> start;
    private int starting;

    /** @param start hands a connection to its event loop; {@link #started} has to follow */
    AcceptQueue(EventExecutor acceptor, Consumer<Channel> start) {
        this.acceptor = acceptor;
        this.start = start;
    }

    void add(Channel channel) {
        queue.add(channel, ClientKey.of(channel.remoteAddress()), 0);
        startNext();
    }

    /** The event loop has started a connection, or it never will. On any thread. */
    void started() {
        acceptor.execute(() -> {
            starting--;
            startNext();
        });
    }

    private void startNext() {
        while (starting < MAX_STARTING && queue.size() > 0) {
            starting++;
            start.accept(takeNext());
        }
    }

    private Channel takeNext() {
        FairQueue.Entry<Channel> next = queue.next();
        queue.charge(next, 0); // all cost the same
        return next.item();
    }

    /** Closes those that wait. */
    void close() {
        while (queue.size() > 0) {
            takeNext().unsafe().closeForcibly();
        }
    }
}
