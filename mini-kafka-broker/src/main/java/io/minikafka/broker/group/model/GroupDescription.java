package io.minikafka.broker.group.model;

import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.RpcError;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A group as Kafka's clients see it; {@link GroupState#DEAD} if there is none with this id.
 *
 * @param epoch of a consumer group; the generation of a classic one
 * @param protocol the assignor; empty without members
 * @param refusal why the client does not see the group
 */
public record GroupDescription(
        GroupListing group, int epoch, String protocol, List<Member> members, Optional<RpcError> refusal) {
    public GroupDescription {
        members = List.copyOf(members);
    }

    /**
     * A member.
     *
     * @param protocol the one that its client speaks
     * @param epoch of a consumer group's member; the generation of a classic group
     * @param subscription topics by name or by regular expression; of a classic group, as far as its bytes can be read
     * @param assigned what it owns; of a classic group, as far as its bytes can be read
     * @param target what it is to own when all partitions have moved
     * @param classic the bytes of a classic group's member
     */
    public record Member(
            MemberIdentity identity,
            GroupType protocol,
            int epoch,
            Subscription subscription,
            SortedSet<TopicPartition> assigned,
            SortedSet<TopicPartition> target,
            Optional<ClassicBytes> classic) {}

    /**
     * What a member subscribes to.
     *
     * @param regex empty if the member subscribes to names only
     */
    public record Subscription(SortedSet<String> topics, Optional<String> regex) {}

    /**
     * The bytes of a member of a classic group.
     *
     * @param metadata for the chosen protocol, empty while a rebalance chooses one
     */
    public record ClassicBytes(Bytes metadata, Bytes assignment) {}
}
