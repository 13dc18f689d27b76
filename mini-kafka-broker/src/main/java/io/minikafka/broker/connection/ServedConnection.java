package io.minikafka.broker.connection;

import io.netty.util.concurrent.Future;

/** A connection as the server sees it, in any protocol. */
public interface ServedConnection {
    /** Reads no more requests, answers those that wait, and then closes the connection. On the event loop. */
    void drain();

    /** Succeeds when the connection is closed and all of its requests have ended, which may be later. */
    Future<Void> ended();
}
