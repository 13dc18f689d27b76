package io.minikafka.broker.group.model;

/**
 * A group in a list of all groups.
 *
 * @param protocolType {@code consumer} for consumers; empty for a group that has only committed offsets
 */
public record GroupListing(String groupId, GroupType type, GroupState state, String protocolType) {}
