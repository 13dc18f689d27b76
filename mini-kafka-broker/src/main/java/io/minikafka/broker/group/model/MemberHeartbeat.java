package io.minikafka.broker.group.model;

import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A heartbeat of a consumer group's member (KIP-848), of either protocol on the wire.
 *
 * @param memberEpoch 0 joins, -1 leaves, -2 leaves for a restart under the same instance id
 * @param owned all partitions that the member owns; empty if they are those of its last heartbeat
 * @param leaveReason of a member that leaves
 * @param details replace those of the member if the heartbeat has its current epoch, or joins
 */
public record MemberHeartbeat(
        MemberIdentity member,
        int memberEpoch,
        Subscription subscription,
        Optional<Set<TopicPartition>> owned,
        Client client,
        LeaveReason leaveReason,
        MemberDetails details) {
    public static final int JOIN = 0;
    public static final int LEAVE = -1;
    public static final int LEAVE_FOR_RESTART = -2;

    /**
     * What a member asks for. An empty field means: as before.
     *
     * @param topics sorted. That takes time, so the sender's thread does it
     * @param protocols of a classic member, which always names them
     */
    public record Subscription(
            Optional<List<String>> topics,
            Optional<String> regex,
            Optional<String> assignor,
            Optional<Integer> rebalanceTimeoutMs,
            Optional<Integer> sessionTimeoutMs,
            List<Protocol> protocols) {
        public Subscription {
            topics = topics.map(names -> names.stream().sorted().toList());
        }

        /** Of a member that is not classic. */
        public Subscription(
                Optional<List<String>> topics,
                Optional<String> regex,
                Optional<String> assignor,
                Optional<Integer> rebalanceTimeoutMs,
                Optional<Integer> sessionTimeoutMs) {
            this(topics, regex, assignor, rebalanceTimeoutMs, sessionTimeoutMs, List.of());
        }
    }

    /** The kinds of clients differ in when they own a partition, and in how they learn of a new assignment. */
    public enum Client {
        /** Owns a partition as soon as it has read the answer; is told with {@code groupChanged} when to ask again. */
        MINI_KAFKA,
        /** Names an assigned partition only after it has prepared it; learns of changes by its next heartbeat. */
        KAFKA,
        /** Owns exactly what its JoinGroup request names; learns by a Heartbeat request when to join again. */
        CLASSIC
    }

    /** Why a member leaves. The text is for people, and may be empty. */
    public record LeaveReason(boolean pollIntervalExceeded, String text) {
        public static final LeaveReason NONE = new LeaveReason(false, "");
    }

    /**
     * Whether the answer need not name the assignment. Kafka's clients expect one after each heartbeat that names what they own.
     *
     * @param before the sender before the heartbeat; empty if it joins
     * @param answered the sender after the heartbeat; empty if it has left
     */
    public boolean knowsAssignmentOf(Optional<Member> before, Optional<Member> answered, int epoch) {
        return owned.map(named -> client == Client.MINI_KAFKA
                        && answered.map(member -> member.isAssigned(named)).orElseGet(named::isEmpty))
                .orElseGet(() -> epoch == memberEpoch
                        && (epoch < 0
                                || before.equals(answered)
                                || before.map(Member::assigned).equals(answered.map(Member::assigned))));
    }

    /** A ConsumerGroupHeartbeat request of Kafka's protocol: what is null there is empty here. */
    public static MemberHeartbeat ofKafka(
            MemberIdentity member, int memberEpoch, Subscription subscription, Optional<Set<TopicPartition>> owned) {
        return new MemberHeartbeat(
                member, memberEpoch, subscription, owned, Client.KAFKA, LeaveReason.NONE, MemberDetails.NONE);
    }

    public MemberHeartbeat with(MemberDetails newDetails) {
        return new MemberHeartbeat(member, memberEpoch, subscription, owned, client, leaveReason, newDetails);
    }

    /** In JSON, an absent {@code owned} means none, and an empty {@code subscribedTopics} means as before. */
    public static MemberHeartbeat ofJson(ConsumerGroupHeartbeat.Request request, String host) {
        boolean asBefore = request.subscribedTopics.isEmpty() && request.memberEpoch != JOIN;
        return new MemberHeartbeat(
                new MemberIdentity(request.memberId, request.instanceId, request.clientId, host),
                request.memberEpoch,
                new Subscription(
                        asBefore ? Optional.empty() : Optional.of(request.subscribedTopics),
                        asBefore ? Optional.empty() : Optional.of(""),
                        Optional.of(request.assignor.orElse("")),
                        Optional.of(request.rebalanceTimeoutMs),
                        Optional.of(request.sessionTimeoutMs)),
                Optional.of(Set.copyOf(request.owned)),
                Client.MINI_KAFKA,
                new LeaveReason(
                        request.leaveCause.equals(ConsumerGroupHeartbeat.CAUSE_MAX_POLL_INTERVAL), request.leaveReason),
                MemberDetails.NONE);
    }
}
