package io.minikafka.cli.failure;

import io.minikafka.common.config.Nearest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collection;
import java.util.List;

/** A failure for the user: one line that says what is wrong, and what to try next. */
public final class CliException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final String next;

    /** @param next the next thing to try; may be empty */
    public CliException(int exitCode, String message, String next) {
        this(exitCode, message, next, null);
    }

    public CliException(int exitCode, String message, String next, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
        this.next = next;
    }

    public static CliException usage(String message, String next) {
        return new CliException(ExitCode.USAGE, message, next);
    }

    public static CliException failed(String message, String next) {
        return new CliException(ExitCode.FAILED, message, next);
    }

    public static CliException notFound(String message, String next) {
        return new CliException(ExitCode.NOT_FOUND, message, next);
    }

    /** Suggests the one of {@code names} that is most like {@code name}, or else {@code next}. */
    public static CliException noSuch(String kind, String name, Collection<String> names, String next) {
        return notFound("there is no " + kind + " " + name, Nearest.hint(name, names, next));
    }

    /** A failure with the same exit code, whose cause is this one. */
    public CliException reworded(String message, String newNext) {
        return new CliException(exitCode, message, newNext, this);
    }

    /** As {@link #reworded}, with the same message. */
    public CliException withNext(String newNext) {
        return reworded(getMessage(), newNext);
    }

    /** One of {@link ExitCode}. */
    public int exitCode() {
        return exitCode;
    }

    public String next() {
        return next;
    }

    /** The message, and the next thing to try. */
    public String text() {
        return getMessage() + (next.isEmpty() ? "" : "; " + next);
    }

    /** Whether its cause is a refusal with one of these codes. */
    public boolean hasCode(ErrorCode... codes) {
        return getCause() instanceof BrokerException refusal && List.of(codes).contains(refusal.code());
    }
}
