package io.minikafka.admin;

import io.minikafka.common.api.SettleDeadLetters;
import io.minikafka.common.api.Settlement;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcCall;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The calls for which the broker runs the rules of queues. */
final class QueueMethodCalls {
    private final AdminCalls calls;

    QueueMethodCalls(AdminCalls calls) {
        this.calls = calls;
    }

    CompletableFuture<Boolean> create(NewQueue queue) {
        return call("creating " + queue, queue.request).thenApply(result -> result.created);
    }

    CompletableFuture<SettledDeadLetters> settle(
            String groupId, DeadLetterAction action, DeadLetterSelection selection, Execution execution) {
        Settlement plan = new Settlement(new SettleDeadLetters.Request(
                groupId,
                action == DeadLetterAction.DISCARD ? SettleDeadLetters.DISCARD : SettleDeadLetters.RETRY,
                selection.toRequest(),
                true,
                action == DeadLetterAction.FORCE_RETRY,
                Optional.empty(),
                Optional.empty()));
        return run(groupId, plan)
                .thenCompose(planned -> {
                    requireNoOtherReaders(plan);
                    return execution == Execution.DRY_RUN || plan.records() == 0
                            ? CompletableFuture.completedFuture(plan)
                            : run(groupId, plan.application());
                })
                .thenApply(done -> new SettledDeadLetters(done.records(), plan.skipped()));
    }

    private static void requireNoOtherReaders(Settlement plan) {
        if (!plan.otherReaders.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.POLICY_VIOLATION,
                    Settlement.aboutReaders(plan.targets, plan.otherReaders) + "; FORCE_RETRY copies them anyway");
        }
        if (!plan.uncheckedTopics.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    "cannot tell whether other groups read " + String.join(", ", plan.uncheckedTopics)
                            + ": this user has no permission to describe configs there; FORCE_RETRY skips this check");
        }
    }

    private CompletableFuture<Settlement> run(String groupId, Settlement steps) {
        CompletableFuture<Settlement> done = new CompletableFuture<>();
        nextStep("settling the dead letters of queue " + groupId, steps, done);
        return done;
    }

    /** Each step has the whole time limit of a call. */
    @SuppressWarnings("FutureReturnValueIgnored") // each failure completes done
    private void nextStep(String what, Settlement steps, CompletableFuture<Settlement> done) {
        if (steps.next().isEmpty()) {
            done.complete(steps);
            return;
        }
        call(what, steps.next().get())
                .thenAccept(step -> {
                    steps.add(step);
                    nextStep(what, steps, done);
                })
                .exceptionally(failure -> {
                    done.completeExceptionally(BrokerException.of(failure));
                    return null;
                });
    }

    /** A missing or recreated topic is reported at once, although other clients retry its error. */
    private <R> CompletableFuture<R> call(String what, RpcCall<R> request) {
        return calls.retrying(
                        what,
                        () -> calls.send(request).handle((result, failure) -> {
                            if (failure == null) {
                                return CompletableFuture.completedFuture(result);
                            }
                            BrokerException refusal = BrokerException.of(failure);
                            if (Settlement.isPassing(refusal.code())) {
                                throw refusal;
                            }
                            return CompletableFuture.<R>failedFuture(refusal);
                        }))
                .thenCompose(outcome -> outcome);
    }
}
