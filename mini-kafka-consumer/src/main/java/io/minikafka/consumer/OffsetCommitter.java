package io.minikafka.consumer;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.metrics.Sensor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the commits of the application and auto commits. Auto commit includes the records of a poll only after the application
 * has polled again. Even a loop that has run to its end may only have collected them.
 *
 * <p>Threads: the polling thread. Any thread may call {@link #stopAutoCommit}.
 */
final class OffsetCommitter {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCommitter.class);
    /** If more commits are unanswered, the next one waits for an answer. */
    private static final int MAX_ASYNC = 1000;
    /** The shortest interval in which a waiting poll checks for a due auto commit. */
    private static final long MIN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Partitions partitions;
    private final Network network;
    private final ConsumerInterceptors<?, ?> interceptors;
    private final Waits waits;
    private final IntSupplier incarnation;
    private final ConsumerConfig config;
    private volatile boolean autoCommit;

    private ConsumerRecords<?, ?> polled = ConsumerRecords.empty(); // by the last poll
    private ConsumerRecords<?, ?> returned = polled; // what the interceptors have made of them
    private final Set<TopicPartition> committedSincePoll = new HashSet<>(); // by the application
    private final Deque<SentCommit> unreported = new ArrayDeque<>(); // in the order of the calls
    private int autoInFlight;
    private long nextAutoNanos;

    /** {@code incarnation} is the current membership, see {@link OffsetClient.Commit}. */
    OffsetCommitter(
            Partitions partitions,
            Network network,
            ConsumerInterceptors<?, ?> interceptors,
            Waits waits,
            IntSupplier incarnation,
            ConsumerConfig config) {
        this.partitions = partitions;
        this.network = network;
        this.interceptors = interceptors;
        this.waits = waits;
        this.incarnation = incarnation;
        this.config = config;
        this.autoCommit = config.enableAutoCommit && config.groupId.isPresent();
        this.nextAutoNanos = waits.nowNanos() + config.autoCommitInterval.toNanos();
    }

    /**
     * The records of earlier polls count as processed from now on, except for the result: those that a loop has not reached. An
     * application that has committed, moved or paused their partition decides about them itself.
     */
    ConsumerRecords<?, ?> pollBegins() {
        ConsumerRecords<?, ?> unreached = returned.unreached(partition -> autoCommit
                && !committedSincePoll.contains(partition)
                && isUnmoved(partition)
                && !partitions.get(partition).isPaused());
        polled = ConsumerRecords.empty();
        returned = polled;
        return unreached;
    }

    void returning(ConsumerRecords<?, ?> fromPoll, ConsumerRecords<?, ?> toApplication) {
        polled = fromPoll;
        returned = toApplication;
        returned.resetIterations();
        committedSincePoll.clear();
    }

    void stopAutoCommit() {
        autoCommit = false;
    }

    /** An auto commit that is still on its way could overwrite the offsets of a transaction. */
    void awaitAutoCommit() {
        if (autoInFlight > 0) {
            awaitAsync(config.client.requestTimeout);
        }
    }

    /** The positions of all assigned partitions, without those that have none yet. */
    Map<TopicPartition, OffsetAndMetadata> positions() {
        return partitions.states().stream()
                .filter(PartitionState::hasPosition)
                .collect(Collectors.toMap(PartitionState::partition, PartitionState::positionWithEpoch));
    }

    /** Also reports all earlier asynchronous commits, even if there are no offsets. */
    void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        committedSincePoll.addAll(offsets.keySet());
        runCallbacks();
        WaitBudget budget = budget(timeout);
        budget.spend(left -> commitAndWait(offsets, left, Waits.Wakeup.THROWN));
        budget.spend(
                left -> waits.until(this::allAnswered, "the answers to earlier commits", left, Waits.Wakeup.THROWN));
        runCallbacks();
    }

    private void commitAndWait(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout, Waits.Wakeup wakeup) {
        if (offsets.isEmpty()) {
            return;
        }
        OffsetClient.Commit commit = commit(offsets);
        CompletableFuture<Void> sent = send(commit, waits.deadline(timeout));
        try {
            waits.await(sent, "the commit of " + offsets, timeout, wakeup);
        } finally {
            sent.cancel(false); // once the application has moved on, a retry could overwrite a later commit
        }
        unreported.add(new SentCommit(commit, sent, offsets, (done, failure) -> {}));
    }

    /** Sends it once: a retry could overwrite a later commit. Without a callback, a failure is logged. */
    void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        if (unreported.size() >= MAX_ASYNC) {
            waits.until(
                    unreported.getFirst().answer::isDone,
                    "the answer to the first of " + MAX_ASYNC + " commits",
                    config.defaultApiTimeout,
                    Waits.Wakeup.THROWN);
        }
        committedSincePoll.addAll(offsets.keySet());
        runCallbacks();
        sendOnce(offsets, callback != null ? callback : OffsetCommitter::logFailure);
    }

    private static void logFailure(Map<TopicPartition, OffsetAndMetadata> offsets, Exception failure) {
        if (failure != null) {
            LOG.error("the commit of {} failed: {}", offsets, failure.getMessage());
        }
    }

    private void sendOnce(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        OffsetClient.Commit commit = commit(offsets);
        CompletableFuture<Void> answer =
                offsets.isEmpty() ? CompletableFuture.completedFuture(null) : send(commit, Retrier.ONCE);
        answer.whenComplete((done, failure) -> waits.signal());
        unreported.add(new SentCommit(commit, answer, offsets, callback));
    }

    WaitBudget budget(Duration timeout) {
        return new WaitBudget(waits, timeout);
    }

    private boolean allAnswered() {
        return unreported.stream().allMatch(commit -> commit.answer.isDone());
    }

    /** Tells interceptors and callbacks about finished commits, in their order. Throws what a callback throws. */
    void runCallbacks() {
        while (!unreported.isEmpty() && unreported.getFirst().answer.isDone()) {
            report(unreported.removeFirst());
        }
    }

    /** For a consumer that closes. Reports every commit, and one without an answer as failed. */
    void reportAll(ListenerCalls calls) {
        for (SentCommit commit : unreported) {
            commit.answer.completeExceptionally(new CommitFailedException(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "the consumer was closed before the commit of " + commit.offsets + " was answered"));
        }
        for (int left = unreported.size(); left > 0 && !unreported.isEmpty(); left--) { // callbacks may commit again
            if (unreported.getFirst().answer.isDone()) {
                calls.run(() -> report(unreported.removeFirst()));
            }
        }
    }

    private void report(SentCommit finished) {
        BrokerException failure = finished.answer
                .handle((done, thrown) -> thrown == null ? null : BrokerException.of(thrown))
                .getNow(null);
        if (failure == null && !finished.offsets.isEmpty()) {
            remember(finished.commit);
            interceptors.onCommit(finished.commit.offsets);
        }
        finished.callback.onComplete(finished.offsets, failure);
    }

    /** Called in a poll before it returns records. */
    void autoCommitIfDue() {
        if (autoCommit && autoInFlight == 0 && waits.nowNanos() - nextAutoNanos >= 0) {
            autoCommitNow();
        }
    }

    /** How long a poll may wait before it must call {@link #autoCommitIfDue} again. */
    long nanosToAutoCommit() {
        return autoCommit ? Math.max(MIN_WAIT_NANOS, nextAutoNanos - waits.nowNanos()) : Long.MAX_VALUE;
    }

    /** Does not wait for the answer. After a failure the next auto commit includes these offsets. */
    void autoCommitNow() {
        if (!autoCommit || unreported.size() >= MAX_ASYNC) {
            return;
        }
        nextAutoNanos = waits.nowNanos() + config.autoCommitInterval.toNanos();
        Map<TopicPartition, OffsetAndMetadata> offsets = committable(); // also unchanged ones, which would expire
        if (offsets.isEmpty()) {
            return;
        }
        autoInFlight++;
        sendOnce(offsets, (sent, failure) -> {
            autoInFlight--;
            if (failure != null) {
                LOG.warn("auto commit of {} failed: {}", sent, failure.getMessage());
            }
        });
    }

    /** Called before the assignment changes. Waits only if a position has moved, and logs a failure. */
    void autoCommitAndWait(Duration timeout) {
        Map<TopicPartition, OffsetAndMetadata> offsets = autoCommit ? uncommitted() : Map.of();
        if (offsets.isEmpty()) {
            autoCommitNow();
            return;
        }
        try {
            commitAndWait(offsets, timeout, Waits.Wakeup.KEPT);
        } catch (BrokerException e) {
            LOG.warn("auto commit of {} before a change of the assignment failed: {}", offsets, e.getMessage());
        }
    }

    /** Waits for the answers to all asynchronous commits. Throws only if interrupted. */
    void awaitAsync(Duration timeout) {
        try {
            waits.until(this::allAnswered, "the answers to commits", timeout, Waits.Wakeup.KEPT);
        } catch (BrokerException e) {
            LOG.warn("some commits are not answered yet: {}", e.getMessage());
        }
    }

    /** Adds the ids of the topics that the offsets were read from, and their leader epochs. */
    private OffsetClient.Commit commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, String> topicIds = new HashMap<>();
        for (TopicPartition partition : offsets.keySet()) {
            partitions.find(partition).flatMap(PartitionState::topicId).ifPresent(id -> topicIds.put(partition, id));
        }
        Map<TopicPartition, OffsetAndMetadata> withEpochs = new HashMap<>();
        offsets.forEach((partition, offset) -> withEpochs.put(
                partition,
                new OffsetAndMetadata(
                        offset.offset(),
                        offset.leaderEpoch()
                                .or(() -> partitions
                                        .find(partition)
                                        .flatMap(state -> state.epochBefore(offset.offset()))),
                        offset.metadata())));
        return new OffsetClient.Commit(incarnation.getAsInt(), withEpochs, topicIds);
    }

    private CompletableFuture<Void> send(OffsetClient.Commit commit, long deadlineNanos) {
        long startNanos = System.nanoTime();
        Sensor latencyMs = network.group.orElseThrow().metrics.commitMs;
        return network.offsets.commit(
                commit, deadlineNanos, () -> latencyMs.record((System.nanoTime() - startNanos) / 1e6));
    }

    /** What auto commit sends. A position that was committed before keeps the metadata of that commit. */
    private Map<TopicPartition, OffsetAndMetadata> committable() {
        Map<TopicPartition, OffsetAndMetadata> offsets = positions();
        offsets.keySet().removeIf(partition -> partitions.get(partition).topicReplaced);
        if (!returned.isEmpty()) {
            offsets.keySet().removeAll(committedSincePoll);
            offsets.replaceAll((partition, position) ->
                    isUnmoved(partition) ? new OffsetAndMetadata(polled.firstOffset(partition)) : position);
        }
        offsets.replaceAll((partition, position) -> {
            OffsetAndMetadata last = lastCommit(partitions.get(partition));
            return last != null && last.offset() == position.offset()
                    ? new OffsetAndMetadata(position.offset(), position.leaderEpoch(), last.metadata())
                    : position;
        });
        return offsets;
    }

    /** Whether the last poll had records of the partition, and the application has chosen no other position since. */
    private boolean isUnmoved(TopicPartition partition) {
        return polled.partitions().contains(partition)
                && partitions
                        .find(partition)
                        .filter(state -> state.position()
                                == polled.nextOffsets().get(partition).offset())
                        .isPresent();
    }

    /** Includes commits that are still on their way. Null without one. */
    private OffsetAndMetadata lastCommit(PartitionState state) {
        OffsetAndMetadata last = state.committed;
        for (SentCommit sent : unreported) {
            if (!sent.answer.isCompletedExceptionally()) {
                last = sent.offsets.getOrDefault(state.partition(), last);
            }
        }
        return last;
    }

    private Map<TopicPartition, OffsetAndMetadata> uncommitted() {
        Map<TopicPartition, OffsetAndMetadata> offsets = committable();
        offsets.entrySet().removeIf(entry -> {
            OffsetAndMetadata committed = partitions.get(entry.getKey()).committed;
            return committed != null && committed.offset() == entry.getValue().offset();
        });
        return offsets;
    }

    private void remember(OffsetClient.Commit commit) {
        commit.offsets.forEach((partition, offset) -> partitions
                .find(partition)
                .filter(state -> state.topicId().equals(commit.topicId(partition)))
                .ifPresent(state -> state.committed = offset));
    }

    private static final class SentCommit {
        final OffsetClient.Commit commit;
        final CompletableFuture<Void> answer;
        final Map<TopicPartition, OffsetAndMetadata> offsets; // as the application gave them
        final OffsetCommitCallback callback;

        SentCommit(
                OffsetClient.Commit commit,
                CompletableFuture<Void> answer,
                Map<TopicPartition, OffsetAndMetadata> offsets,
                OffsetCommitCallback callback) {
            this.commit = commit;
            this.answer = answer;
            this.offsets = offsets;
            this.callback = callback;
        }
    }
}
