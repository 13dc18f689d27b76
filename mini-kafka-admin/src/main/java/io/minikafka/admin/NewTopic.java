package io.minikafka.admin;

import java.util.Map;
import java.util.Objects;

/** A topic to create. Immutable. */
public final class NewTopic {
    /** Stands for the broker's setting. */
    public static final int BROKER_DEFAULT = -1;

    private final String name;
    private final int partitions;
    private final int replicationFactor;
    private final Map<String, String> configs;

    /** With the broker's {@code num.partitions}. */
    public NewTopic(String name) {
        this(name, BROKER_DEFAULT);
    }

    /** @param partitions from 1 to 10,000, or {@link #BROKER_DEFAULT} */
    public NewTopic(String name, int partitions) {
        this(name, partitions, BROKER_DEFAULT);
    }

    /** @param replicationFactor the number of replicas of each partition, or {@link #BROKER_DEFAULT} */
    public NewTopic(String name, int partitions, int replicationFactor) {
        this(name, partitions, replicationFactor, Map.of());
    }

    private NewTopic(String name, int partitions, int replicationFactor, Map<String, String> configs) {
        this.name = Objects.requireNonNull(name, "name");
        this.partitions = partitions;
        this.replicationFactor = replicationFactor;
        this.configs = Map.copyOf(configs);
    }

    /**
     * Returns the same topic with these configs, for example {@code retention.ms}. The chapter "Topic" of
     * docs/reference/settings.md lists all.
     */
    public NewTopic withConfigs(Map<String, String> newConfigs) {
        return new NewTopic(name, partitions, replicationFactor, newConfigs);
    }

    public String name() {
        return name;
    }

    public int partitions() {
        return partitions;
    }

    public int replicationFactor() {
        return replicationFactor;
    }

    public Map<String, String> configs() {
        return configs;
    }

    @Override
    public String toString() {
        return "NewTopic{" + name + ", partitions " + partitions + ", configs " + configs + "}";
    }
}
