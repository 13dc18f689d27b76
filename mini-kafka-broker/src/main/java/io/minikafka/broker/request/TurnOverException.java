package io.minikafka.broker.request;

/** Another client has its turn now. The work is called again later. */
public final class TurnOverException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public TurnOverException() {
        super("the turn is over", null, false, false); // it is no failure, so it has no stack trace
    }
}
