package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.LogConfig;

/**
 * Describes the log of a partition.
 *
 * @param topicId the id of its topic; a folder with another topic id belongs to a deleted topic of the same name
 * @param replicated whether other brokers have replicas of it
 */
public record LogSpec(String topicId, LogConfig config, boolean replicated) {}
