package io.minikafka.broker.topic;

import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.recovery.Gap;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.api.DismissLosses;
import io.minikafka.common.api.LostOffsets;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Describes and dismisses the losses of this broker's replicas.
 *
 * <p>Threads: any. {@code executor} deletes the files.
 */
public record PartitionLosses(int brokerId, TopicRegistry registry, Executor executor) {
    /** The stored losses, and then the first gap. */
    List<LostOffsets> describe(Partition replica) {
        List<Gap> gaps = replica.log().damage().reportedGaps();
        return describe(
                registry.losses().of(replica.id()), gaps.stream().limit(1).toList(), replica);
    }

    private static List<LostOffsets> describe(List<Loss> losses, List<Gap> gaps, Partition replica) {
        Stream<LostOffsets> missing = gaps.stream()
                .map(gap ->
                        new LostOffsets(LostOffsets.GAP, gap.firstOffset(), gap.endOffset(), -1, gap.description()));
        return Stream.concat(describe(losses, replica), missing).toList();
    }

    private static Stream<LostOffsets> describe(List<Loss> losses, Partition replica) {
        return losses.stream()
                .map(loss -> new LostOffsets(
                        loss.kind().text(),
                        loss.firstOffset(),
                        loss.endOffset(),
                        loss.timeMs(),
                        loss.describe(replica.log().folder())));
    }

    /** Dismisses nothing if a topic does not exist. */
    public CompletableFuture<DismissLosses.Result> dismiss(DismissLosses.Request request) {
        for (String topic : request.topics.orElse(List.of())) {
            if (registry.partitionCount(topic) == 0) {
                return CompletableFuture.failedFuture(new BrokerException(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + topic + " does not exist"));
            }
        }
        return Busy.supplyOrRefuse("requests for this", () -> dismiss(request.topics.map(HashSet::new)), executor);
    }

    private DismissLosses.Result dismiss(Optional<Set<String>> topics) {
        List<Partition> replicas = registry.partitions().stream()
                .filter(replica ->
                        topics.isEmpty() || topics.get().contains(replica.id().topic()))
                .sorted(Comparator.comparing(Partition::id))
                .toList();
        return new DismissLosses.Result(SideBySide.forFsyncs("log-trimmer", replicas, this::dismiss).stream()
                .filter(replica -> !replica.losses.isEmpty())
                .toList());
    }

    private DismissLosses.Replica dismiss(Partition replica) {
        List<Gap> gaps = replica.log().damage().dismissGaps();
        return new DismissLosses.Replica(
                brokerId, replica.id(), describe(registry.losses().dismiss(replica.id()), gaps, replica));
    }
}
