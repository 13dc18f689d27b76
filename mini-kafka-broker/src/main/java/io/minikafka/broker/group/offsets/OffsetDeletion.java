package io.minikafka.broker.group.offsets;

import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Removes the commits of topics that no member of a group subscribes to. On the coordinator's owner only. */
public record OffsetDeletion(String groupId, Members members, GroupOffsets offsets, GroupTopics topics) {
    public OffsetCommit.Result delete(List<TopicPartition> partitions, boolean dryRun) {
        Set<String> subscribed = members.subscribedTopics();
        boolean mayReadAny = members.hasUnknownSubscription();
        List<OffsetCommit.Committed> results = new ArrayList<>();
        List<TopicPartition> deleted = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            Optional<RpcError> refused = Optional.empty();
            if (topics.topicOf(partition).isEmpty()) {
                refused = Optional.of(RpcError.of(BrokerException.ofElement(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "there is no partition " + partition)));
            } else if (subscribed.contains(partition.topic())) {
                refused = Optional.of(RpcError.of(new BrokerException(
                        ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC,
                        "members of group " + groupId + " subscribe to " + partition.topic())));
            } else if (mayReadAny) {
                refused = Optional.of(RpcError.of(BrokerException.ofElement(
                        ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC,
                        "the broker cannot read the subscription of a member of group " + groupId
                                + ", which may include " + partition.topic())));
            } else if (!dryRun && offsets.of(partition).isPresent()) {
                deleted.add(partition);
            }
            results.add(new OffsetCommit.Committed(partition, refused));
        }
        offsets.remove(deleted, List.of());
        return new OffsetCommit.Result(results);
    }
}
