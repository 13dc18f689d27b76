package io.minikafka.broker.group;

import io.minikafka.broker.group.verdict.GroupActivity.Eviction;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds in a group's recent rebalances the owners that have dropped out, as opposed to those that were stopped. */
final class Evictions {
    private static final long RECENT_MS = 30 * 60_000;
    private static final long RETURN_MS = 60_000;

    /** The reason that Kafka's classic Java consumer sends. */
    private static final String POLL_TIMEOUT = "consumer poll timeout has expired";

    private Evictions() {}

    /** The rebalances and the results are oldest first. */
    static Map<TopicPartition, List<Eviction>> in(List<Rebalance> rebalances, long nowMs) {
        Map<TopicPartition, List<Eviction>> evictions = new HashMap<>();
        Set<String> laterOwners = new HashSet<>();
        Set<TopicPartition> ownedLater = new HashSet<>();
        for (int i = rebalances.size() - 1; i >= 0 && nowMs - rebalances.get(i).timeMs() <= RECENT_MS; i--) {
            Rebalance rebalance = rebalances.get(i);
            Cause cause = rebalance.cause();
            rebalance
                    .moves()
                    .forEach(move -> move.to().ifPresent(owner -> {
                        laterOwners.add(owner);
                        ownedLater.add(move.partition());
                    }));
            if (isEviction(cause, laterOwners)) {
                boolean mayHang = isPollTimeout(cause) && nowMs - rebalance.timeMs() > RETURN_MS;
                for (Rebalance.Move move : rebalance.moves()) {
                    if (move.from().isPresent()
                            && (cause.memberId().isEmpty() || cause.memberId().equals(move.from()))) {
                        evictions
                                .computeIfAbsent(move.partition(), first -> new ArrayList<>())
                                .add(
                                        0,
                                        new Eviction(
                                                rebalance.timeMs(),
                                                cause.detail(),
                                                mayHang && !ownedLater.contains(move.partition())));
                    }
                }
            }
        }
        return evictions;
    }

    private static boolean isPollTimeout(Cause cause) {
        return cause.kind() == Cause.Kind.POLL_INTERVAL_EXCEEDED
                || cause.detail().contains(POLL_TIMEOUT);
    }

    /** Kafka's newer protocols carry no reason for leaving. A consumer that has polled too late returns under the same member id. */
    private static boolean isEviction(Cause cause, Set<String> laterOwners) {
        return switch (cause.kind()) {
            case SESSION_EXPIRED, POLL_INTERVAL_EXCEEDED, REBALANCE_TIMEOUT -> true;
            case LEFT ->
                isPollTimeout(cause)
                        || (cause.detail().endsWith(" left")
                                && cause.memberId()
                                        .filter(laterOwners::contains)
                                        .isPresent());
            default -> false;
        };
    }
}
