package io.minikafka.broker.log.segment;

import java.io.IOException;

/** A reason not to compact a log again before the next start, because another attempt would fail too. */
public final class UncleanableException extends IOException {
    private static final long serialVersionUID = 1L;

    public UncleanableException(String message) {
        super(message);
    }

    public UncleanableException(String message, IOException cause) {
        super(message, cause);
    }
}
