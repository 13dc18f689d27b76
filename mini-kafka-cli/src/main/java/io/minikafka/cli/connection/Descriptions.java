package io.minikafka.cli.connection;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.TopicPartitionInfo;
import java.util.List;

/** Reads facts from the admin client's descriptions of configs and partitions. */
public final class Descriptions {
    private Descriptions() {}

    /** Empty text if there is no such config. */
    public static String config(List<ConfigEntry> configs, String name) {
        return configs.stream()
                .filter(config -> config.name().equals(name))
                .map(ConfigEntry::value)
                .findFirst()
                .orElse("");
    }

    /** Whether the partition has a leader that does not answer. */
    public static boolean hasOfflineLeader(TopicPartitionInfo partition) {
        return partition.leader().isPresent()
                && partition.offlineReplicas().contains(partition.leader().getAsInt());
    }
}
