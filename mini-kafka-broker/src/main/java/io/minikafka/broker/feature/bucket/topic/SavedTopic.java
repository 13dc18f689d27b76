package io.minikafka.broker.feature.bucket.topic;

import io.minikafka.broker.feature.bucket.SavedMetadata;
import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Chain;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.feature.bucket.core.SavedPartition;
import io.minikafka.broker.group.store.OffsetsOfTopic;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A topic as a restore point has it.
 *
 * @param chain its catalog has only the partitions of this topic and those of the coordinators
 */
record SavedTopic(TopicImage topic, MetadataImage image, Chain chain) {
    static SavedTopic in(Chain chain, String name) {
        Catalog all = chain.catalog();
        MetadataImage image = SavedMetadata.read(all.metadata());
        String point = "the restore point of " + Instant.ofEpochMilli(all.head().timeMs());
        TopicImage topic = image.topic(name)
                .orElseThrow(() -> Failures.lasting(
                        point + " has no topic " + name + "; choose a time at which it existed with --at"));
        TopicNames.checkNotInternal(name, topic.topicId(), "restore");
        if (topic.isBeingRestored()) {
            throw Failures.lasting(point + " has only a part of topic " + name + ", which was being restored by \""
                    + topic.restore().orElseThrow().command(name) + "\"; use that time");
        }
        SavedTopic whole = new SavedTopic(topic, image, chain);
        Catalog needed = all.only(whole.neededTopics()
                .flatMap(one -> whole.partitionsOf(one).stream())
                .toList());
        return new SavedTopic(topic, image, new Chain(needed, chain.numbers(), chain.losses()));
    }

    PointHead point() {
        return chain.catalog().head();
    }

    private Stream<String> neededTopics() {
        return Stream.of(topic.name(), TopicNames.CONSUMER_OFFSETS, TopicNames.TRANSACTION_STATE);
    }

    /** The needed partitions of which the restore point has only an earlier state. */
    List<String> unsavedPartitions() {
        return neededTopics()
                .flatMap(name -> image.topic(name).stream())
                .flatMap(needed -> needed.partitions().stream())
                .map(TopicPartition::toString)
                .filter(point().unsaved()::containsKey)
                .toList();
    }

    Set<PartitionId> partitionsOf(String name) {
        return image.topic(name).stream()
                .flatMap(found ->
                        found.partitions().stream().map(id -> new PartitionId(found.topicId(), id.partition())))
                .collect(Collectors.toSet());
    }

    /** A group may be ahead of a partition that has an earlier state, and would then skip new records. */
    OffsetsOfTopic.OfGroup withinLogs(OffsetsOfTopic.OfGroup group) {
        return new OffsetsOfTopic.OfGroup(
                group.groupId(),
                group.isShare(),
                group.offsets().stream()
                        .map(one -> new OffsetsOfTopic.Offset(
                                one.partition(),
                                Math.min(
                                        one.offset(),
                                        partition(one.partition()).range().endOffset()),
                                one.metadata()))
                        .toList());
    }

    PartitionId idOf(int partition) {
        return new PartitionId(topic.topicId(), partition);
    }

    SavedPartition partition(int number) {
        return chain.catalog().partition(idOf(number));
    }

    Stream<SavedPartition> partitions() {
        return IntStream.range(0, topic.partitionCount()).mapToObj(this::partition);
    }
}
