package io.minikafka.broker.records;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import java.util.Optional;

/** Finds the partitions in which clients look for offsets: only those in service. */
public record OffsetLookup(TopicRegistry topics) {
    public Partition partition(Access access, AclOperation operation, TopicPartition id, Optional<String> topicId) {
        Partition partition = topics.partition(access, operation, id, topicId);
        partition.requireInService();
        return partition;
    }
}
