package io.minikafka.broker.topic;

import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.stats.TopicTraffic;
import io.minikafka.broker.storage.TopicIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** A topic as this broker serves it. Nobody changes the arrays. */
final class ServedTopic {
    final TopicImage image;
    final UUID id;
    final TopicTraffic traffic;
    /** By partition; null where this broker has no replica. */
    final Partition[] replicas;
    /** The same, but also null where another broker leads. Without a cluster it is the same array. */
    final Partition[] led;

    volatile int maxBatchBytes; // written by the owner of the registry

    ServedTopic(TopicImage image, TopicTraffic traffic, Partition[] replicas, Partition[] led, int maxBatchBytes) {
        this.maxBatchBytes = maxBatchBytes;
        this.image = image;
        this.id = TopicIds.uuid(image.topicId());
        this.traffic = traffic;
        this.replicas = replicas;
        this.led = led;
    }

    /** Whether this broker has the partition of this number. */
    boolean has(int partition) {
        return partition < replicas.length && replicas[partition] != null;
    }

    /** Those that this broker has. */
    List<Partition> partitions() {
        List<Partition> partitions = new ArrayList<>();
        for (Partition replica : replicas) {
            if (replica != null) {
                partitions.add(replica);
            }
        }
        return partitions;
    }

    /** Those that this broker leads. */
    Stream<Partition> leaders() {
        return Arrays.stream(led).filter(Objects::nonNull);
    }

    boolean leads(Partition partition) {
        int number = partition.id().partition();
        return number < led.length && led[number] == partition;
    }

    /** Whether this broker leads the partition here, and in the same leader epoch in {@code later}. */
    boolean leadsSince(Partition partition, ServedTopic later) {
        int number = partition.id().partition();
        return leads(partition)
                && image.replicas().get(number).leaderEpoch()
                        == later.image.replicas().get(number).leaderEpoch();
    }
}
