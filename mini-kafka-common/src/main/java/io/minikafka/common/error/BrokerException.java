package io.minikafka.common.error;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * A failure with a code that both ends of a connection know: thrown by the broker, carried over the wire, thrown again
 * in the client. The code decides what to do; the message names the thing and the numbers.
 */
public class BrokerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final CurrentLeader currentLeader; // null unless the broker named it
    private EnumMap<ErrorDetail, String> details; // null without any; complete before this is thrown

    public BrokerException(ErrorCode code, String message) {
        this(code, message, null);
    }

    public BrokerException(ErrorCode code, String message, Throwable cause) {
        this(code, message, cause, true, null);
    }

    private BrokerException(
            ErrorCode code, String message, Throwable cause, boolean withStackTrace, CurrentLeader currentLeader) {
        super(message, cause, true, withStackTrace);
        this.code = Objects.requireNonNull(code, "code");
        this.currentLeader = currentLeader;
    }

    /**
     * The refusal of one element of a request, which may have thousands of them. It has no stack trace, because that would
     * take longer than everything else.
     */
    public static BrokerException ofElement(ErrorCode code, String message) {
        return new BrokerException(code, message, null, false, null);
    }

    /** As {@link #ofElement}, for a partition that another broker leads. */
    public static BrokerException notLeader(String message, CurrentLeader currentLeader) {
        return new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, message, null, false, currentLeader);
    }

    /** The failure behind a future's exception; one that is not of this type is an internal error. */
    public static BrokerException of(Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        return cause instanceof BrokerException
                ? (BrokerException) cause
                : new BrokerException(ErrorCode.INTERNAL_ERROR, "internal error: " + cause, cause);
    }

    /** A failure with the same code, whose message begins with what has failed because of this one. */
    public BrokerException explaining(String what) {
        return new BrokerException(code, what + ": " + getMessage(), this);
    }

    public ErrorCode code() {
        return code;
    }

    /** The leader that the broker named when it refused the request. */
    public Optional<CurrentLeader> currentLeader() {
        return Optional.ofNullable(currentLeader);
    }

    /** Adds a detail to a new exception, and returns that exception. */
    public BrokerException with(ErrorDetail detail, String value) {
        if (details == null) {
            details = new EnumMap<>(ErrorDetail.class);
        }
        details.put(detail, value);
        return this;
    }

    public Map<ErrorDetail, String> details() {
        return details == null ? Map.of() : Collections.unmodifiableMap(details);
    }

    /** Whether the same request may succeed later without anybody changing it. */
    public boolean retriable() {
        return code.retriable();
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the message goes over the wire beside the code, not with it
    public String toString() {
        return getClass().getName() + ": " + code + " (" + code.number() + "): " + getMessage();
    }
}
