package io.minikafka.broker.topic.config;

import io.minikafka.broker.metadata.MetadataCommand.CreateTopic;

/**
 * The broker's settings for topics that clients create.
 *
 * @param configs defaults for configs that a topic does not set
 * @param partitions for topics that do not set their number
 * @param replicationFactor the same; -1 follows the number of brokers in the cluster
 * @param unset which of these two the broker was not given. In a cluster, the controller's settings apply instead
 */
public record NewTopicSettings(
        TopicDefaults configs, int partitions, int replicationFactor, CreateTopic.Unset unset, TopicNameRule nameRule) {
    /** Of internal topics that set none: a low default for other topics does not put the offsets of groups at risk. */
    public int internalReplicationFactor() {
        return replicationFactor > 3 ? replicationFactor : -1;
    }
}
