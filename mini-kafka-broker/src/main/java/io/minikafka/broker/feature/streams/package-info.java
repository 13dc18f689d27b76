/**
 * Streams groups (KIP-1071): consumer groups whose policy assigns tasks. They run on the thread of the group coordinator.
 *
 * <p>Only the {@code AssignmentPolicy} differs. A member owns the input partitions of its active tasks, so
 * {@code ConsumerGroupMembers} handles epochs, revocations, sessions and commits for both. {@code StreamsMembers} wraps
 * it, and replaces its {@code TaskPolicy} when topics or configs change. {@code TopologyPlan}, {@code TaskAssignor} and
 * {@code Endpoints} are pure.
 */
package io.minikafka.broker.feature.streams;
