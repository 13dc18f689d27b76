package io.minikafka.consumer;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ownership.Amount;
import io.minikafka.consumer.ownership.OwnedPartition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Shows a {@link PartitionState} to its owner. On the polling thread. */
final class OwnedState implements OwnedPartition {
    private final Partitions partitions;
    private final PartitionState state;
    private final Network network;

    OwnedState(Partitions partitions, PartitionState state, Network network) {
        this.partitions = partitions;
        this.state = state;
        this.network = network;
    }

    @Override
    public TopicPartition partition() {
        return state.partition();
    }

    @Override
    public Optional<String> topicId() {
        return state.topicId();
    }

    @Override
    public Optional<OffsetAndMetadata> committed() {
        return Optional.ofNullable(state.committed);
    }

    @Override
    public OptionalLong endOffset() {
        long end = state.progress.endOffset;
        return end == PartitionProgress.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(end);
    }

    @Override
    public void limit(Amount ofPartition, Amount ofPoll) {
        boolean wasReadable = state.isReadable();
        state.allowedRecords = ofPartition.records;
        state.allowedBytes = ofPartition.bytes;
        partitions.allowedInPoll = ofPoll;
        if (!wasReadable && state.isReadable()) {
            partitions.resume(state);
        }
    }

    @Override
    public void startOver() {
        state.startWithNewTopic();
        partitions.positionsDue = true;
        partitions.fetchesDue = true;
        network.run(() -> network.fetcher.forget(List.of(state.partition())));
    }

    @Override
    public void countAsLag(LongSupplier unfinishedRecords) {
        state.progress.unfinishedRecords = unfinishedRecords;
    }
}
