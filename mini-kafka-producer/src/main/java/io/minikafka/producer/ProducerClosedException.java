package io.minikafka.producer;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The producer was closed before a record was acknowledged. The code is REQUEST_TIMED_OUT, because the record may have been written.
 * Unlike after other timeouts, this producer cannot send it again.
 */
@NullMarked
public final class ProducerClosedException extends BrokerException {
    private static final long serialVersionUID = 1L;

    ProducerClosedException(String message, @Nullable Throwable cause) {
        super(ErrorCode.REQUEST_TIMED_OUT, message, cause);
    }
}
