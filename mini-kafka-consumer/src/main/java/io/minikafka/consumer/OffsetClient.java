package io.minikafka.consumer;

import io.minikafka.common.IsolationLevel;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Fetches and commits offsets. Retries until success, a final refusal or the deadline.
 *
 * <p>Threads: any thread may call the methods. Futures complete on the event loop and fail with a {@link
 * BrokerException}.
 */
final class OffsetClient {
    private final ClusterClient client;
    private final Leaders leaders;
    private final Retrier retrier;
    private final Optional<Coordinator> coordinator;
    private final Optional<GroupMembership> membership;
    private final Duration requestTimeout;
    private final IsolationLevel isolationLevel;

    OffsetClient(
            ClusterClient client,
            Leaders leaders,
            Retrier retrier,
            Optional<Coordinator> coordinator,
            Optional<GroupMembership> membership,
            ConsumerConfig config) {
        this.client = client;
        this.leaders = leaders;
        this.retrier = retrier;
        this.coordinator = coordinator;
        this.membership = membership;
        this.requestTimeout = config.client.requestTimeout;
        this.isolationLevel = config.isolationLevel;
    }

    /**
     * The offsets for these timestamps, which may be {@link ListOffsets#EARLIEST} and the like. The offset is -1 if
     * there is none. A result has an error if the topic was replaced by another one of the same name.
     */
    CompletableFuture<Map<TopicPartition, ListOffsets.Found>> list(
            Collection<ListOffsets.Partition> asked, long deadlineNanos) {
        return list(asked, isolationLevel, deadlineNanos);
    }

    CompletableFuture<Map<TopicPartition, ListOffsets.Found>> list(
            Collection<ListOffsets.Partition> asked, IsolationLevel isolation, long deadlineNanos) {
        Map<TopicPartition, ListOffsets.Partition> byPartition = new LinkedHashMap<>();
        asked.forEach(one -> byPartition.put(one.partition, one));
        return retrier.run(
                "asking for offsets of " + byPartition.keySet(),
                () -> leaders.group(byPartition.keySet())
                        .thenCompose(byLeader -> listOnce(byLeader, byPartition, isolation)),
                failure -> refresh(failure, byPartition.keySet()),
                deadlineNanos);
    }

    /** As {@link #list}, but finds the end if all records are older than the timestamp. */
    CompletableFuture<Map<TopicPartition, ListOffsets.Found>> startingPoint(
            ListOffsets.Partition asked, long deadlineNanos) {
        if (asked.timestamp < 0) {
            return list(List.of(asked), deadlineNanos);
        }
        // The end comes first, so that a record that is appended between the two requests is not skipped.
        ListOffsets.Partition latest = new ListOffsets.Partition(asked.partition, asked.topicId, ListOffsets.LATEST);
        return list(List.of(latest), deadlineNanos)
                .thenCompose(end -> list(List.of(asked), deadlineNanos)
                        .thenApply(found -> found.values().stream().anyMatch(one -> one.offset >= 0) ? found : end));
    }

    /**
     * The committed offsets of the group, -1 for partitions without one. Needs a group. At any isolation level, this
     * waits for transactions that may still change them, because their input would otherwise be processed twice.
     */
    CompletableFuture<Map<TopicPartition, OffsetFetch.Committed>> committed(
            Set<TopicPartition> partitions, long deadlineNanos) {
        Coordinator owner = coordinator.orElseThrow();
        OffsetFetch.Request request =
                new OffsetFetch.Request(owner.groupId(), Optional.of(List.copyOf(partitions)), true);
        return retrier.run(
                "asking for the committed offsets of " + partitions,
                () -> owner.call(request, requestTimeout).thenApply(OffsetClient::byPartition),
                failure -> owner.note(failure.code()),
                deadlineNanos);
    }

    /** The id of the topic that has the name now; empty if the broker does not tell it. */
    CompletableFuture<Optional<String>> topicId(String topic, long deadlineNanos) {
        return retrier.run(
                "asking for the id of topic " + topic,
                () -> client.refresh(List.of(topic), false).thenApply(cluster -> idIn(cluster, topic)),
                failure -> {},
                deadlineNanos);
    }

    private static Optional<String> idIn(Cluster cluster, String name) {
        Optional<Cluster.Topic> topic = cluster.topic(name);
        RpcError.throwIf(topic.flatMap(Cluster.Topic::error));
        return topic.map(Cluster.Topic::topicId).filter(id -> !id.isEmpty());
    }

    /** Commits offsets. Needs a group. Each attempt uses the current member epoch. */
    CompletableFuture<Void> commit(Commit commit, long deadlineNanos, Runnable onSuccess) {
        Coordinator owner = coordinator.orElseThrow();
        return retrier.run(
                "committing " + commit.offsets,
                () -> commitOnce(owner, commit).thenRun(onSuccess),
                f -> owner.note(f.code()),
                deadlineNanos);
    }

    private void refresh(BrokerException failure, Set<TopicPartition> partitions) {
        if (failure.code().retry() == ErrorCode.Retry.AFTER_METADATA) {
            leaders.refresh(partitions);
        }
    }

    private CompletableFuture<Map<TopicPartition, ListOffsets.Found>> listOnce(
            Map<Integer, List<TopicPartition>> byLeader,
            Map<TopicPartition, ListOffsets.Partition> asked,
            IsolationLevel isolation) {
        List<CompletableFuture<ListOffsets.Result>> answers = new ArrayList<>();
        byLeader.forEach((leader, partitions) -> {
            ListOffsets.Request request = new ListOffsets.Request(
                    isolation, partitions.stream().map(asked::get).collect(Collectors.toList()));
            answers.add(client.connection(leader).thenCompose(connection -> client.call(connection, request)));
        });
        return Futures.allOf(answers).thenApply(all -> {
            Map<TopicPartition, ListOffsets.Found> offsets = new HashMap<>();
            answers.forEach(answer -> answer.join().partitions.forEach(found -> {
                found.error
                        .filter(error -> !Fetcher.isTopicReplaced(error.code))
                        .ifPresent(error -> {
                            leaders.learn(found.partition, error.exception());
                            throw error.exception();
                        });
                offsets.put(found.partition, found);
            }));
            return offsets;
        });
    }

    private static Map<TopicPartition, OffsetFetch.Committed> byPartition(OffsetFetch.Result result) {
        Map<TopicPartition, OffsetFetch.Committed> offsets = new HashMap<>();
        for (OffsetFetch.Committed committed : result.partitions) {
            RpcError.throwIf(committed.error);
            offsets.put(committed.partition, committed);
        }
        return offsets;
    }

    private CompletableFuture<Void> commitOnce(Coordinator owner, Commit commit) {
        String memberId = commit.asMember() ? membership.orElseThrow().memberId() : "";
        int epoch = commit.asMember() ? membership.orElseThrow().epochToCommit(commit.incarnation) : -1;
        List<OffsetCommit.Partition> partitions = new ArrayList<>();
        commit.offsets.forEach((partition, offset) -> partitions.add(new OffsetCommit.Partition(
                partition,
                commit.topicId(partition),
                offset.offset(),
                offset.leaderEpoch().orElse(-1),
                offset.metadata())));
        OffsetCommit.Request request = new OffsetCommit.Request(owner.groupId(), memberId, epoch, partitions);
        return owner.call(request, requestTimeout).thenApply(result -> {
            for (OffsetCommit.Committed committed : result.partitions) {
                committed.error.ifPresent(error -> throwRefusal(owner, commit, epoch, committed.partition, error));
            }
            return null;
        });
    }

    private void throwRefusal(Coordinator owner, Commit commit, int epoch, TopicPartition partition, RpcError error) {
        switch (error.code) {
            case STALE_MEMBER_EPOCH:
                if (commit.asMember() && membership.orElseThrow().epochToCommit(commit.incarnation) != epoch) {
                    // the epoch changed while the commit was in flight: retry with the new one
                    throw new BrokerException(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, error.message);
                }
                break;
            case UNKNOWN_TOPIC_ID:
            case INCONSISTENT_TOPIC_ID:
                throw new CommitFailedException(
                        error.code,
                        "the commit of " + partition + " is for a topic that has been deleted: " + error.message);
            case UNKNOWN_MEMBER_ID:
            case FENCED_MEMBER_EPOCH:
                membership.ifPresent(GroupMembership::heartbeatNow); // it will get the same error
                break;
            default:
                throw error.exception();
        }
        throw new CommitFailedException(
                error.code,
                "group " + owner.groupId() + " refused the commit of " + partition
                        + ": the consumer does not own it (any" + " more): " + error.message);
    }

    /** Offsets to commit, and the membership in which the records were read. Immutable. */
    static final class Commit {
        /** The incarnation if the application assigned the partitions itself. */
        static final int NO_MEMBER = -1;

        final int incarnation;
        final Map<TopicPartition, OffsetAndMetadata> offsets;
        private final Map<TopicPartition, String> topicIds;

        /** {@code topicIds} may lack partitions whose topic id is not known. */
        Commit(int incarnation, Map<TopicPartition, OffsetAndMetadata> offsets, Map<TopicPartition, String> topicIds) {
            this.incarnation = incarnation;
            this.offsets = Map.copyOf(offsets);
            this.topicIds = Map.copyOf(topicIds);
        }

        Optional<String> topicId(TopicPartition partition) {
            return Optional.ofNullable(topicIds.get(partition));
        }

        boolean asMember() {
            return incarnation != NO_MEMBER;
        }
    }
}
