package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.StartOffsets;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The members of one group. The types of groups differ in who assigns the partitions. Members of a consumer group may
 * speak either protocol. On the coordinator's owner only.
 */
public interface Members {
    GroupType type();

    GroupState state();

    int size();

    /** The epoch of the group, given the one in its stored metadata. */
    default int groupEpoch(int storedEpoch) {
        return storedEpoch;
    }

    /** What the group stores in place of committed offsets; empty if it commits offsets. */
    default Optional<StartOffsets> startOffsets() {
        return Optional.empty();
    }

    /** Whether the group has committed offsets, which expire and which give its lag. */
    default boolean commitsOffsets() {
        return startOffsets().isEmpty();
    }

    /** Whether nobody is a member or about to become one. */
    default boolean isUnused() {
        return size() == 0;
    }

    /** Called while the group is {@linkplain #isUnused unused}. Returns a smaller object to take the place of this one, if there is any. */
    default Optional<Members> idle(Supplier<GroupParts> group) {
        return Optional.empty();
    }

    /** What an idle group is charged besides its offsets and {@code GroupMemory.bytesOfGroup}. */
    default long bytes() {
        return 0;
    }

    /** The assignor; empty without members. */
    Optional<String> protocol();

    List<GroupDescription.Member> described();

    /** The topology and the tasks of a streams group, without their lag. */
    default Optional<DescribeGroups.Streams> streams() {
        return Optional.empty();
    }

    /** The topics that a description names besides the subscribed ones. A client needs the permission to describe them. */
    default Set<String> describedTopics() {
        return Set.of();
    }

    /** The member id of each partition's owner. */
    Map<TopicPartition, String> owners();

    /** The topics of the subscriptions that the broker can read. */
    SortedSet<String> subscribedTopics();

    /** Whether a member may read any topic, because the broker cannot read its subscription. */
    default boolean hasUnknownSubscription() {
        return false;
    }

    /** Passes the topics that no member reads. It passes none if there are no members, or their topics are not known. */
    default Predicate<String> leftTopics() {
        if (size() == 0 || hasUnknownSubscription()) {
            return topic -> false;
        }
        Set<String> subscribed = subscribedTopics();
        Set<String> described = describedTopics();
        return topic -> !subscribed.contains(topic) && !described.contains(topic);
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

    /** Removes what a {@code GroupKind} has stored for topics that no longer exist. */
    default void removeDeletedTopics() {}

    /** Removes all records that a {@code GroupKind} has stored for the group. */
    default void delete() {}

    /** The regular expressions to which they subscribe. */
    default List<String> regexes() {
        return List.of();
    }

    /** Takes all partitions from the members, and assigns them again. */
    default void rebalance() {}

    /** Tells every member that has a new assignment, once. */
    default void notifyMembers() {}

    /**
     * These members as members of a consumer group; empty unless they are a classic group.
     *
     * @throws BrokerException if they cannot become one
     */
    default Optional<List<Member>> asConsumers(GroupTopics topics) {
        return Optional.empty();
    }

    /**
     * These members as a classic group; empty unless they are a consumer group that has to become one.
     *
     * @param joining the request that is served next, which has passed {@link #checkJoin}
     */
    default Optional<ClassicDowngrade> asClassic(Optional<JoinGroup> joining) {
        return Optional.empty();
    }

    /** Throws a {@link BrokerException} if a consumer group cannot have this classic member. */
    default void checkJoin(JoinGroup request) {}

    /** Ends all waiting with this error. */
    void close(BrokerException reason);

    ConsumerGroupHeartbeat.Result heartbeat(MemberHeartbeat heartbeat, MemberConnection from);

    CompletableFuture<JoinedGroup> join(JoinGroup request, MemberConnection from);

    CompletableFuture<SyncedGroup> sync(SyncGroup request);

    CompletableFuture<Void> classicHeartbeat(MemberGeneration sender, int maxWaitMs);

    default void endClassicHeartbeat(String memberId) {}

    static BrokerException unknownMember(String groupId, String memberId) {
        return new BrokerException(
                ErrorCode.UNKNOWN_MEMBER_ID, "group " + groupId + " has no member \"" + memberId + "\"");
    }
}
