/**
 * Groups: members, assignments and committed offsets, for both of Kafka's group protocols. A feature adds another type of group
 * as a {@link GroupKind}.
 *
 * <p>One event executor owns all groups. Other threads call {@link io.minikafka.broker.group.GroupCoordinator} only; a
 * feature does so through {@link GroupsOfKind}. In classic and consumer groups, the state of the members
 * is immutable: an event computes the next state,
 * the difference is written to the {@link io.minikafka.broker.coordinator.ShardLog}, and only then the next state counts and the
 * request is answered.
 *
 * <p>Long jobs run in steps, with requests in between. Loading processes about a megabyte per step, as compaction does,
 * and the groups of a partition are served as soon as it is loaded. Offset expiry runs every 10 minutes, and processes
 * about 1,000 offsets per step.
 */
package io.minikafka.broker.group;
