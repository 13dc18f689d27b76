package io.minikafka.admin;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A change of the assignment in a group, and its cause. Immutable. */
public final class Rebalance {
    private final DescribeGroups.Rebalance told;
    private final List<Move> moves;

    Rebalance(DescribeGroups.Rebalance told) {
        this.told = told;
        this.moves = Values.list(told.partitions, Move::new);
    }

    /** By the broker's clock. */
    public Instant time() {
        return Instant.ofEpochMilli(told.timeMs);
    }

    /** The group epoch after it. */
    public int epoch() {
        return told.epoch;
    }

    /** A short name, for example {@code joined} or {@code session timeout}. Newer brokers may have more. */
    public String cause() {
        return told.cause;
    }

    /** The member that caused it; empty if there was none, or several. */
    public Optional<String> memberId() {
        return told.memberId;
    }

    /** The cause in a sentence, with names and numbers. */
    public String detail() {
        return told.detail;
    }

    /** The partitions that changed their owner. */
    public List<Move> moves() {
        return moves;
    }

    @Override
    public String toString() {
        return time() + " " + detail() + ": " + moves;
    }

    /** A partition that moved from one member to another. Immutable. */
    public static final class Move {
        private final DescribeGroups.Move told;

        private Move(DescribeGroups.Move told) {
            this.told = told;
        }

        public TopicPartition partition() {
            return told.partition;
        }

        /** The id of the previous owner; empty if there was none. */
        public Optional<String> from() {
            return told.from;
        }

        /** The id of the new owner; empty if there is none. */
        public Optional<String> to() {
            return told.to;
        }

        @Override
        public String toString() {
            return partition() + " " + told.fromName.orElse("nobody") + " -> " + told.toName.orElse("nobody");
        }
    }
}
