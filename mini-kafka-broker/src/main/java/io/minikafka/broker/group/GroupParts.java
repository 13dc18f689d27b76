package io.minikafka.broker.group;

import java.util.function.Supplier;

/**
 * What the members of a {@link GroupKind} get from their group.
 *
 * @param topics the topics that exist at the time of the call
 */
public record GroupParts(String id, GroupContext context, Supplier<GroupTopics> topics, GroupLog log) {}
