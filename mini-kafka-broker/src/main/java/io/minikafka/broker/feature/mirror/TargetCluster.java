package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The cluster into which mirrors copy. Sends requests to its partition leaders and group coordinators, including this broker.
 *
 * <p>Threads: any. The futures complete on {@code loop}.
 *
 * @param peers null for a single broker
 */
record TargetCluster(
        int brokerId,
        MetadataStore metadata,
        TopicRegistry registry,
        GroupCoordinator groups,
        Peers peers,
        EventLoop loop) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** How many topics or groups are changed at once. */
    static final int AT_ONCE = 100;

    /** Takes a step for each element, for at most {@link #AT_ONCE} at a time. */
    <T> CompletableFuture<Void> forEach(List<T> elements, Function<T, CompletableFuture<?>> step) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (int from = 0; from < elements.size(); from += AT_ONCE) {
            List<T> some = elements.subList(from, Math.min(elements.size(), from + AT_ONCE));
            done = done.thenComposeAsync(
                    before -> CompletableFuture.allOf(some.stream().map(step).toArray(CompletableFuture<?>[]::new)),
                    loop);
        }
        return done;
    }

    <T> CompletableFuture<T> onLoop(CompletableFuture<T> future) {
        return future.whenCompleteAsync((result, failure) -> {}, loop);
    }

    MetadataImage image() {
        return metadata.image();
    }

    CompletableFuture<MetadataImage> submit(MetadataCommand command) {
        return onLoop(metadata.submit(command));
    }

    /** The ids of the brokers that run, from the lowest. */
    List<Integer> brokers() {
        return metadata.isCluster() ? metadata.running().stream().sorted().toList() : List.of(brokerId);
    }

    /** Whether {@code broker} is the running broker with the lowest id, which controls all mirrors. */
    boolean isMirrorController(int broker) {
        return brokers().indexOf(broker) == 0;
    }

    PartitionLeaders leaders() {
        return new PartitionLeaders(brokerId, metadata);
    }

    /** Whether a partition of the topic has ever had a committed record. */
    CompletableFuture<Boolean> hadRecords(TopicImage topic) {
        CompletableFuture<Boolean> had = CompletableFuture.completedFuture(false);
        for (TopicPartition partition : topic.partitions()) {
            had = had.thenCompose(yes -> yes
                    ? CompletableFuture.completedFuture(true)
                    : end(partition).thenApply(end -> end > 0));
        }
        return had;
    }

    private CompletableFuture<Long> end(TopicPartition partition) {
        ListOffsets.Partition latest = new ListOffsets.Partition(partition, Optional.empty(), ListOffsets.LATEST);
        ListOffsets.Request request = new ListOffsets.Request(IsolationLevel.READ_UNCOMMITTED, List.of(latest));
        return at(
                leaders().of(partition),
                () -> CompletableFuture.completedFuture(
                        registry.partition(Access.BROKER, AclOperation.DESCRIBE, partition)
                                .highWatermark()),
                leader -> peers.ask(leader, request, TIMEOUT).thenApply(result -> {
                    RpcError.throwIf(result.partitions.get(0).error);
                    return result.partitions.get(0).offset;
                }));
    }

    /** @param own serves the request if it is for this broker */
    <R extends ApiMessage> CompletableFuture<R> ask(
            OptionalInt broker, ApiRequest<R> request, Supplier<CompletableFuture<R>> own) {
        return at(broker, own, id -> peers.ask(id, request, TIMEOUT));
    }

    private <T> CompletableFuture<T> at(
            OptionalInt broker, Supplier<CompletableFuture<T>> own, IntFunction<CompletableFuture<T>> other) {
        return onLoop(CompletableFuture.completedFuture(broker).thenCompose(known -> {
            int id = known.orElseThrow(
                    () -> new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "no broker here serves it now"));
            return id == brokerId ? own.get() : other.apply(id);
        }));
    }
}
