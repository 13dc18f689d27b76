package io.minikafka.broker.feature.streams;

import io.minikafka.broker.feature.streams.core.Endpoints;
import io.minikafka.broker.feature.streams.core.Status;
import io.minikafka.broker.feature.streams.core.TaskRoles;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.members.Membership;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.topic.config.StreamsSettings.OffsetReports;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A heartbeat of a thread of a Kafka Streams application. An empty field is unchanged.
 *
 * @param memberEpoch as in a {@link MemberHeartbeat}
 * @param topology present exactly if the member joins
 * @param tasks the last assignment that the member has completed
 * @param shutsDown whether it asks all members to stop
 */
public record StreamsHeartbeat(
        MemberIdentity member,
        int memberEpoch,
        Optional<Integer> rebalanceTimeoutMs,
        Optional<Topology> topology,
        StreamsProcess.Update process,
        Optional<TaskRoles> tasks,
        boolean shutsDown) {
    /**
     * The response.
     *
     * @param tasks empty if the member already knows them
     */
    public record Result(
            int memberEpoch,
            int intervalMs,
            OffsetReports offsetReports,
            List<Status> status,
            Optional<TaskRoles> tasks,
            Endpoints endpoints) {}

    /** Translates it for the reconciliation of consumer groups. It releases partitions only by confirming the whole assignment. */
    MemberHeartbeat forConsumerGroup(Membership group, TaskPolicy policy, int sessionTimeoutMs, long nowNanos) {
        Optional<Member> known = group.member(member.memberId());
        StreamsDetails details =
                known.map(before -> detailsOf(before, group, policy, nowNanos)).orElseGet(this::firstDetails);
        MemberHeartbeat.Subscription subscription = new MemberHeartbeat.Subscription(
                topology.map(joining -> List.copyOf(joining.inputs())),
                Optional.empty(),
                Optional.empty(),
                rebalanceTimeoutMs,
                Optional.of(sessionTimeoutMs));
        Optional<Set<TopicPartition>> owned = known.filter(before ->
                        details.isConfirmed() && !StreamsDetails.of(before).isConfirmed())
                .map(Member::assigned);
        return MemberHeartbeat.ofKafka(member, memberEpoch, subscription, owned).with(details);
    }

    /** A member that names no process is a process of its own. */
    private StreamsDetails firstDetails() {
        return StreamsDetails.confirmed(
                new StreamsProcess(
                        process.id().orElse(member.memberId()),
                        process.endpoint(),
                        process.rack(),
                        process.tags().orElse(Map.of())),
                Set.of());
    }

    /** A member that joins again has closed its tasks. It gets the same ones, and has to confirm them anew. */
    private StreamsDetails detailsOf(Member known, Membership group, TaskPolicy policy, long nowNanos) {
        StreamsDetails before = StreamsDetails.of(known);
        StreamsProcess now = before.process().with(process);
        boolean isConfirmed = topology.isPresent()
                ? before.isConfirmed() && policy.assigned(known).equals(TaskRoles.NONE)
                : before.isConfirmed() || tasks.equals(Optional.of(policy.assigned(known)));
        if (isConfirmed) {
            return StreamsDetails.confirmed(now, before.standby());
        }
        OptionalLong awaited = policy.hasReachedTarget(group, known)
                ? OptionalLong.empty()
                : OptionalLong.of(before.awaitedSinceNanos().orElse(nowNanos));
        return new StreamsDetails(now, before.standby(), before.earlierStandby(), false, awaited);
    }
}
