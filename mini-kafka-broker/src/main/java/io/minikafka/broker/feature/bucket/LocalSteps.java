package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Participant;
import io.minikafka.broker.feature.bucket.core.Step;
import io.minikafka.broker.feature.bucket.core.StepResult;
import io.minikafka.broker.feature.bucket.tier.TieredPartitions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs this broker's steps of a round on their thread, and tells the parts that depend on them.
 *
 * <p>Threads: any.
 */
record LocalSteps(
        Participant participant,
        RetentionGate gate,
        TieredPartitions tiered,
        EmptyReplicas emptyReplicas,
        ScheduledExecutorService thread) {
    /** After this time a broker frees the segments that it has pinned for a driver which has not come back. */
    private static final Duration ABANDONED_ROUND = Duration.ofSeconds(30);

    @SuppressWarnings("FutureReturnValueIgnored") // abandon throws nothing
    CompletableFuture<StepResult> take(Step step, Runnable check) {
        try {
            if (step.kind() == Step.Kind.RELEASE) {
                thread.schedule(
                        () -> participant.abandon(step.point()), ABANDONED_ROUND.toMillis(), TimeUnit.MILLISECONDS);
            }
            return CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            check.run();
                            return takeNow(step);
                        } catch (BrokerException e) {
                            gate.close();
                            throw e;
                        }
                    },
                    thread);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    new BrokerException(ErrorCode.NETWORK_EXCEPTION, "the broker stops", e));
        }
    }

    private StepResult takeNow(Step step) {
        if (step.kind() == Step.Kind.HOLD) {
            tiered.roundBegins();
        }
        StepResult result =
                step.kind() == Step.Kind.UPLOAD ? gate.upload(() -> participant.take(step)) : participant.take(step);
        if (step.kind() == Step.Kind.FOLLOW) {
            emptyReplicas.compareWithCatalog();
            tiered.followed();
        }
        return result;
    }
}
