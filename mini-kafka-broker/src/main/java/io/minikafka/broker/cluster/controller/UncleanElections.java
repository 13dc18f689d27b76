package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.cluster.controller.ControllerRequest.Heartbeat;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Elections in which committed records may be lost. If all replicas that had them lost power, the one with the most records
 * leads, once all of those are back. In other cases an administrator decides.
 */
final class UncleanElections {
    private static final long WAIT_FOR_OTHERS_MS = 30_000;
    private static final long UNCLEAN_AFTER_MS = 5_000;
    private static final Comparator<EpochEnd> BY_LENGTH =
            Comparator.comparingInt(EpochEnd::epoch).thenComparingLong(EpochEnd::endOffset);

    /** The log end of a replica. It is valid only in the broker epoch in which it was reported. */
    private record Report(long brokerEpoch, EpochEnd end) {}

    private final Map<TopicPartition, Map<Integer, Report>> reports = new TreeMap<>();
    private final Map<TopicPartition, Long> completeSinceMs = new TreeMap<>();

    private final Map<TopicPartition, Long> leaderlessSinceMs = new TreeMap<>();
    private final boolean unclean;

    /** @param unclean whether any replica may lead if no other can, in topics that do not set this */
    UncleanElections(boolean unclean) {
        this.unclean = unclean;
    }

    void report(Heartbeat heartbeat) {
        heartbeat
                .logEnds()
                .forEach((id, end) -> reports.computeIfAbsent(id, partition -> new TreeMap<>())
                        .put(heartbeat.id(), new Report(heartbeat.epoch(), end)));
    }

    /** Whether {@link #elect} may have something to do, even if the image stays as it is. */
    boolean isWaiting() {
        return !leaderlessSinceMs.isEmpty() || !reports.isEmpty();
    }

    /** Elects leaders for partitions whose last ISR members are back, but have lost their unsynced records. */
    void elect(BrokerTable brokers, Draft draft) {
        List<TopicPartition> waiting =
                draft.partitions((id, partition) -> partition.leader() == PartitionImage.NO_LEADER);
        Set<TopicPartition> relevant = new HashSet<>(waiting);
        reports.keySet().retainAll(relevant);
        completeSinceMs.keySet().retainAll(relevant);
        leaderlessSinceMs.keySet().retainAll(relevant);
        for (TopicPartition id : waiting) {
            PartitionImage partition = draft.partition(id);
            long leaderlessSince = leaderlessSinceMs.computeIfAbsent(id, now -> draft.nowMs);
            if (draft.nowMs - leaderlessSince >= UNCLEAN_AFTER_MS && allowsUnclean(id, draft)) {
                longest(id, partition, draft).ifPresent(leader -> draft.change(id, it -> it.leadWithLoss(leader)));
                continue;
            }
            boolean lost = partition.isr().isEmpty() && partition.elr().isEmpty();
            if (!lost || !areBack(id, partition.lastIsr(), draft)) {
                completeSinceMs.remove(id);
                continue;
            }
            long since = completeSinceMs.computeIfAbsent(id, now -> draft.nowMs);
            if (areBack(id, partition.replicas(), draft) || draft.nowMs - since >= WAIT_FOR_OTHERS_MS) {
                boolean losesNothing = !partition.lastIsr().isEmpty()
                        && partition.lastIsr().stream().allMatch(member -> brokers.seemsIntact(member, id));
                longest(id, partition, draft)
                        .ifPresent(leader ->
                                draft.change(id, losesNothing ? it -> it.lead(leader) : it -> it.leadWithLoss(leader)));
            }
        }
    }

    private boolean allowsUnclean(TopicPartition id, Draft draft) {
        String configured = draft.withSharedDefaults(id.topic()).configs().get(BrokerConfigs.UNCLEAN_ELECTION);
        return configured == null ? unclean : Boolean.parseBoolean(configured);
    }

    void electUnclean(TopicPartition id, Draft draft) {
        PartitionImage partition = draft.partition(id);
        if (partition.leader() != PartitionImage.NO_LEADER) {
            throw new BrokerException(ErrorCode.ELECTION_NOT_NEEDED, id + " has leader " + partition.leader());
        }
        int leader = longest(id, partition, draft)
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                        partition.replicas().stream()
                                        .anyMatch(replica ->
                                                end(id, replica, draft).isPresent())
                                ? "the running replicas of " + id + " are empty, and the bucket may have its records;"
                                        + " see \"mini-kafka bucket describe\""
                                : "no replica of " + id + " is alive: " + partition.replicas()));
        draft.change(id, change -> change.leadWithLoss(leader));
    }

    private boolean areBack(TopicPartition id, List<Integer> members, Draft draft) {
        return members.stream().allMatch(member -> end(id, member, draft).isPresent());
    }

    /** A replica with the end offset -1 is back, so nobody waits for it, but its empty log must not replace a backup. */
    private Optional<Integer> longest(TopicPartition id, PartitionImage partition, Draft draft) {
        return partition.replicas().stream()
                .filter(replica -> end(id, replica, draft)
                        .filter(end -> end.endOffset() >= 0)
                        .isPresent())
                .max(Comparator.comparing(replica -> end(id, replica, draft).orElseThrow(), BY_LENGTH));
    }

    private Optional<EpochEnd> end(TopicPartition id, int replica, Draft draft) {
        return Optional.ofNullable(reports.getOrDefault(id, Map.of()).get(replica))
                .filter(report ->
                        draft.isActive(replica) && draft.brokers().get(replica).epoch() == report.brokerEpoch())
                .map(Report::end);
    }
}
