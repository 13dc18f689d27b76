package io.minikafka.test;

import io.minikafka.common.error.BrokerException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** What the broker answers to the test itself. */
final class Answers {
    private Answers() {}

    /** Waits for an answer. Throws an {@link IllegalStateException} that says what the broker refuses, and why. */
    static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw refused(BrokerException.of(e));
        }
    }

    /** The same for a call that may also refuse at once. */
    static <T> T await(Supplier<CompletableFuture<T>> call) {
        try {
            return await(call.get());
        } catch (BrokerException e) {
            throw refused(e);
        }
    }

    static IllegalStateException refused(BrokerException refusal) {
        return new IllegalStateException(refusal.code() + ": " + refusal.getMessage(), refusal);
    }
}
