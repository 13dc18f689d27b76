package io.minikafka.broker.request;

/**
 * The rest of a request must be written later, because it would delay other clients. Unlike a {@link YieldException} it is checked: the
 * produce paths turn each unchecked exception into the error of one partition, and this one has to pass.
 */
public final class SlowWriteException extends Exception {
    private static final long serialVersionUID = 1L;

    public SlowWriteException() {
        super("to be written elsewhere", null, false, false); // it is no failure, so it has no stack trace
    }
}
