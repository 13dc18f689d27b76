package io.minikafka.producer;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import org.jspecify.annotations.NullMarked;

/**
 * A record did not fit into {@code buffer.memory}. The code is REQUEST_TIMED_OUT, but the record was certainly not written, so sending
 * it again causes no duplicate.
 */
@NullMarked
public final class BufferExhaustedException extends BrokerException {
    private static final long serialVersionUID = 1L;

    /** For tests; a producer creates its own. */
    public BufferExhaustedException(String message) {
        super(ErrorCode.REQUEST_TIMED_OUT, message);
    }
}
