package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.LiveSettings;
import io.minikafka.broker.security.Access;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DeleteOffsets;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.UnreadRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the alerts see of a group that has left the topic {@code orders}, where retention is about to delete its unread records. */
final class LeftTopicsTest implements RecordTimes {
    private static final TopicPartition REFUND = new TopicPartition("refunds", 0);
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private final GroupHarness harness = new GroupHarness(TestGroupConfig.of(
            1_000,
            1_800_000,
            45_000,
            3_000,
            100,
            new GroupConfig.Limits(1_000, 16, 64 << 20),
            new GroupConfig.Expiry(Duration.ofMinutes(Integer.MAX_VALUE), Duration.ofHours(12))));

    @Override
    public OptionalLong firstFrom(TopicPartition partition, long offset) {
        return OptionalLong.of(harness.clock.millis() - DAY_MS);
    }

    @Override
    public Optional<UnreadRecord> unreadFrom(TopicPartition partition, long offset) {
        return Optional.of(new UnreadRecord(offset, Optional.of("retention.ms"), 1_000));
    }

    @BeforeEach
    void commitInOrders() {
        harness.setTopic("refunds", 1);
        harness.commit("", -1, 5, order(0));
    }

    private GroupObservation observed() {
        return new GroupLag(harness.coordinator, this, harness.clock::millis, Runnable::run, LeaderLag.NONE)
                .observe()
                .join()
                .getFirst();
    }

    private boolean isLagging() {
        return observed().lags().get("orders").afterCommitMs().isPresent();
    }

    private TestMember readingAllRefunds(String... topics) {
        TestMember a = harness.member("a");
        a.topics = List.of(topics);
        a.join();
        harness.commit("a", a.epoch, 100, REFUND);
        return a;
    }

    @Test
    void aLeftTopicRaisesNoAlertWhileTheMembersRunNorAfterwards() {
        assertThat(isLagging()).isTrue();

        TestMember a = readingAllRefunds("refunds");
        assertThat(isLagging()).isFalse();
        assertThat(observed().lags().get("orders").records()).isPositive();

        a.leave();
        harness.restartAfterMs(DAY_MS);
        assertThat(isLagging()).isFalse();
        assertThat(observed().verdict()).contains("idle");
        assertThat(harness.committed(order(0))).isEqualTo(5);
    }

    @Test
    void itCountsAgainWhenAMemberSubscribesToItEvenWithoutACommitThere() {
        readingAllRefunds("refunds").leave();

        TestMember a = readingAllRefunds("refunds", "orders");
        assertThat(isLagging()).isTrue();

        a.leave();
        harness.restartAfterMs(DAY_MS);
        assertThat(isLagging()).isTrue();
        assertThat(observed().verdict()).contains("expiring");
    }

    @Test
    void itCountsAgainAfterACommitFromOutside() {
        readingAllRefunds("refunds").leave();

        harness.commit("", -1, 6, order(0));

        assertThat(isLagging()).isTrue();
    }

    @Test
    void thePositionOfAQueuesRedrivesCannotBeDeletedByTopic() {
        GroupHarness queues = new GroupHarness(new LiveSettings() {
            @Override
            public Optional<String> deadLetterTopic(String groupId) {
                return Optional.of("orders");
            }
        });
        OffsetCommit.Partition position = new OffsetCommit.Partition(order(0), Optional.empty(), 5, "");
        queues.commit(new OffsetCommit.Request("mailers.redrive", "", -1, List.of(position)));

        assertThat(queues.coordinator.deleteOffsets(
                        Access.BROKER, new DeleteOffsets.Request("mailers.redrive", false, List.of(order(0)))))
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("has the position of the redrives");
    }

    @Test
    void theAlertsOfAnAbandonedTopicEndButNotBeforeItsFirstRecordIsLost() {
        harness.clock.advanceMs(6 * DAY_MS);
        assertThat(isLagging()).isTrue();

        harness.clock.advanceMs(2 * DAY_MS);
        harness.commit("", -1, 100, REFUND);
        assertThat(isLagging()).isFalse();
        assertThat(observed().verdict()).contains("expiring");

        harness.logStart = 6;
        assertThat(observed().verdict()).contains("keeping_up");
    }
}
