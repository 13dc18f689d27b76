package io.minikafka.broker.group;

import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.store.Rebalance;
import io.minikafka.broker.group.verdict.Departure;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds in a group's recent rebalances the owners that have gone, and how they went. */
final class Departures {
    /** The reason that Kafka's classic Java consumer sends. */
    private static final String POLL_TIMEOUT = "consumer poll timeout has expired";

    private Departures() {}

    /** The rebalances and the results are oldest first. */
    static Map<TopicPartition, List<Departure>> in(List<Rebalance> rebalances, long nowMs) {
        List<Rebalance> recent = rebalances.stream()
                .filter(rebalance -> nowMs - rebalance.timeMs() <= Departure.RECENT_MS)
                .toList();
        Map<String, Integer> lastAssignments = new HashMap<>();
        for (int i = 0; i < recent.size(); i++) {
            for (Rebalance.Move move : recent.get(i).moves()) {
                if (move.to().isPresent()) {
                    lastAssignments.put(move.to().get(), i);
                }
            }
        }
        Map<TopicPartition, List<Departure>> departures = new HashMap<>();
        Map<String, Long> joinTimesMs = new HashMap<>();
        for (int i = 0; i < recent.size(); i++) {
            Rebalance rebalance = recent.get(i);
            for (Rebalance.Move move : rebalance.moves()) {
                move.to().ifPresent(owner -> joinTimesMs.putIfAbsent(owner, rebalance.timeMs()));
                Cause cause = rebalance.causeOf(move);
                if (isDeparture(cause, move)) {
                    String owner = move.from().orElseThrow();
                    departures
                            .computeIfAbsent(move.partition(), first -> new ArrayList<>())
                            .add(new Departure(
                                    rebalance.timeMs(),
                                    joinTimesMs.getOrDefault(owner, 0L),
                                    kind(cause, lastAssignments.getOrDefault(owner, -1) >= i),
                                    cause.pollIntervalMs(),
                                    cause.detail()));
                }
            }
        }
        return departures;
    }

    private static boolean isDeparture(Cause cause, Rebalance.Move move) {
        Optional<String> member = cause.memberId();
        return move.from().isPresent()
                && switch (cause.kind()) {
                    case LEFT, SESSION_EXPIRED, POLL_INTERVAL_EXCEEDED, REBALANCE_TIMEOUT ->
                        member.isEmpty() || member.equals(move.from());
                    case TOOK_OVER -> member.equals(move.to());
                    default -> false;
                };
    }

    /** Kafka's newer protocols carry no reason for leaving. A consumer that has polled too late returns under the same member id. */
    private static Departure.Kind kind(Cause cause, boolean hasReturned) {
        if (cause.kind() == Cause.Kind.POLL_INTERVAL_EXCEEDED || cause.detail().contains(POLL_TIMEOUT)) {
            return Departure.Kind.POLL_TIMEOUT;
        }
        return switch (cause.kind()) {
            case SESSION_EXPIRED, REBALANCE_TIMEOUT -> Departure.Kind.EVICTED;
            case LEFT -> hasReturned && cause.detail().endsWith(" left") ? Departure.Kind.EVICTED : Departure.Kind.LEFT;
            default -> Departure.Kind.LEFT;
        };
    }
}
