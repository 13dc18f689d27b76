package io.minikafka.consumer;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Moves, pauses and resumes partitions as the application wants it. On the polling thread. */
final class Seeker {
    private final Partitions partitions;
    private final PositionResolver positions;
    private final FetchCollector<?, ?> source;
    private final Waits waits;

    Seeker(Partitions partitions, PositionResolver positions, FetchCollector<?, ?> source, Waits waits) {
        this.partitions = partitions;
        this.positions = positions;
        this.source = source;
        this.waits = waits;
    }

    void seek(TopicPartition partition, OffsetAndMetadata offset) {
        PartitionState state = partitions.get(partition);
        if (offset.leaderEpoch().isPresent() || !state.skipUnreadable(offset.offset())) {
            state.seek(offset);
            moved(List.of(partition));
        }
    }

    /**
     * Moves partitions to their beginning or end.
     *
     * @param chosen empty for all
     * @param timestamp a constant of {@link io.minikafka.common.api.ListOffsets}
     */
    void seekTo(Collection<TopicPartition> chosen, long timestamp) {
        List<PartitionState> states = partitions.getOrAll(Arguments.notNull("partitions", chosen));
        states.forEach(state -> state.resetInTopicNow(timestamp));
        moved(states.stream().map(PartitionState::partition).collect(Collectors.toList()));
    }

    private void moved(List<TopicPartition> partitionsMoved) {
        partitions.positionsDue = true;
        partitions.fetchesDue = true;
        source.forget(partitionsMoved);
    }

    /** Waits until the position is known. */
    long position(TopicPartition partition, Duration timeout) {
        PartitionState state = partitions.get(partition);
        positions.resolve();
        waits.until(
                () -> {
                    positions.resolve();
                    return state.hasPosition() || state.failure != null;
                },
                "finding the position of " + partition,
                timeout,
                Waits.Wakeup.THROWN);
        if (state.hasPosition()) {
            return state.position();
        }
        RuntimeException failure = state.failure;
        state.failure = null;
        partitions.positionsDue = true;
        throw failure;
    }

    void pause(Collection<TopicPartition> chosen) {
        chosen.forEach(partition -> {
            partitions.get(partition).pause(true);
            partitions.usesPause = true;
        });
    }

    void resume(Collection<TopicPartition> chosen) {
        chosen.forEach(partition -> {
            PartitionState state = partitions.get(partition);
            source.resume(state);
            partitions.resume(state);
        });
    }

    Set<TopicPartition> paused() {
        return partitions.states().stream()
                .filter(PartitionState::isPaused)
                .map(PartitionState::partition)
                .collect(Collectors.toUnmodifiableSet());
    }
}
