package io.minikafka.broker.network;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.overload.FairQueue;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import java.util.function.Consumer;

/**
 * Connections that were accepted and wait for their event loop. Only a few begin at a time: the other tasks of the loop would wait
 * behind thousands of them. Addresses take turns, so a client that connects thousands of times does not hold up others.
 *
 * <p>Threads: the accepting one, unless a method says something else.
 */
final class AcceptQueue {
    private static final int MAX_BEGINNING = 32;

    private final EventExecutor acceptor;
    private final FairQueue<ClientKey, Channel> waiting = new FairQueue<>(1);
    private final Consumer<Channel> begin;
    private int beginning;

    /** @param begin hands a connection to its event loop; {@link #begun} has to follow */
    AcceptQueue(EventExecutor acceptor, Consumer<Channel> begin) {
        this.acceptor = acceptor;
        this.begin = begin;
    }

    void add(Channel channel) {
        waiting.add(channel, ClientKey.of(channel.remoteAddress()), 0);
        beginNext();
    }

    /** The event loop has begun with a connection, or it never will. On any thread. */
    void begun() {
        acceptor.execute(() -> {
            beginning--;
            beginNext();
        });
    }

    private void beginNext() {
        while (beginning < MAX_BEGINNING && waiting.size() > 0) {
            beginning++;
            begin.accept(takeNext());
        }
    }

    private Channel takeNext() {
        FairQueue.Place<ClientKey, Channel> next = waiting.next();
        waiting.used(next, 0); // all take the same
        return next.client();
    }

    /** Closes those that wait. */
    void close() {
        while (waiting.size() > 0) {
            takeNext().unsafe().closeForcibly();
        }
    }
}
