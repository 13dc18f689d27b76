package io.minikafka.consumer;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Retrier;
import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the commits of the application and auto commits. A position moves when a poll returns records. Auto commit runs
 * before that, so it commits only records that the application has processed.
 *
 * <p>Threads: the polling thread.
 */
final class OffsetCommitter {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCommitter.class);
    /** If more commits are unanswered, the next one waits for an answer. */
    private static final int MAX_ASYNC = 1000;
    /** The shortest interval in which a waiting poll checks for a due auto commit. */
    private static final long MIN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Partitions partitions;
    private final Network network;
    private final Mailbox mailbox;
    private final Waits waits;
    private final IntSupplier incarnation;
    private final ConsumerConfig config;
    private final boolean autoCommit;

    private final Deque<Runnable> callbacks = new ArrayDeque<>();
    private int asyncInFlight;
    private boolean autoInFlight;
    private long nextAutoNanos;

    /** {@code incarnation} is the current membership, see {@link OffsetClient.Commit}. */
    OffsetCommitter(
            Partitions partitions,
            Network network,
            Mailbox mailbox,
            Waits waits,
            IntSupplier incarnation,
            ConsumerConfig config) {
        this.partitions = partitions;
        this.network = network;
        this.mailbox = mailbox;
        this.waits = waits;
        this.incarnation = incarnation;
        this.config = config;
        this.autoCommit = config.enableAutoCommit && config.groupId.isPresent();
        this.nextAutoNanos = waits.nowNanos() + config.autoCommitInterval.toNanos();
    }

    /** The positions of all assigned partitions, without those that have none yet. */
    Map<TopicPartition, OffsetAndMetadata> positions() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (PartitionState state : partitions.states()) {
            if (state.hasPosition()) {
                offsets.put(state.partition(), new OffsetAndMetadata(state.position()));
            }
        }
        return offsets;
    }

    void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout, Waits.Wakeup wakeup) {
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
        remember(commit);
    }

    /** Sends it once: a retry could overwrite a later commit. Without a callback, a failure is logged. */
    void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        if (asyncInFlight >= MAX_ASYNC) {
            waits.until(
                    () -> asyncInFlight < MAX_ASYNC,
                    "the answer to one of " + MAX_ASYNC + " commits",
                    config.defaultApiTimeout,
                    Waits.Wakeup.THROWN);
        }
        asyncInFlight++;
        OffsetClient.Commit commit = commit(offsets);
        send(commit, Retrier.ONCE)
                .whenComplete((done, failure) -> mailbox.post(() -> {
                    asyncInFlight--;
                    if (failure == null) {
                        remember(commit);
                    }
                    BrokerException cause = failure == null ? null : BrokerException.of(failure);
                    if (callback != null) {
                        callbacks.add(() -> callback.onComplete(offsets, cause));
                    } else if (cause != null) {
                        LOG.error("the commit of {} failed: {}", offsets, cause.getMessage());
                    }
                }));
    }

    /** Runs the callbacks of finished commits and throws their exceptions. */
    void runCallbacks() {
        for (Runnable callback = callbacks.poll(); callback != null; callback = callbacks.poll()) {
            callback.run();
        }
    }

    /** Called in a poll before it returns records. */
    void autoCommitIfDue() {
        if (autoCommit && waits.nowNanos() - nextAutoNanos >= 0) {
            autoCommitNow();
        }
    }

    /** How long a poll may wait before it must call {@link #autoCommitIfDue} again. */
    long nanosToAutoCommit() {
        return autoCommit ? Math.max(MIN_WAIT_NANOS, nextAutoNanos - waits.nowNanos()) : Long.MAX_VALUE;
    }

    /** Does not wait for the answer. After a failure the next auto commit includes these offsets. */
    void autoCommitNow() {
        if (!autoCommit || autoInFlight) {
            return;
        }
        nextAutoNanos = waits.nowNanos() + config.autoCommitInterval.toNanos();
        Map<TopicPartition, OffsetAndMetadata> offsets = committable(); // also unchanged ones, which would expire
        if (offsets.isEmpty()) {
            return;
        }
        autoInFlight = true;
        OffsetClient.Commit commit = commit(offsets);
        send(commit, Retrier.ONCE)
                .whenComplete((done, failure) -> mailbox.post(() -> {
                    autoInFlight = false;
                    if (failure == null) {
                        remember(commit);
                    } else {
                        LOG.warn(
                                "auto commit of {} failed: {}",
                                offsets,
                                BrokerException.of(failure).getMessage());
                    }
                }));
    }

    /** Called before partitions are revoked. Waits, and logs a failure. */
    void autoCommitAndWait(Duration timeout) {
        Map<TopicPartition, OffsetAndMetadata> offsets = autoCommit ? uncommitted() : Map.of();
        try {
            commitSync(offsets, timeout, Waits.Wakeup.KEPT);
        } catch (BrokerException e) {
            LOG.warn("auto commit of {} before a revocation failed: {}", offsets, e.getMessage());
        }
    }

    /** Waits for the answers to all asynchronous commits. Throws only if interrupted. */
    void awaitAsync(Duration timeout) {
        try {
            waits.until(
                    () -> asyncInFlight == 0 && !autoInFlight, "the answers to commits", timeout, Waits.Wakeup.KEPT);
        } catch (BrokerException e) {
            LOG.warn("{} commits are not answered yet: {}", asyncInFlight, e.getMessage());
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
        return network.offsets().commit(commit, deadlineNanos);
    }

    private Map<TopicPartition, OffsetAndMetadata> committable() {
        Map<TopicPartition, OffsetAndMetadata> offsets = positions();
        offsets.keySet().removeIf(partition -> partitions.get(partition).topicReplaced);
        return offsets;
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
}
