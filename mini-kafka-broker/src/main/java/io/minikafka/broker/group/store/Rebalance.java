package io.minikafka.broker.group.store;

import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A change of partition owners, and its cause.
 *
 * @param epoch of the group after it
 * @param moves at least one, in the order of the partitions
 * @param names of the members in {@code moves}, for people, by member id
 * @param departures by member id, why members went while the rebalance of a classic group was under way
 */
public record Rebalance(
        long timeMs,
        int epoch,
        Cause cause,
        List<Move> moves,
        Map<String, String> names,
        Map<String, Cause> departures) {
    /** Rough sizes of the objects around a rebalance with its cause, a move, and a member's entry in a map. */
    private static final int OWN_BYTES = 200;

    private static final int MOVE_BYTES = 62;
    private static final int MEMBER_BYTES = 60;

    public Rebalance {
        moves = List.copyOf(moves);
        names = Map.copyOf(names);
        departures = Map.copyOf(departures);
    }

    /** The estimated heap. */
    long bytes() {
        long bytes = OWN_BYTES + GroupMemory.textBytes(cause.detail()) + (long) MOVE_BYTES * moves.size();
        for (Map.Entry<String, String> name : names.entrySet()) {
            bytes += MEMBER_BYTES + GroupMemory.textBytes(name.getKey()) + GroupMemory.textBytes(name.getValue());
        }
        for (Cause departure : departures.values()) {
            bytes += MEMBER_BYTES + GroupMemory.textBytes(departure.detail());
        }
        return bytes;
    }

    /** Why the former owner has lost this partition. */
    public Cause causeOf(Move move) {
        return move.from().map(departures::get).orElse(cause);
    }

    /** The name of an owner; empty for none. */
    public Optional<String> name(Optional<String> memberId) {
        return memberId.map(id -> names.getOrDefault(id, id));
    }

    /** The names to keep, since members may leave before somebody looks. */
    static Map<String, String> namesIn(List<Move> moves, UnaryOperator<String> nameOf) {
        Map<String, String> known = new HashMap<>();
        for (Move move : moves) {
            Stream.concat(move.from().stream(), move.to().stream())
                    .forEach(id -> known.computeIfAbsent(id, newId -> RequestChecks.oneLine(nameOf.apply(newId))));
        }
        return known;
    }

    /** A partition that changed its owner. An empty member id means that it had or has none. */
    public record Move(TopicPartition partition, Optional<String> from, Optional<String> to) {}

    /** The difference between two states, each with the owners of partitions; empty if all partitions have the same owner. */
    static List<Move> movesBetween(Map<TopicPartition, String> before, Map<TopicPartition, String> after) {
        List<Move> moves = new ArrayList<>();
        before.forEach((partition, owner) -> {
            Optional<String> to = Optional.ofNullable(after.get(partition));
            if (!to.equals(Optional.of(owner))) {
                moves.add(new Move(partition, Optional.of(owner), to));
            }
        });
        after.forEach((partition, owner) -> {
            if (!before.containsKey(partition)) {
                moves.add(new Move(partition, Optional.empty(), Optional.of(owner)));
            }
        });
        moves.sort(Comparator.comparing(Move::partition));
        return moves;
    }
}
