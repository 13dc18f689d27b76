package io.minikafka.consumer.listener;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ownership.Amount;
import io.minikafka.consumer.ownership.OwnedPartition;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** An assigned partition without a consumer. */
record FakePartition(
        TopicPartition partition,
        Optional<String> topicId,
        Optional<OffsetAndMetadata> committed,
        OptionalLong endOffset)
        implements OwnedPartition {
    FakePartition(TopicPartition partition) {
        this(partition, Optional.empty(), Optional.empty(), OptionalLong.empty());
    }

    @Override
    public void limit(Amount ofPartition, Amount ofPoll) {}

    @Override
    public void startOver() {}

    @Override
    public void countAsLag(LongSupplier unfinishedRecords) {}
}
