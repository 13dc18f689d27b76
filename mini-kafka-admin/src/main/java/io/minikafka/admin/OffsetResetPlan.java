package io.minikafka.admin;

import io.minikafka.admin.Batch.Outcome;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.AlterOffsets.Moved;
import io.minikafka.common.api.OffsetTarget;
import io.minikafka.common.client.CoordinatorKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Resets the offsets of a group so that the request can be repeated after a lost answer. A shift that is applied twice
 * would move twice. So a shift is first sent as a dry run, and its result is then applied as a fixed offset.
 *
 * <p>Threads: the event loop.
 */
final class OffsetResetPlan {
    private final AdminCalls calls;
    private final String groupId;
    private final boolean share;
    private final Execution execution;
    private final Map<TopicPartition, Moved> shifts = new HashMap<>(); // the results of the dry runs

    OffsetResetPlan(AdminCalls calls, String groupId, boolean share, Execution execution) {
        this.share = share;
        this.calls = calls;
        this.groupId = groupId;
        this.execution = execution;
    }

    CompletableFuture<List<Outcome<OffsetReset>>> attempt(List<AlterOffsets.Partition> elements) {
        if (execution == Execution.DRY_RUN) {
            return send(elements, Execution.DRY_RUN).thenApply(this::resets);
        }
        List<AlterOffsets.Partition> unknown = elements.stream()
                .filter(element -> element.to.kind == OffsetTarget.Kind.SHIFT && !shifts.containsKey(element.partition))
                .collect(Collectors.toUnmodifiableList());
        if (unknown.isEmpty()) {
            return apply(elements);
        }
        return send(unknown, Execution.DRY_RUN).thenCompose(moved -> {
            moved.forEach(shift -> shifts.put(shift.partition, shift));
            return apply(elements);
        });
    }

    private CompletableFuture<List<Outcome<OffsetReset>>> apply(List<AlterOffsets.Partition> elements) {
        return send(Values.list(elements, this::absolute), Execution.APPLY).thenApply(this::resets);
    }

    /** A shift that has failed is sent again, so that the broker returns its error. */
    private AlterOffsets.Partition absolute(AlterOffsets.Partition element) {
        Moved shift = shifts.get(element.partition);
        return shift == null || shift.error.isPresent()
                ? element
                : new AlterOffsets.Partition(
                        element.partition, new OffsetTarget(OffsetTarget.Kind.OFFSET, shift.offset));
    }

    private CompletableFuture<List<Moved>> send(List<AlterOffsets.Partition> elements, Execution how) {
        AlterOffsets.Request request = new AlterOffsets.Request(groupId, how == Execution.DRY_RUN, elements, share);
        return calls.routes()
                .toCoordinator(CoordinatorKey.ofGroup(groupId), request)
                .thenApply(result -> result.partitions);
    }

    private List<Outcome<OffsetReset>> resets(List<Moved> moved) {
        return TopicCalls.outcomes(
                moved,
                one -> one.error,
                one -> new OffsetReset(shifts.getOrDefault(one.partition, one).oldOffset, one.offset));
    }
}
