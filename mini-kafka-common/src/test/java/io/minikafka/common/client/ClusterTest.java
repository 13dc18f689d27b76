package io.minikafka.common.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.CurrentLeader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Cluster known = Cluster.EMPTY.with(told("id-1", 2, 5));

    private static Metadata.Result told(String topicId, int leader, int leaderEpoch) {
        Metadata.Partition partition =
                new Metadata.Partition(0, leader, leaderEpoch, List.of(1, 2), List.of(1, 2), List.of());
        Metadata.Topic topic =
                new Metadata.Topic("orders", Optional.of(topicId), false, 2, List.of(partition), Optional.empty());
        return new Metadata.Result(
                "cluster",
                1,
                List.of(new Metadata.Broker(1, "one", 1), new Metadata.Broker(2, "two", 2)),
                List.of(topic));
    }

    private static int leader(Cluster cluster) {
        return cluster.topic("orders").orElseThrow().leader(0).orElseThrow();
    }

    @Test
    void anOlderImageDoesNotReplaceTheLeader() {
        assertThat(leader(known.with(told("id-1", 1, 4)))).isEqualTo(2);
        assertThat(leader(known.withAll(told("id-1", 1, 4)))).isEqualTo(2);
        assertThat(leader(known.with(told("id-1", 1, 6)))).isEqualTo(1);
    }

    @Test
    void aTopicThatWasCreatedAgainStartsAnew() {
        assertThat(leader(known.with(told("id-2", 1, 0)))).isEqualTo(1);
    }

    @Test
    void aBrokerThatRefusesCanNameANewerLeader() {
        assertThat(known.with(ORDERS, new CurrentLeader(1, "one", 1, 5))).isSameAs(known);

        Cluster learned = known.with(ORDERS, new CurrentLeader(3, "three", 3, 6));

        assertThat(leader(learned)).isEqualTo(3);
        assertThat(learned.leaderAddress(ORDERS).orElseThrow().getHostString()).isEqualTo("three");
    }

    @Test
    void aBrokerIsReplacedWhenItLosesAPartition() {
        assertThat(known.with(told("id-1", 1, 6)).replacedSince(known))
                .containsExactly(known.leaderAddress(ORDERS).orElseThrow());
        assertThat(known.with(told("id-1", 1, 4)).replacedSince(known)).isEmpty();
    }

    @Test
    void leadersAloneAreMergedByTheirEpochsToo() {
        Metadata.Leaders leaders = new Metadata.Leaders(List.of(1, -1, 1), List.of(4, 3, 7));
        Metadata.Topic told = new Metadata.Topic(
                "orders",
                Optional.of("id-1"),
                false,
                2,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.of(leaders));

        Cluster.Topic topic = known.with(new Metadata.Result("cluster", 1, List.of(), List.of(told)))
                .topic("orders")
                .orElseThrow();

        assertThat(topic.leader(0)).hasValue(2);
        assertThat(topic.leader(1)).isEmpty();
        assertThat(topic.leader(2)).hasValue(1);
        assertThat(topic.leaderEpoch(2)).isEqualTo(7);
    }
}
