package io.minikafka.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.model.Cause;
import io.minikafka.broker.group.store.Rebalance;
import io.minikafka.broker.group.verdict.GroupActivity;
import io.minikafka.broker.group.verdict.GroupVerdicts;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.UnreadRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** Plays the offsets of one partition as functions of the second, with a sample every five seconds. */
final class GroupVerdictsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long START_MS = 1_000_000_000;

    private final GroupVerdicts verdicts = new GroupVerdicts();
    private final List<Rebalance> rebalances = new ArrayList<>();
    private LongFunction<Optional<UnreadRecord>> unread =
            offset -> Optional.of(new UnreadRecord(offset, Optional.empty(), 0));
    private Optional<String> owner = Optional.empty();
    private boolean hasMembers = true;
    private boolean repeatsCommits;
    private long second;
    private DescribeGroups.Verdict last;

    @Test
    void aSlowConsumerFallsBehindAndThenCatchesUp() {
        assertThat(until(600, t -> 5 * t, t -> 10 * t)).containsExactly("keeping_up", "falling_behind");
        assertThat(last.readPerMinute).isEqualTo(300);
        assertThat(last.writtenPerMinute).isEqualTo(600);

        assertThat(until(700, t -> 3000 + 20 * (t - 600), t -> 10 * t)).endsWith("catching_up");
        assertThat(last.caughtUpInMs).isEqualTo(200_000);
    }

    @Test
    void aSmallDeficitShowsButASteadyDelayDoesNot() {
        assertThat(until(600, t -> 100 * t, t -> 100 * t + 20_000 + t % 3 * 200))
                .containsExactly("unknown", "keeping_up");
        assertThat(until(1200, t -> 100 * t, t -> 105 * t + 17_000)).endsWith("falling_behind");
    }

    @Test
    void rareCommitsAreNeitherAStallNorATrend() {
        assertThat(until(3600, t -> t / 300 * 3000, t -> 10 * t))
                .containsExactly("keeping_up", "not_moving", "keeping_up");
    }

    @Test
    void aLongerRhythmIsLearnedFromOneCommit() {
        until(1200, t -> t / 1200 * 1200, t -> t);

        assertThat(until(7200, t -> t / 1200 * 1200, t -> t)).containsExactly("keeping_up");
    }

    @Test
    void aStallCountsFromTheArrivalOfTheRecord() {
        assertThat(until(3600, t -> 7, t -> 7)).containsExactly("keeping_up");
        assertThat(until(3655, t -> 7, t -> 8))
                .as("55 s after the write, at most")
                .endsWith("not_moving");
        assertThat(last.problems).singleElement().returns(7L, problem -> problem.offset);
        assertThat(until(3965, t -> 7, t -> 8)).doesNotContain("stalled");

        assertThat(until(3970, t -> 7, t -> 8)).containsExactly("stalled");
        assertThat(last.detail).isEqualTo("orders-0 has been at offset 7 for 6 min");
        assertThat(last.problems.get(0).sinceMs).isEqualTo(START_MS + 3_605_000);
    }

    @Test
    void timeWithoutConsumersOrSamplesIsNoStall() {
        hasMembers = false;
        assertThat(until(3600, t -> 7, t -> 9)).containsExactly("idle");
        repeatsCommits = true;
        assertThat(until(3670, t -> 7, t -> 9)).containsExactly("unknown", "not_moving", "stalled");

        second = 7200;
        assertThat(until(7260, t -> 7, t -> 9)).containsExactly("unknown", "not_moving");
    }

    @Test
    void withoutACommitOrTheLeadersAnswerNothingIsStalled() {
        assertThat(until(600, t -> -1, t -> 9)).containsExactly("unknown");
        unread = offset -> Optional.empty();
        assertThat(until(1200, t -> 8, t -> 9)).containsExactly("unknown", "not_moving");
    }

    @Test
    void aReplayIsAtRiskOnlyIfRetentionIsFaster() {
        unread = offset -> Optional.of(new UnreadRecord(offset, Optional.of("retention.ms"), 1 + offset));
        assertThat(until(100, t -> 100 * t, t -> 1_000_000)).containsExactly("unknown", "catching_up");

        unread = offset -> Optional.of(new UnreadRecord(offset, Optional.of("retention.ms"), 500_000 - 1000 * second));
        assertThat(until(200, t -> 100 * t, t -> 1_000_000)).endsWith("expiring");
    }

    @Test
    void evictionsCountUntilTheyStopAndRestartsDoNot() {
        for (int i = 0; i < 4; i++) {
            drop(Cause.Kind.LEFT, "process-" + i);
        }
        assertThat(until(0, t -> 0, t -> 0)).containsExactly("keeping_up");

        for (int i = 1; i <= 3; i++) {
            assertThat(until(300L * i, t -> 0, t -> 0)).containsExactly("keeping_up");
            drop(Cause.Kind.SESSION_EXPIRED, "crashing-" + i);
        }
        assertThat(until(1500, t -> 0, t -> 0)).containsExactly("evicted");
        assertThat(until(1600, t -> 0, t -> 0)).endsWith("keeping_up");
    }

    @Test
    void aMissingFirstCommitNeedsAttentionButIsNoStall() {
        owner = Optional.of("a");
        assertThat(until(600, t -> -1, t -> 0)).containsExactly("keeping_up");
        assertThat(until(1200, t -> -1, t -> 9000)).containsExactly("unknown", "not_committing");
        assertThat(last.problems.get(0).offset).isZero();
        assertThat(last.problems.get(0).sinceMs).isEqualTo(START_MS + 605_000);

        repeatsCommits = true;
        assertThat(until(1300, t -> 8000, t -> 9000)).containsExactly("unknown", "not_moving", "stalled");
    }

    @Test
    void aConsumerThatHangsIsStalledUntilAnotherHasTakenOver() {
        hasMembers = false;
        drop(Cause.Kind.SESSION_EXPIRED, "killed");
        assertThat(until(100, t -> 7, t -> 9)).containsExactly("idle");
        drop(Cause.Kind.POLL_INTERVAL_EXCEEDED, "hung");
        assertThat(until(200, t -> 7, t -> 7)).containsExactly("idle");
        assertThat(until(300, t -> 7, t -> 9)).containsExactly("stalled");

        rebalances.add(new Rebalance(
                START_MS + second * 1000,
                1,
                Cause.requested(),
                List.of(new Rebalance.Move(ORDERS, Optional.empty(), Optional.of("next"))),
                Map.of(),
                Map.of()));
        drop(Cause.Kind.LEFT, "next");
        assertThat(until(400, t -> 7, t -> 9)).containsExactly("idle");
    }

    private void drop(Cause.Kind kind, String member) {
        rebalances.add(new Rebalance(
                START_MS + second * 1000,
                1,
                Cause.of(kind, member, member + " left"),
                List.of(new Rebalance.Move(ORDERS, Optional.of(member), Optional.empty())),
                Map.of(),
                Map.of()));
    }

    /** Returns the sequence of different verdicts. */
    private List<String> until(long lastSecond, LongUnaryOperator committed, LongUnaryOperator written) {
        List<String> codes = new ArrayList<>();
        for (; second <= lastSecond; second += 5) {
            long nowMs = START_MS + second * 1000;
            long offset = committed.applyAsLong(second);
            long end = written.applyAsLong(second);
            long first = Math.max(0, offset);
            PartitionLag lag = new PartitionLag(ORDERS, owner, offset, end, end, end - first, Optional.of(0L))
                    .withUnread(unread.apply(first));
            GroupActivity group = new GroupActivity(
                    "billing",
                    nowMs,
                    hasMembers,
                    false,
                    Set.of("orders"),
                    Set.of(),
                    Set.of(),
                    repeatsCommits ? Map.of(ORDERS, nowMs) : Map.of(),
                    Departures.in(rebalances, nowMs));
            last = verdicts.judge(group, List.of(lag)).orElseThrow();
            if (codes.isEmpty() || !codes.get(codes.size() - 1).equals(last.code)) {
                codes.add(last.code);
            }
        }
        return codes;
    }
}
