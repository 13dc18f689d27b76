package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ownership.Amount;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The assigned partitions and their states. On the polling thread. */
final class Partitions {
    private final ThreadGuard pollingThread;
    private final FetchMetrics metrics;
    private final Map<TopicPartition, PartitionState> states = new LinkedHashMap<>();
    private final Deque<PartitionState> ready = new ArrayDeque<>();
    private volatile int count; // written by the polling thread only

    /** How much one poll may return. Only a listener limits that. */
    Amount allowedInPoll = Amount.UNLIMITED;
    /** Whether a partition may need a fetch. Saves checking all of them in each poll. */
    boolean fetchesDue;
    /** Whether a partition may need a position. */
    boolean positionsDue;
    /** Whether the application has ever paused a partition. */
    boolean usesPause;

    Partitions(ThreadGuard pollingThread, FetchMetrics metrics) {
        this.pollingThread = pollingThread;
        this.metrics = metrics;
    }

    void add(Collection<TopicPartition> partitions) {
        assert pollingThread.isHeldByCaller();
        for (TopicPartition partition : partitions) {
            states.putIfAbsent(partition, new PartitionState(partition));
        }
        count = states.size();
        positionsDue = true;
    }

    /** Releases their buffered records. */
    void remove(Collection<TopicPartition> partitions) {
        assert pollingThread.isHeldByCaller();
        for (TopicPartition partition : partitions) {
            PartitionState state = states.remove(partition);
            if (state != null) {
                state.dropRecords();
                ready.remove(state);
            }
        }
        count = states.size();
        metrics.retain(states.keySet());
    }

    void clear() {
        remove(assigned());
    }

    /** For any thread. */
    int count() {
        return count;
    }

    /** Polls return nothing of other topics, although their partitions stay assigned until the group revokes them. */
    void restrictTo(Predicate<String> subscribedTopics) {
        for (PartitionState state : states()) {
            state.unsubscribed = !subscribedTopics.test(state.partition().topic());
            resume(state);
        }
    }

    /** A copy. */
    Set<TopicPartition> assigned() {
        return Collections.unmodifiableSet(new HashSet<>(states.keySet()));
    }

    Collection<PartitionState> states() {
        assert pollingThread.isHeldByCaller();
        return states.values();
    }

    Optional<PartitionState> find(TopicPartition partition) {
        assert pollingThread.isHeldByCaller();
        return Optional.ofNullable(states.get(partition));
    }

    /** @throws IllegalStateException if the partition is not assigned */
    PartitionState get(TopicPartition partition) {
        return find(partition)
                .orElseThrow(() -> new IllegalStateException(partition + " is not assigned to this consumer"));
    }

    /** The states of these partitions; of all assigned ones if {@code partitions} is empty. */
    List<PartitionState> getOrAll(Collection<TopicPartition> partitions) {
        Collection<TopicPartition> chosen = partitions.isEmpty() ? states.keySet() : partitions;
        return chosen.stream().map(this::get).collect(Collectors.toList());
    }

    /** The partition has records or a failure for the application. */
    void enqueue(PartitionState state) {
        if (!state.queued) {
            state.queued = true;
            ready.addLast(state);
        }
    }

    /** The next partition in turn; null if none has records or a failure. */
    PartitionState firstReady() {
        assert pollingThread.isHeldByCaller();
        return ready.peekFirst();
    }

    /** Moves the first partition to the end of the queue, or removes it if it has nothing left. */
    void rotate() {
        PartitionState state = ready.removeFirst();
        state.queued = false;
        if (state.isReadable() && (state.firstRecords() != null || state.failure != null)) {
            enqueue(state);
        }
    }

    /** The partition may have become readable. */
    void resume(PartitionState state) {
        if (state.firstRecords() != null || state.failure != null) {
            enqueue(state);
        }
        fetchesDue = true;
    }
}
