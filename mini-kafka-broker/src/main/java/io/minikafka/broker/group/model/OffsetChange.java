package io.minikafka.broker.group.model;

import io.minikafka.common.api.TopicIdPartition;

/**
 * A new {@link GroupOffset}, from a mirror or a restore.
 *
 * @param offset {@link #REMOVED} to remove it. A share group can only forget whole topics
 * @param leaderEpoch of the partition here, in which its log had all records before {@code offset}
 */
public record OffsetChange(TopicIdPartition partition, long offset, String metadata, int leaderEpoch) {
    public static final long REMOVED = -1;
}
