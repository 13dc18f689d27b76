package io.minikafka.broker.metadata;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.mirror.MirrorState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Turns the metadata of a cluster, or of a lost broker, into that of a single broker. */
public final class StandaloneImage {
    /** The lost brokers may have given away producer ids of which this one has not heard. */
    private static final long UNKNOWN_PRODUCER_IDS = 1_000_000;

    /** The same holds for leader epochs. */
    private static final int UNKNOWN_EPOCHS = 1_000;

    private StandaloneImage() {}

    /** Returns the metadata with which {@code broker} continues alone. */
    public static MetadataImage of(MetadataImage image, int broker) {
        return alone(image, broker)
                .with(image.brokerConfigs().only(broker))
                .withNextProducerId(image.nextProducerId() + UNKNOWN_PRODUCER_IDS);
    }

    /** Returns what a bucket keeps. It does not depend on the brokers, and lacks the logins of mirrors. */
    public static MetadataImage toSave(MetadataImage image) {
        return alone(image, 0).withSourceConfigs(Map.of());
    }

    /**
     * Returns the metadata of a broker that is restored from {@link #toSave}. Its mirrors are paused.
     *
     * @param lastEpochs has the topics to keep, with the last leader epoch in the log of each partition
     */
    public static MetadataImage restored(
            MetadataImage saved, int broker, Map<TopicPartition, Integer> lastEpochs, long nowMs) {
        MetadataImage image = of(saved, broker);
        Map<String, TopicImage> topics = new TreeMap<>();
        for (TopicImage topic : image.topics().values()) {
            if (lastEpochs.containsKey(new TopicPartition(topic.name(), 0))) {
                // A cluster adds replicas only to internal topics, and to those that follow its size, as 1 does.
                TopicImage growing = topic.isInternal() ? topic : topic.withReplicationFactor(1);
                topics.put(topic.name(), growing.withReplicas(inLaterEpochs(topic, lastEpochs)));
            } else {
                image = image.with(image.groupConfigs().withoutAcceptanceOf(topic.name()));
            }
        }
        for (MirrorImage mirror : saved.mirrors().values()) {
            if (mirror.state().copies()) {
                image = image.with(mirror.in(MirrorState.PAUSED, false, false, nowMs));
            }
        }
        return image.with(topics);
    }

    /** Returns the metadata for a broker that has all records on its disk. */
    public static MetadataImage withoutTiering(MetadataImage image) {
        Map<String, TopicImage> topics = new TreeMap<>(image.topics());
        topics.replaceAll((name, topic) -> {
            Map<String, String> configs = new TreeMap<>(topic.configs());
            configs.remove(TopicImage.REMOTE_STORAGE);
            return topic.isTiered() ? topic.withConfigs(configs) : topic;
        });
        return image.with(topics);
    }

    private static List<PartitionImage> inLaterEpochs(TopicImage topic, Map<TopicPartition, Integer> lastEpochs) {
        return topic.partitions().stream()
                .map(id -> {
                    PartitionImage partition = topic.replicas().get(id.partition());
                    return partition.inEpoch(Math.max(partition.leaderEpoch(), lastEpochs.get(id)) + UNKNOWN_EPOCHS);
                })
                .toList();
    }

    private static MetadataImage alone(MetadataImage image, int broker) {
        Map<String, TopicImage> topics = new TreeMap<>();
        for (TopicImage topic : image.topics().values()) {
            // The next cluster has to know the epochs that are in the log.
            List<PartitionImage> partitions = topic.replicas().stream()
                    .map(partition -> PartitionImage.create(List.of(broker)).inEpoch(partition.leaderEpoch()))
                    .toList();
            int replicationFactor = Math.max(1, topic.replicationFactor()); // 1 follows the next cluster
            topics.put(topic.name(), topic.withReplicas(partitions).withReplicationFactor(replicationFactor));
        }
        return image.movedTo(Map.of(), 0, topics);
    }
}
