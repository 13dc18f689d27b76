package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.controller.Removal;
import io.minikafka.broker.cluster.controller.ReportedDamage;
import io.minikafka.broker.cluster.controller.StopCheck;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.api.CheckRemoval;
import io.minikafka.common.api.CheckStop;
import io.minikafka.common.api.QuorumState;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Tells an operator what stopping or removing a broker would do. It needs only the voters from the controller.
 *
 * <p>Threads: any.
 *
 * @param quorum asks the controller; empty if none answers
 */
public record OperationChecks(
        Supplier<MetadataImage> image,
        Supplier<ReportedDamage> damage,
        Supplier<CompletableFuture<Optional<QuorumState>>> quorum) {
    private static final String NO_CONTROLLER =
            "the cluster has no controller; start brokers until more than half of the voters run";

    public CompletableFuture<CheckStop.Result> stop(CheckStop.Request request) {
        return quorum.get()
                .thenApply(state -> state.map(known -> StopCheck.problems(
                                current(known), voters(known), known.laggingVoters, damage.get(), request))
                        .orElse(List.of(NO_CONTROLLER)))
                .thenApply(CheckStop.Result::new);
    }

    public CompletableFuture<CheckRemoval.Result> removal(CheckRemoval.Request request) {
        return quorum.get()
                .thenApply(state -> state.map(known -> Removal.preview(current(known), damage.get(), request))
                        .orElseThrow(() -> new BrokerException(ErrorCode.NOT_CONTROLLER, NO_CONTROLLER)));
    }

    /** The client asks again if this broker is behind the controller. */
    private MetadataImage current(QuorumState state) {
        MetadataImage own = image.get();
        if (own.version() + 1 < state.highWatermark) {
            throw new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "this broker lacks the newest metadata");
        }
        return own;
    }

    private static List<Integer> voters(QuorumState state) {
        return state.voters.stream().map(voter -> voter.id).toList();
    }
}
