package io.minikafka.common.rpc;

import java.util.Objects;

/**
 * The former name of {@link io.minikafka.common.error.BrokerException}, and its superclass, so a {@code catch} of this
 * class gets all that the clients throw. The file of the same name in {@code src/main/java} says why there are two.
 *
 * @deprecated use {@link io.minikafka.common.error.BrokerException}
 */
@Deprecated
public class BrokerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final io.minikafka.common.error.ErrorCode current;

    public BrokerException(ErrorCode code, String message) {
        this(code, message, null);
    }

    public BrokerException(ErrorCode code, String message, Throwable cause) {
        this(Objects.requireNonNull(code, "code").current, message, cause, true);
    }

    protected BrokerException(
            io.minikafka.common.error.ErrorCode code, String message, Throwable cause, boolean withStackTrace) {
        super(message, cause, true, withStackTrace);
        this.current = code;
    }

    public ErrorCode code() {
        return ErrorCode.of(current.number());
    }

    /** Whether the same request may succeed later without anybody changing it. */
    public boolean retriable() {
        return current.retriable();
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the message goes over the wire beside the code, not with it
    public String toString() {
        return getClass().getName() + ": " + current + " (" + current.number() + "): " + getMessage();
    }
}
