package io.minikafka.broker.log.sync;

import java.io.IOException;

/** A failure that takes a log {@link OutOfService} when it is reported. Subclasses say what has happened and what to do. */
public abstract class UnusableLogException extends IOException {
    private static final long serialVersionUID = 1L;

    protected UnusableLogException(String reason) {
        super(reason);
    }
}
