package io.minikafka.broker.http;

/** A request that is not answered at once. All methods run on the connection's event loop. */
public interface Ongoing {
    /** The client has disconnected. The call must still be ended, now or later. */
    void gone();

    /** The broker stops. The call must be answered soon, with what is available. */
    void drain();

    /** The client has read enough that more can be written. */
    default void writable() {}
}
