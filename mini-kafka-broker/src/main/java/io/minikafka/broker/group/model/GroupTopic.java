package io.minikafka.broker.group.model;

/**
 * What groups need to know of a topic.
 *
 * @param id unique, also among topics that had the same name before
 * @param createdMs -1 if it is not known
 * @param hasGrown whether partitions were added to it
 */
public record GroupTopic(String id, int partitionCount, long createdMs, boolean hasGrown) {}
