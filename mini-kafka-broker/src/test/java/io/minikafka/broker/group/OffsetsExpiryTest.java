package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.LiveSettings;
import io.minikafka.broker.group.model.OffsetChange;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.TopicIdPartition;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention is 7 days, and groups are looked at every 10 minutes from the start of the broker on. */
final class OffsetsExpiryTest {
    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(7);
    private static final long CHECK_MS = TimeUnit.MINUTES.toMillis(10);
    private static final long MONTH_MS = TimeUnit.DAYS.toMillis(30);
    private static final int LONG_SESSION_MS = 1_800_000;

    private GroupHarness harness = new GroupHarness();

    private boolean isThere(int... partitions) {
        return IntStream.of(partitions).allMatch(partition -> harness.committed(order(partition)) >= 0);
    }

    private boolean isGone(int... partitions) {
        return IntStream.of(partitions).allMatch(partition -> harness.committed(order(partition)) < 0);
    }

    private TestMember committedAndLeft() {
        TestMember a = harness.joined("a");
        harness.commit("a", a.epoch, 5, order(0), order(1));
        a.leave();
        return a;
    }

    @Test
    void unchangedCommitsAreWrittenTwiceAnHour() {
        harness.commit("", -1, 5, order(0));
        int before = harness.store.appends();

        for (int i = 0; i < 720; i++) {
            harness.clock.advanceMs(5_000);
            harness.commit("", -1, 5, order(0));
        }

        assertThat(harness.store.appends() - before).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retentionBeginsAtARepeatedCommitThatWasNotWritten(boolean restarts) {
        harness.clock.advanceMs(3 * CHECK_MS - harness.clock.millis() % (3 * CHECK_MS));
        harness.commit("", -1, 5, order(0));
        int appends = harness.store.appends();
        harness.clock.advanceMs(2 * CHECK_MS);
        harness.commit("", -1, 5, order(0));
        assertThat(harness.store.appends()).isEqualTo(appends);
        if (restarts) {
            harness.restart();
        }

        harness.clock.advanceMs(RETENTION_MS - 1);
        assertThat(isThere(0)).isTrue();
        harness.clock.advanceMs(CHECK_MS);
        assertThat(isGone(0)).isTrue();
    }

    @Test
    void offsetsOfASubscribedTopicNeverExpire() {
        TestMember a = harness.member("a");
        a.sessionTimeoutMs = LONG_SESSION_MS;
        a.join();
        harness.commit("a", a.epoch, 5, order(0), order(1));

        stay(a, MONTH_MS);

        assertThat(isThere(0, 1)).isTrue();
    }

    @Test
    void offsetsOfATopicThatTheMembersHaveLeftExpireByTheTimeOfTheirCommit() {
        harness.setTopic("refunds", 1);
        TopicPartition refund = new TopicPartition("refunds", 0);
        harness.commit("", -1, 5, order(0), order(1), refund);
        harness.clock.advanceMs(RETENTION_MS / 2);
        harness.commit("", -1, 5, order(1));
        TestMember a = harness.member("a");
        a.topics = List.of("refunds");
        a.sessionTimeoutMs = LONG_SESSION_MS;
        a.join();

        stay(a, RETENTION_MS / 2 - LONG_SESSION_MS);
        assertThat(isThere(0, 1)).isTrue();
        stay(a, 2 * LONG_SESSION_MS);
        assertThat(isGone(0)).isTrue();
        assertThat(isThere(1)).isTrue();
        stay(a, RETENTION_MS);

        harness.restart();
        assertThat(isGone(1)).isTrue();
        assertThat(harness.committed(refund)).isEqualTo(5);
    }

    private void stay(TestMember member, long ms) {
        for (long passed = 0; passed < ms; passed += LONG_SESSION_MS / 2) {
            harness.clock.advanceMs(LONG_SESSION_MS / 2);
            member.beat();
        }
    }

    @Test
    void offsetsFollowTheDynamicRetentionAndStayWhileDeletionIsPaused() {
        AtomicBoolean isPaused = new AtomicBoolean();
        harness = new GroupHarness(harness.config.with(new LiveSettings() {
            @Override
            public Optional<Duration> offsetsRetention() {
                return Optional.of(Duration.ofMillis(3 * RETENTION_MS));
            }

            @Override
            public boolean isDeletionPaused() {
                return isPaused.get();
            }
        }));
        harness.commit("", -1, 5, order(0));

        harness.clock.advanceMs(2 * RETENTION_MS);
        isPaused.set(true);
        harness.clock.advanceMs(2 * RETENTION_MS);
        assertThat(isThere(0)).isTrue();

        isPaused.set(false);
        harness.clock.advanceMs(RETENTION_MS);
        assertThat(isGone(0)).isTrue();
    }

    @Test
    void copiedOffsetsStayWhileTheirTopicIsMirroredAndForMostOfTheRetentionAfterThat() {
        Set<String> mirrored = new HashSet<>(Set.of("orders"));
        harness = new GroupHarness(harness.config.with(new LiveSettings() {
            @Override
            public boolean isMirrored(String topic) {
                return mirrored.contains(topic);
            }
        }));
        TopicIdPartition copied =
                new TopicIdPartition(order(0), harness.topics.get("orders").id());
        new MirroredGroups(harness.coordinator)
                .write(GROUP, false, List.of(new OffsetChange(copied, 5, "", -1)), () -> {})
                .join();
        harness.commit("", -1, 5, order(1));

        harness.clock.advanceMs(MONTH_MS);
        harness.restart();
        assertThat(isThere(0)).isTrue();
        assertThat(isGone(1)).as("the commit of a client here").isTrue();

        mirrored.clear();
        harness.clock.advanceMs(RETENTION_MS * 8 / 10);
        assertThat(isThere(0)).isTrue();
        harness.clock.advanceMs(RETENTION_MS);
        assertThat(isGone(0)).isTrue();
    }

    @Test
    void offsetsOfAnEmptyGroupExpireExactlyAfterTheRetention() {
        committedAndLeft();

        harness.clock.advanceMs(RETENTION_MS - 1);
        assertThat(isThere(0, 1)).isTrue();
        harness.clock.advanceMs(1);

        assertThat(isGone(0, 1)).isTrue();
        assertThat(harness.described().state).isEqualTo("dead");
        harness.restart();
        assertThat(harness.described().state).isEqualTo("dead");
    }

    @Test
    void aJumpOfTheSystemClockExpiresNothingBeforeItHasLastedAnHour() {
        committedAndLeft();

        harness.clock.moveWallClock(Duration.ofDays(8));
        harness.clock.advanceMs(CHECK_MS);
        assertThat(isThere(0, 1)).isTrue();
        harness.clock.advance(Duration.ofHours(1));

        assertThat(isGone(0, 1)).isTrue();
    }

    @Test
    void theRetentionBeginsWhenTheLastMemberLeavesEvenForOldCommits() {
        TestMember a = harness.member("a");
        a.sessionTimeoutMs = LONG_SESSION_MS;
        a.join();
        harness.commit("a", a.epoch, 5, order(0));
        for (long passed = 0; passed < MONTH_MS; passed += 2 * CHECK_MS) {
            harness.clock.advanceMs(2 * CHECK_MS);
            a.beat();
        }
        harness.clock.advanceMs(LONG_SESSION_MS); // it misses its session
        assertThat(harness.described().state).isEqualTo("empty");

        harness.clock.advanceMs(RETENTION_MS - 1);
        assertThat(isThere(0)).isTrue();
        harness.clock.advanceMs(1);

        assertThat(isGone(0)).isTrue();
    }

    @Test
    void theRetentionOfALaterCommitBeginsWithThatCommit() {
        committedAndLeft();
        harness.clock.advanceMs(CHECK_MS);
        harness.commit("", -1, 6, order(1));

        harness.clock.advanceMs(RETENTION_MS - CHECK_MS);
        assertThat(isGone(0)).isTrue();
        harness.clock.advanceMs(CHECK_MS - 1);
        assertThat(isThere(1)).isTrue();
        harness.clock.advanceMs(1);

        assertThat(harness.described().state).isEqualTo("dead");
    }

    @Test
    void eachCommitOfAGroupThatNeverHadMembersHasItsOwnTime() {
        harness.commit("", -1, 5, order(0), order(1));
        harness.clock.advanceMs(3 * CHECK_MS);
        harness.commit("", -1, 6, order(1));

        harness.clock.advanceMs(RETENTION_MS - 3 * CHECK_MS - 1);
        assertThat(isThere(0, 1)).isTrue();
        harness.clock.advanceMs(1);
        assertThat(isGone(0)).isTrue();
        harness.clock.advanceMs(3 * CHECK_MS - 1);
        assertThat(isThere(1)).isTrue();
        harness.clock.advanceMs(1);

        assertThat(isGone(1)).isTrue();
        assertThat(harness.coordinator.list(Access.BROKER).join().groups).isEmpty();
    }

    @Test
    void aMemberThatReturnsInTimeFindsTheOffsetsAndRestartsTheRetention() {
        committedAndLeft();
        harness.clock.advanceMs(RETENTION_MS - 1);
        TestMember b = harness.member("b");
        b.sessionTimeoutMs = LONG_SESSION_MS;
        b.join();
        assertThat(isThere(0, 1)).isTrue();
        harness.clock.advanceMs(CHECK_MS + 1);
        b.leave();

        harness.clock.advanceMs(RETENTION_MS - 1);
        assertThat(isThere(0, 1)).isTrue();
        harness.clock.advanceMs(1);

        assertThat(isGone(0, 1)).isTrue();
    }

    @Test
    void aRestartOfTheBrokerDoesNotChangeTheRetention() {
        committedAndLeft();
        for (int day = 0; day < 7; day++) {
            harness.clock.advanceMs(TimeUnit.DAYS.toMillis(1) - 1);
            harness.restart();
            assertThat(isThere(0, 1)).isTrue();
        }
        harness.clock.advanceMs(6); // 7 days less a ms have passed
        harness.restart();

        harness.clock.advanceMs(CHECK_MS);

        assertThat(isGone(0, 1)).isTrue();
    }

    @Test
    void membersOfABrokerThatWasAwayForAMonthHaveTheirSessionToComeBack() {
        TestMember a = harness.member("a");
        a.sessionTimeoutMs = LONG_SESSION_MS;
        a.join();
        harness.commit("a", a.epoch, 5, order(0));
        harness.restartAfterMs(MONTH_MS);

        harness.clock.advanceMs(LONG_SESSION_MS - 1);
        assertThat(a.beat().assigned).hasSize(4);
        assertThat(isThere(0)).isTrue();
        harness.restartAfterMs(MONTH_MS);
        harness.clock.advanceMs(LONG_SESSION_MS); // nobody comes: empty from now on
        harness.restart();
        harness.clock.advanceMs(RETENTION_MS - 1);
        assertThat(isThere(0)).isTrue();
        harness.clock.advanceMs(1);

        assertThat(isGone(0)).isTrue();
    }

    @Test
    void afterALongDowntimeMembersCanReturnUntilTheFirstCheck() {
        committedAndLeft();
        harness.restartAfterMs(MONTH_MS);
        harness.clock.advanceMs(CHECK_MS - 1);

        TestMember b = harness.joined("b");
        harness.clock.advanceMs(1);

        assertThat(isThere(0, 1)).isTrue();
        b.leave();
        harness.restartAfterMs(MONTH_MS);
        harness.clock.advanceMs(CHECK_MS);
        assertThat(isGone(0, 1)).isTrue();
    }

    @Test
    void aGroupThatAnOlderVersionLeftEmptyIsEmptySinceItWasRead() {
        harness.put("{\"type\":\"group\",\"group\":\"billing\"}", "{\"epoch\":3}");
        harness.put(
                "{\"type\":\"offset\",\"group\":\"billing\",\"topic\":\"orders\",\"partition\":0}",
                "{\"offset\":42,\"metadata\":\"\",\"commitTimeMs\":1600000000000}");
        harness.topics.put("orders", new GroupTopic("of an older version", 4, -1, 0));
        harness.restart();

        harness.clock.advanceMs(RETENTION_MS - 1);
        assertThat(isThere(0)).isTrue();
        harness.restart();
        assertThat(isThere(0)).isTrue();
        harness.clock.advanceMs(CHECK_MS);

        assertThat(isGone(0)).isTrue();
    }

    @Test
    void anOlderVersionsEmptyGroupKeepsItsOffsetsUntilItCanBeWrittenDown() {
        harness.put("{\"type\":\"group\",\"group\":\"billing\"}", "{\"epoch\":3}");
        harness.put(
                "{\"type\":\"offset\",\"group\":\"billing\",\"topic\":\"orders\",\"partition\":0}",
                "{\"offset\":42,\"metadata\":\"\",\"commitTimeMs\":1600000000000}");
        harness.topics.put("orders", new GroupTopic("of an older version", 4, -1, 0));
        harness.store.fail(true);
        harness.restart();

        harness.clock.standStill(Duration.ofMillis(CHECK_MS));
        harness.store.fail(false);
        harness.clock.advanceMs(CHECK_MS);

        assertThat(isThere(0)).isTrue();
        assertThat(harness.store.lines()).anyMatch(line -> line.contains("emptySinceMs"));
    }

    @Test
    void aGroupWithoutCommitsEndsToo() {
        harness.joined("a").leave();

        harness.clock.advanceMs(RETENTION_MS - 1);
        assertThat(harness.described().state).isEqualTo("empty");
        harness.clock.advanceMs(1);

        assertThat(harness.described().state).isEqualTo("dead");
    }

    @Test
    void anEndedOrDeletedGroupLeavesOnlyTombstones() {
        committedAndLeft();
        harness.clock.advanceMs(RETENTION_MS);
        assertThat(valuesLeft()).isEmpty();

        committedAndLeft();
        harness.recreateTopic("orders", 4);
        TestMember b = harness.joined("b");
        harness.commit("b", b.epoch, 5, order(2));
        b.leave();
        harness.delete(GROUP);

        assertThat(valuesLeft()).isEmpty();
    }

    /** The records that stay when each key has its last one only. */
    private List<String> valuesLeft() {
        Map<String, String> last = new HashMap<>();
        for (String line : harness.store.lines()) {
            int between = line.indexOf(" = ");
            last.put(line.substring(0, between), line.substring(between + 3));
        }
        return last.values().stream().filter(value -> !value.equals("-")).toList();
    }

    @Test
    void anExpiryThatCannotBeWrittenIsRepeatedAtTheNextCheck() {
        committedAndLeft();
        harness.store.fail(true);
        harness.clock.advanceMs(RETENTION_MS);
        assertThat(isThere(0, 1)).isTrue();

        harness.store.fail(false);
        harness.clock.advanceMs(CHECK_MS);

        assertThat(isGone(0, 1)).isTrue();
    }

    @Test
    void expiryOfManyGroupsLetsOtherRequestsInBetween() {
        long retentionMs = 10 * CHECK_MS;
        harness = new GroupHarness(TestGroupConfig.of(
                1_000,
                1_800_000,
                45_000,
                3_000,
                100,
                new GroupConfig.Limits(1_000, 16, 64 << 20),
                new GroupConfig.Expiry(Duration.ofMillis(retentionMs), Duration.ofMillis(CHECK_MS))));
        for (int i = 0; i < 2_500; i++) {
            commit("group-" + i, order(0));
        }
        harness.clock.advanceMs(retentionMs - 1);
        List<Integer> seen = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            PeriodicTasks.once(
                    harness.clock,
                    "look",
                    () -> seen.add(count()),
                    ImmediateEventExecutor.INSTANCE,
                    TimeUnit.MILLISECONDS.toNanos(1));
        }

        harness.clock.advanceMs(1);

        assertThat(seen.get(0)).isBetween(1, 2_499);
        assertThat(count()).isZero();
    }

    @Test
    void expiryOfManyOffsetsOfOneGroupLetsOtherRequestsInBetween() {
        harness.setTopic("orders", 2_500);
        TopicPartition[] all =
                IntStream.range(0, 2_500).mapToObj(GroupHarness::order).toArray(TopicPartition[]::new);
        harness.commit("", -1, 5, all);
        int appends = harness.store.appends();

        harness.clock.advanceMs(RETENTION_MS);

        assertThat(count()).isZero();
        assertThat(harness.store.appends()).isEqualTo(appends + 3);
    }

    private int count() {
        return harness.coordinator.list(Access.BROKER).join().groups.size();
    }

    private void commit(String group, TopicPartition partition) {
        OffsetCommit.Partition element = new OffsetCommit.Partition(partition, Optional.empty(), 5, "");
        harness.coordinator
                .commit(
                        Access.BROKER,
                        new OffsetCommit.Request(group, "", -1, List.of(element)),
                        Optional.empty(),
                        () -> {})
                .join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pay.redrive", "orders.copy-of.old"})
    void thePositionOfARedriveOrCopyLastsAsLongAsItsTopic(String groupId) {
        OffsetCommit.Partition position = new OffsetCommit.Partition(order(0), Optional.empty(), 2, "");
        harness.commit(new OffsetCommit.Request(groupId, "", -1, List.of(position)));
        Supplier<DescribeGroups.Group> described = () -> harness.coordinator
                .describe(Access.BROKER, new DescribeGroups.Request(List.of(groupId)))
                .join()
                .groups
                .get(0);

        harness.restartAfterMs(MONTH_MS);
        harness.clock.advanceMs(MONTH_MS);
        assertThat(described.get().partitions).singleElement().matches(partition -> partition.committedOffset == 2);

        harness.deleteTopic("orders");
        harness.clock.advanceMs(CHECK_MS);
        assertThat(described.get().state).isEqualTo("dead");
    }
}
