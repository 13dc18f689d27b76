package io.minikafka.admin;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Whether a group keeps up with its topics, and why not. Immutable. */
public final class GroupVerdict {
    /** The verdicts, most urgent first. */
    public enum Kind {
        /** Retention is about to delete unread records. */
        EXPIRING,
        /** Members drop out of the group again and again. */
        EVICTED,
        /** A record waits, and the consumers hang or keep crashing without getting past it. */
        STALLED,
        /** A record has waited for 45 seconds without a commit. The consumer may be stuck, or in a long batch. */
        NOT_MOVING,
        /** The consumers wait for a transaction that has been open for 30 seconds or more. */
        BLOCKED,
        /** The lag grows. */
        FALLING_BEHIND,
        /** A partition has a consumer and records, but no commit. The consumer may be stuck at its first record. */
        NOT_COMMITTING,
        /** The lag shrinks. */
        CATCHING_UP,
        /** The broker cannot tell, or has a verdict that this client does not know. */
        UNKNOWN,
        /** The commits follow the writes. */
        KEEPING_UP,
        /** No consumer runs. */
        IDLE;

        static Kind of(String code) {
            return Values.constant(values(), kind -> kind.name().equalsIgnoreCase(code), UNKNOWN);
        }
    }

    /** A partition in which the group needs attention. Immutable. */
    public static final class Problem {
        private final DescribeGroups.Problem told;

        private Problem(DescribeGroups.Problem told) {
            this.told = told;
        }

        /** The partition, which can have several problems. */
        public TopicPartition partition() {
            return told.partition;
        }

        /** What is wrong there. */
        public Kind kind() {
            return Kind.of(told.code);
        }

        /** The offset of the first unread record, if it is known. */
        public OptionalLong offset() {
            return Values.offset(told.offset);
        }

        /** For a stall or a missing commit, since when the group's current coordinator has seen that record wait. */
        public Optional<Instant> since() {
            return Values.time(told.sinceMs);
        }

        @Override
        public String toString() {
            return partition() + " " + kind();
        }
    }

    private final DescribeGroups.Verdict told;

    GroupVerdict(DescribeGroups.Verdict told) {
        this.told = told;
    }

    /** The most urgent verdict of any member or partition. */
    public Kind kind() {
        return Kind.of(told.code);
    }

    /** The human-readable reason. */
    public String detail() {
        return told.detail;
    }

    /** What to do; empty unless the group needs attention. */
    public Optional<String> advice() {
        return told.advice;
    }

    /** How fast the committed offsets advance; empty until that is measured. */
    public OptionalDouble readPerSecond() {
        return perSecond(told.readPerMinute);
    }

    /** How fast the group's partitions grow; empty until that is measured. */
    public OptionalDouble writtenPerSecond() {
        return perSecond(told.writtenPerMinute);
    }

    /** For {@link Kind#CATCHING_UP}, the estimated time until the last partition has caught up. */
    public Optional<Duration> caughtUpIn() {
        return told.caughtUpInMs < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(told.caughtUpInMs));
    }

    /** The most urgent come first. */
    public List<Problem> problems() {
        return Values.list(told.problems, Problem::new);
    }

    @Override
    public String toString() {
        return kind() + ": " + detail();
    }

    private static OptionalDouble perSecond(long perMinute) {
        return perMinute < 0 ? OptionalDouble.empty() : OptionalDouble.of(perMinute / 60.0);
    }
}
