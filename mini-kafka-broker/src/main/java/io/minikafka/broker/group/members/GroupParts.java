package io.minikafka.broker.group.members;

import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupLog;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the members of a {@code GroupKind} get from their group.
 *
 * @param topics the topics that exist at the time of the call
 * @param reconciler creates the reconciliation for a {@code GroupKind.WithCommits}, with the stored members if the group is being loaded
 */
public record GroupParts(
        String id,
        GroupContext context,
        Supplier<GroupTopics> topics,
        GroupLog log,
        Function<AssignmentPolicy, ConsumerGroupMembers> reconciler) {}
