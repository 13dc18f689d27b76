package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.OffsetChange;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DeleteOffsets;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a client is told about partitions without a commit. The topic begins with four. */
final class AddedPartitionsTest {
    private final GroupHarness harness = new GroupHarness();

    private List<Long> offsets(int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(p -> harness.committed(order(p)))
                .toList();
    }

    @Test
    void aGroupBeginsAtTheFirstRecordAlsoIfItsCoordinatorHasMissedTheGrowth() {
        harness.commit("", -1, 5, order(0));
        GroupTopic before = harness.topics.get("orders");
        harness.topics.put("orders", new GroupTopic(before.id(), 6, before.createdMs(), 4));

        harness.restart();

        assertThat(offsets(7)).containsExactly(5L, -1L, -1L, -1L, 0L, 0L, -1L);
        harness.logStart = 30;
        assertThat(harness.committed(order(4))).isEqualTo(30);
    }

    @Test
    void laterCommitsDoNotEndTheProtection() {
        TestMember a = harness.joined("a");
        harness.commit("a", a.epoch, 5, order(0));
        harness.setTopic("orders", 6);
        a.beat();

        harness.commit("a", a.epoch, 7, order(0), order(4));

        assertThat(offsets(6)).containsExactly(7L, -1L, -1L, -1L, 7L, 0L);
    }

    @Test
    void aGroupThatBeganAfterAGrowthChoosesForItselfUntilTheNextOne() {
        harness.setTopic("orders", 5);
        assertThat(harness.committed(order(4))).isEqualTo(-1);
        TestMember a = harness.joined("a");
        harness.commit("a", a.epoch, 5, order(0));

        harness.setTopic("orders", 6);
        harness.restart();

        assertThat(offsets(6)).containsExactly(5L, -1L, -1L, -1L, -1L, 0L);
    }

    @Test
    void aGroupWithoutMembersThatBeganAfterAGrowthChoosesForItself() {
        harness.setTopic("orders", 6);

        harness.commit("", -1, 5, order(0));

        assertThat(offsets(6)).containsExactly(5L, -1L, -1L, -1L, -1L, -1L);
    }

    /** Each order of commits by members, commits from outside, growths and restarts, and deletions that leave an offset. */
    @Test
    void exactlyThePartitionsThatWereAddedAfterTheFirstCommitGetAStart() {
        Random random = new Random(Seeds.one());
        for (int round = 0; round < 200; round++) {
            GroupHarness played = new GroupHarness();
            Set<Integer> committed = new TreeSet<>();
            int count = 4;
            int atFirstCommit = Integer.MAX_VALUE;
            for (int step = 0; step < 10; step++) {
                int partition = random.nextInt(count);
                switch (random.nextInt(5)) {
                    case 0 -> played.setTopic("orders", ++count);
                    case 1 -> played.restart();
                    case 2 -> {
                        if (committed.size() > 1 && committed.remove(partition)) {
                            delete(played, order(partition));
                        }
                    }
                    default -> {
                        commit(played, order(partition), random.nextBoolean());
                        committed.add(partition);
                        atFirstCommit = Math.min(atFirstCommit, count);
                    }
                }
                for (int p = 0; p < count; p++) {
                    assertThat(played.committed(order(p)))
                            .as("round %d, step %d, partition %d", round, step, p)
                            .isEqualTo(committed.contains(p) ? 5 : p >= atFirstCommit ? 0 : -1);
                }
            }
        }
    }

    private static void commit(GroupHarness played, TopicPartition partition, boolean asMember) {
        if (asMember) {
            TestMember a = played.joined("a");
            played.commit("a", a.epoch, 5, partition);
            a.leave();
        } else {
            played.commit("", -1, 5, partition);
        }
    }

    @Test
    void aCopyFromAMirrorOrARestoreMayBeOlderThanEachGrowth() {
        harness.setTopic("orders", 6);
        TopicIdPartition first =
                new TopicIdPartition(order(0), harness.topics.get("orders").id());

        new MirroredGroups(harness.coordinator)
                .write(GroupHarness.GROUP, false, List.of(new OffsetChange(first, 5, "", -1)), () -> {})
                .join();
        commit(harness, order(1), true);
        delete(harness, order(0));

        assertThat(offsets(6)).containsExactly(-1L, 5L, -1L, -1L, 0L, 0L);
    }

    @Test
    void soMayACommitOfAnEarlierRelease() {
        harness.setTopic("orders", 6);
        harness.commit("", -1, 5, order(0));
        harness.put(
                "{\"type\":\"offset\",\"group\":\"billing\",\"topic\":\"orders\",\"partition\":0}",
                "{\"offset\":5,\"commitTimeMs\":" + harness.clock.millis() + "}");
        harness.restart();

        commit(harness, order(0), true);
        commit(harness, order(1), false);

        assertThat(offsets(6)).containsExactly(5L, 5L, -1L, -1L, 0L, 0L);
    }

    @Test
    void aDeletedOffsetOfAnAddedPartitionGivesWayToItsStartUntilTheTopicHasNone() {
        harness.commit("", -1, 5, order(0));
        harness.setTopic("orders", 5);
        harness.commit("", -1, 7, order(4));

        delete(harness, order(4));
        assertThat(offsets(5)).containsExactly(5L, -1L, -1L, -1L, 0L);
        delete(harness, order(0));
        assertThat(offsets(5)).containsOnly(-1L);
    }

    private static void delete(GroupHarness played, TopicPartition partition) {
        GroupHarness.outcome(played.coordinator.deleteOffsets(
                Access.BROKER, new DeleteOffsets.Request(GroupHarness.GROUP, false, List.of(partition))));
    }

    @Test
    void offsetsOfADeletedTopicDoNotCount() {
        harness.commit("", -1, 5, order(0));

        harness.recreateTopic("orders", 1);
        harness.setTopic("orders", 2);

        assertThat(offsets(2)).containsExactly(-1L, -1L);
    }
}
