package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** The kinds of failure of backup and restore. Each has its own error code, so that the kind survives the way to another broker. */
public final class Failures {

    private Failures() {}

    /** The store cannot be reached now. */
    static BrokerException unavailable(String message, Throwable cause) {
        return new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, message, cause);
    }

    /** Nothing can be saved until an operator acts. */
    public static BrokerException lasting(String message) {
        return new BrokerException(ErrorCode.POLICY_VIOLATION, message);
    }

    /** A lasting failure, which a detail tells from the others. */
    static BrokerException full(String url, String cause) {
        return lasting(url + " has no room left (" + cause
                        + "). Give it more room, or delete topics or records and lower"
                        + " bucket.history.ms. What has been deleted for that long is freed while all brokers run,"
                        + " unless deletion.paused is set or a topic is being restored")
                .with(ErrorDetail.FULL, "bucket");
    }

    public static boolean isFull(BrokerException failure) {
        return isLasting(failure) && failure.details().containsKey(ErrorDetail.FULL);
    }

    /** An object of the bucket is missing, or does not have the expected content. */
    static BrokerException damaged(String message) {
        return new BrokerException(ErrorCode.CORRUPT_MESSAGE, message);
    }

    /** Something has changed during a round, which can be repeated at once. */
    public static BrokerException repeat(String message) {
        return new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, message);
    }

    public static boolean isLasting(BrokerException failure) {
        return failure.code() == ErrorCode.POLICY_VIOLATION;
    }

    public static boolean isDamage(BrokerException failure) {
        return failure.code() == ErrorCode.CORRUPT_MESSAGE;
    }

    /** Returns the message of damage, and throws any other failure. */
    public static String damageOf(BrokerException failure) {
        if (!isDamage(failure)) {
            throw failure;
        }
        return failure.getMessage();
    }

    /** Returns empty if {@code read} finds damage. */
    static <T> Optional<T> unlessDamaged(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (BrokerException e) {
            if (isDamage(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public static boolean isRepeatable(BrokerException failure) {
        return failure.code() == ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    /** Throws a failure that is repeatable, and returns the message of any other. */
    static String messageUnlessRepeatable(BrokerException failure) {
        if (isRepeatable(failure)) {
            throw failure;
        }
        return failure.getMessage();
    }

    /** Waits for {@code future}, and throws its failure as a {@link BrokerException}. */
    public static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw BrokerException.of(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable("the broker stops", e);
        }
    }
}
