package io.minikafka.consumer;

import io.minikafka.common.IsolationLevel;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Requests that do not change the consumer. They wait for the answer. On the polling thread. */
final class Queries {
    /** How long {@link #partitionsFor} waits for current metadata if it has older metadata. */
    private static final Duration REFRESH_PATIENCE = Duration.ofSeconds(1);

    private final Partitions assigned;
    private final Network network;
    private final Waits waits;
    private final boolean autoCreate;

    Queries(Partitions assigned, Network network, Waits waits, ConsumerConfig config) {
        this.assigned = assigned;
        this.network = network;
        this.waits = waits;
        this.autoCreate = config.allowAutoCreateTopics;
    }

    /** Needs a group. */
    Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
        if (partitions.isEmpty()) {
            return new HashMap<>();
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        ask(
                        "asking for the committed offsets of " + partitions,
                        timeout,
                        deadline -> network.offsets.committed(partitions, deadline))
                .values()
                .stream()
                .filter(committed -> committed.offset >= 0)
                .forEach(committed -> offsets.put(
                        committed.partition,
                        new OffsetAndMetadata(
                                committed.offset, Optional.of(committed.leaderEpoch), committed.metadata)));
        return offsets;
    }

    /** Does not wait. Requests the end offset if no fetch has brought it yet. */
    OptionalLong currentLag(TopicPartition partition) {
        PartitionState state = assigned.get(partition);
        PartitionProgress progress = state.progress;
        OptionalLong lag = progress.lag();
        if (progress.endOffset == PartitionProgress.UNKNOWN && (state.endLookup == null || state.endLookup.isDone())) {
            ListOffsets.Partition end = new ListOffsets.Partition(partition, Optional.empty(), ListOffsets.LATEST);
            state.endLookup = network.offsets
                    .list(List.of(end), Retrier.ONCE)
                    .thenAccept(found -> progress.endOffset = found.get(partition).offset);
        }
        return lag;
    }

    Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps, Duration timeout) {
        timestamps.forEach((partition, timestamp) -> {
            if (timestamp < 0) {
                throw new IllegalArgumentException(
                        "the time for " + partition + " is " + timestamp + "; allowed: 0 and more");
            }
        });
        return offsets(timestamps, timeout);
    }

    /** Also updates the lag, which no fetch does for a paused partition. */
    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        Map<TopicPartition, Long> ends = bounds(partitions, ListOffsets.LATEST, timeout);
        ends.forEach((partition, end) -> assigned.find(partition).ifPresent(state -> state.progress.endOffset = end));
        return ends;
    }

    /**
     * The high watermarks of the partitions that a topic has now, whatever the isolation level is. It is -1 for a partition whose
     * topic was replaced since the consumer has read it.
     */
    Map<TopicPartition, Long> highWatermarks(String topic, Duration timeout) {
        Cluster cluster =
                ask("asking for " + topic, timeout, deadline -> network.describe(List.of(topic), false, deadline));
        List<ListOffsets.Partition> asked = new ArrayList<>();
        for (PartitionInfo info :
                cluster.topic(topic).map(Cluster.Topic::partitions).orElse(List.of())) {
            TopicPartition partition = new TopicPartition(topic, info.partition());
            Optional<String> topicId = assigned.find(partition).flatMap(PartitionState::topicId);
            asked.add(new ListOffsets.Partition(partition, topicId, ListOffsets.LATEST));
        }
        Map<TopicPartition, Long> ends = new HashMap<>();
        if (!asked.isEmpty()) {
            ask(
                            "asking for the end of " + topic,
                            timeout,
                            deadline -> network.offsets.list(asked, IsolationLevel.READ_UNCOMMITTED, deadline))
                    .forEach((partition, found) -> ends.put(partition, found.offset));
        }
        return ends;
    }

    private Map<TopicPartition, OffsetAndTimestamp> offsets(Map<TopicPartition, Long> timestamps, Duration timeout) {
        if (timestamps.isEmpty() || timeout.isZero()) {
            return new HashMap<>();
        }
        List<ListOffsets.Partition> asked = new ArrayList<>();
        timestamps.forEach(
                (partition, timestamp) -> asked.add(new ListOffsets.Partition(partition, Optional.empty(), timestamp)));
        Map<TopicPartition, OffsetAndTimestamp> offsets = new HashMap<>();
        ask("asking for offsets of " + timestamps.keySet(), timeout, deadline -> network.offsets.list(asked, deadline))
                .values()
                .stream()
                .filter(found -> found.offset >= 0)
                .forEach(found -> offsets.put(found.partition, new OffsetAndTimestamp(found.offset, found.timestamp)));
        return offsets;
    }

    /**
     * The first or last offset of each partition. {@code timestamp} is {@link ListOffsets#EARLIEST} or {@link
     * ListOffsets#LATEST}.
     */
    Map<TopicPartition, Long> bounds(Collection<TopicPartition> partitions, long timestamp, Duration timeout) {
        Map<TopicPartition, Long> timestamps = new HashMap<>();
        partitions.forEach(partition -> timestamps.put(partition, timestamp));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        offsets(timestamps, timeout).forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        Optional<Cluster.Topic> found = describe(topic, timeout).topic(topic);
        RpcError.throwIf(found.flatMap(Cluster.Topic::error)
                .filter(error -> error.code != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION && !error.code.retriable()));
        return found.map(Cluster.Topic::partitions).orElse(List.of());
    }

    /** For a topic that the consumer reads, the last known metadata serves while no broker answers. */
    private Cluster describe(String topic, Duration timeout) {
        Cluster known = network.cluster();
        boolean isKnown =
                known.topic(topic).filter(one -> one.error().isEmpty()).isPresent()
                        && assigned.states().stream()
                                .anyMatch(state -> state.partition().topic().equals(topic));
        Duration patience = isKnown && timeout.compareTo(REFRESH_PATIENCE) > 0 ? REFRESH_PATIENCE : timeout;
        try {
            return ask(
                    "asking for " + topic,
                    patience,
                    deadline -> network.describe(List.of(topic), autoCreate, deadline));
        } catch (BrokerException e) {
            if (isKnown && e.code() == ErrorCode.REQUEST_TIMED_OUT) {
                return known;
            }
            throw e;
        }
    }

    Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
        Cluster cluster = ask("asking for all topics", timeout, network::describeAll);
        Map<String, List<PartitionInfo>> topics = new HashMap<>();
        cluster.topicNames()
                .forEach(name ->
                        topics.put(name, cluster.topic(name).orElseThrow().partitions()));
        return topics;
    }

    private <T> T ask(String what, Duration timeout, Function<Long, CompletableFuture<T>> question) {
        return waits.await(question.apply(waits.deadline(timeout)), what, timeout, Waits.Wakeup.THROWN);
    }
}
