package io.minikafka.consumer.listener;

/** A failure has stopped a {@link Listener}. The cause is what the handler, the executor or the consumer threw. */
public final class ListenerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ListenerException(String message, Throwable cause) {
        super(message, cause);
    }
}
