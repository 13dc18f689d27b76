package io.minikafka.broker.metadata;

import io.minikafka.broker.storage.FolderFeature;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** Finds what older versions would misread in the metadata, or in the logs that it names. */
public final class MetadataFeatures {
    private MetadataFeatures() {}

    public static Set<FolderFeature> of(MetadataImage image) {
        Set<FolderFeature> features = EnumSet.noneOf(FolderFeature.class);
        if (!image.security().isEmpty()) {
            features.add(FolderFeature.SECURITY);
        }
        for (TopicImage topic : image.topics().values()) {
            add(topic, features);
            if (image.brokers().isEmpty() && !topic.replicas().get(0).replicas().isEmpty()) {
                features.add(FolderFeature.CLUSTER); // leave-cluster has kept the leader epochs
            }
        }
        return features;
    }

    public static Set<FolderFeature> of(MetadataEntry entry) {
        Set<FolderFeature> features = EnumSet.noneOf(FolderFeature.class);
        for (MetadataChange change : entry.changes()) {
            if (change instanceof MetadataChange.PutTopic put) {
                add(put.topic(), features);
            } else if (change instanceof MetadataChange.ChangeSecurity) {
                features.add(FolderFeature.SECURITY);
            }
        }
        return features;
    }

    /** @param configs of a topic */
    static Set<FolderFeature> of(Map<String, String> configs) {
        Set<FolderFeature> features = EnumSet.noneOf(FolderFeature.class);
        for (Map.Entry<String, String> config : configs.entrySet()) {
            switch (config.getKey()) {
                case "min.insync.replicas",
                        "unclean.leader.election.enable",
                        "segment.jitter.ms",
                        "file.delete.delay.ms",
                        "preallocate" -> features.add(FolderFeature.NEWER_TOPIC_CONFIGS);
                case "cleanup.policy" -> {
                    if (config.getValue().replace(',', ' ').trim().isEmpty()) {
                        features.add(FolderFeature.NEWER_TOPIC_CONFIGS);
                    }
                }
                case "flush.ms" -> {
                    if (config.getValue().trim().matches("[+-]?0+")) {
                        features.add(FolderFeature.IMMEDIATE_FLUSH);
                    }
                }
                default -> {}
            }
        }
        return features;
    }

    /** The topic of the transaction coordinator exists before the first transaction begins. */
    private static void add(TopicImage topic, Set<FolderFeature> features) {
        if (topic.name().equals(TopicNames.TRANSACTION_STATE)) {
            features.add(FolderFeature.TRANSACTIONS);
        }
        features.addAll(of(topic.configs()));
    }
}
