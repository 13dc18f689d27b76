package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the Javadoc of {@code KafkaConsumer} promises about subscriptions, commits, closing and metrics. */
final class ConsumerGroupContractTest extends ConsumerContract {
    private long committed() {
        OffsetAndMetadata offset = consumer().committed(Set.of(partition)).get(partition);
        return offset == null ? -1 : offset.offset();
    }

    private int members() throws Exception {
        return admin().describeConsumerGroups(List.of(group()))
                .all()
                .get()
                .get(group())
                .members()
                .size();
    }

    @Test
    void aNewSubscriptionReturnsNothingOfTheOldOne() {
        String other = topic(1);
        write(other, 0, "other");
        var consumer = subscribed("max.poll.records", 1);
        values(consumer, 1);

        consumer.subscribe(List.of(other));

        assertThat(consumer.subscription()).containsExactly(other);
        assertThat(values(consumer, 1)).containsExactly("other");
    }

    @Test
    void aSubscriptionPatternHasTheSyntaxOfRe2() {
        var consumer = consumer();

        consumer.subscribe(new SubscriptionPattern(topic.replace("topic", "(?P<first_part>[[:alpha:]]+)")));

        assertThat(values(consumer, 3)).containsExactly("a", "b", "c");
    }

    @Test
    void anEmptyCommitReportsEarlierOnesInTheirOrder() {
        var consumer = assigned();
        List<Long> reported = new ArrayList<>();
        consumer.commitAsync(at(0), null);
        for (long offset = 1; offset <= 3; offset++) {
            consumer.commitAsync(
                    at(offset),
                    (offsets, failure) -> reported.add(offsets.get(partition).offset()));
        }

        consumer.commitSync(Map.of());

        assertThat(reported).containsExactly(1L, 2L, 3L);
        assertThat(committed()).isEqualTo(3);
    }

    @Test
    void aCommitCopiesItsMapAndKeepsTheLeaderEpoch() {
        var consumer = assigned();
        ConsumerRecord<String, String> first = read(consumer::poll, 3).get(0);
        Map<TopicPartition, OffsetAndMetadata> offsets =
                new HashMap<>(Map.of(partition, new OffsetAndMetadata(1, first.leaderEpoch(), "note")));

        consumer.commitAsync(offsets, null);
        offsets.clear();
        consumer.commitSync(Map.of());

        assertThat(first.leaderEpoch()).hasValue(0);
        assertThat(consumer.committed(Set.of(partition)))
                .containsEntry(partition, new OffsetAndMetadata(1, Optional.of(0), "note"));
    }

    @Test
    void refusedCommitsThrow() {
        var member = subscribed();
        values(member, 3);

        assertAllThrow(CommitFailedException.class, () -> assigned().commitSync(at(1)));
        assertAllThrow(
                OffsetMetadataTooLarge.class,
                () -> member.commitSync(Map.of(partition, new OffsetAndMetadata(1, "x".repeat(5000)))));
    }

    @Test
    void aRebalanceThatOnlyAddsPartitionsCommitsAutomatically() {
        String other = topic(1);
        write(other, 0, "other");
        var consumer = subscribed("enable.auto.commit", true, "auto.commit.interval.ms", 600_000);
        values(consumer, 3);

        consumer.subscribe(List.of(topic, other));
        values(consumer, 1);

        assertThat(committed()).isEqualTo(3);
    }

    @Test
    void aListenerCommitsDuringACloseWhichLeavesDespiteItsException() throws Exception {
        var consumer = consumer();
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                consumer.commitSync();
                throw new IllegalStateException("from the listener");
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
        });
        values(consumer, 3);

        assertThatThrownBy(consumer::close).hasStackTraceContaining("from the listener");

        assertThat(committed()).isEqualTo(3);
        assertThat(members()).isZero();
    }

    @ParameterizedTest
    @CsvSource({", DEFAULT, 0", ", REMAIN_IN_GROUP, 1", "static, DEFAULT, 1", "static, LEAVE_GROUP, 0"})
    void theOptionsOfACloseDecideWhetherTheMemberLeaves(
            String instanceId, GroupMembershipOperation operation, int remaining) throws Exception {
        // With the consumer protocol, Kafka's dynamic member leaves despite REMAIN_IN_GROUP.
        var consumer = subscribed("group.instance.id", instanceId, "group.protocol", "classic");
        values(consumer, 3);
        consumer.commitSync();

        consumer.close(CloseOptions.groupMembershipOperation(operation));

        assertThat(members()).isEqualTo(remaining);
    }

    @Test
    void metricsCountWhatTheConsumerDid() {
        var consumer = subscribed();
        values(consumer, 3);
        consumer.commitSync();
        consumer.poll(SHORT);

        await().untilAsserted(() -> {
            Map<String, Object> metrics = metricsOf(consumer);
            assertThat(metrics)
                    .containsEntry("fetch-manager-metrics records-consumed-total", 3.0)
                    .containsEntry("fetch-manager-metrics records-consumed-total topic", 3.0)
                    .containsEntry("fetch-manager-metrics records-lag partition topic", 0.0)
                    .containsEntry("fetch-manager-metrics records-lead partition topic", 3.0)
                    .containsEntry("coordinator-metrics assigned-partitions", 1.0)
                    .containsEntry("coordinator-metrics commit-total", 1.0)
                    .containsKeys(
                            "metrics poll-idle-ratio-avg",
                            "metrics last-poll-seconds-ago",
                            "fetch-manager-metrics fetch-latency-avg");
            assertThat(List.of(
                            "fetch-manager-metrics fetch-total",
                            "fetch-manager-metrics bytes-consumed-total",
                            "coordinator-metrics heartbeat-total",
                            "coordinator-metrics rebalance-total"))
                    .allMatch(name -> (Double) metrics.get(name) > 0);
        });
    }

    /** By group, name, and the names of further tags. */
    private static Map<String, Object> metricsOf(Consumer<?, ?> consumer) {
        Map<String, Object> values = new HashMap<>();
        consumer.metrics().forEach((name, metric) -> {
            String tags = String.join(" ", new TreeSet<>(name.tags().keySet())).replace("client-id", "");
            values.put(name.group().replace("consumer-", "") + " " + name.name() + tags, metric.metricValue());
        });
        return values;
    }
}
