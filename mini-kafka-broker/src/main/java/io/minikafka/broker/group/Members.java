package io.minikafka.broker.group;

import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;

/**
 * The members of one group. The types of groups differ in who assigns the partitions. Members of a consumer group may
 * speak either protocol. On the coordinator's owner only.
 */
interface Members {
    GroupType type();

    GroupState state();

    int size();

    /** Whether nobody is a member or about to become one. */
    default boolean isUnused() {
        return size() == 0;
    }

    /** The assignor; empty without members. */
    Optional<String> protocol();

    List<GroupDescription.Member> described();

    /** The member id of each partition's owner. */
    Map<TopicPartition, String> owners();

    /** The topics of the subscriptions that the broker can read. */
    SortedSet<String> subscribedTopics();

    /** Whether a member may read any topic, because the broker cannot read its subscription. */
    default boolean hasUnknownSubscription() {
        return false;
    }

    /**
     * Checks whether the sender may commit an offset of this partition.
     *
     * @return the id of the topic from which the sender owns the partition, if that is known
     * @throws BrokerException if it may not
     */
    Optional<String> checkCommit(OffsetCommit.Request request, OffsetCommit.Partition element);

    /**
     * Checks whether the sender may read the committed offsets, which everybody may who does not claim to be a member. The
     * classic protocol does not check it.
     *
     * @throws BrokerException if it may not
     */
    default void checkFetch(Optional<String> memberId, int memberEpoch) {}

    List<LeavingMember.Result> leave(List<LeavingMember> leaving);

    default void topicsChanged() {}

    /** The regular expressions to which they subscribe. */
    default List<String> regexes() {
        return List.of();
    }

    /** Takes all partitions from the members, and assigns them again. */
    default void rebalance() {}

    /** Tells every member that has a new assignment, once. */
    default void notifyMembers() {}

    /** These members as members of a consumer group; empty if that is not possible, or if they are. */
    default Optional<List<Member>> asConsumers(GroupTopics topics) {
        return Optional.empty();
    }

    /** Ends all waiting with this error. */
    void close(BrokerException reason);

    default ConsumerGroupHeartbeat.Result heartbeat(MemberHeartbeat heartbeat, MemberConnection from) {
        throw new BrokerException(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "the group has " + size()
                        + " members that use the classic group protocol with an assignor of their own;"
                        + " they have to leave before others can use the consumer group protocol");
    }

    CompletableFuture<JoinedGroup> join(JoinGroup request, MemberConnection from);

    CompletableFuture<SyncedGroup> sync(SyncGroup request);

    CompletableFuture<Void> classicHeartbeat(MemberGeneration sender, int maxWaitMs);

    default void endClassicHeartbeat(String memberId) {}
}
