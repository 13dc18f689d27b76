package io.minikafka.broker.feature.queue.api;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.metrics.BrokerMetrics;
import io.minikafka.broker.metrics.GroupMetrics;
import io.minikafka.broker.metrics.Sampler;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeQueues;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class QueueMetricsTest {
    private final TestClock clock = TestClock.standing();
    private List<DescribeQueues.Group> queues = List.of();
    private final QueueSamples samples = new QueueSamples(() -> completedFuture(queues));
    private final Sampler sampler =
            new Sampler(() -> completedFuture(List.of()), List::of, clock.clients(), ImmediateEventExecutor.INSTANCE);
    private final BrokerMetrics metrics = new BrokerMetrics(ImmediateEventExecutor.INSTANCE)
            .with(new GroupMetrics(sampler.with(samples), () -> 0))
            .with(samples);

    @AfterEach
    void close() {
        metrics.close();
    }

    private List<String> scrape() {
        clock.advance(Sampler.INTERVAL);
        return metrics.scrape()
                .join()
                .lines()
                .filter(line -> line.startsWith("minikafka_queue"))
                .toList();
    }

    private static DescribeQueues.Partition stuck(int partition, long oldestMs) {
        return new DescribeQueues.Partition(
                new TopicPartition("jobs", partition),
                new DescribeQueues.Progress(0, 9, 5, OptionalLong.of(oldestMs)),
                Map.of(QueueCount.WAITING_KEY, 4L, QueueCount.DEAD, 1L, QueueCount.EXPIRED, 3L),
                List.of(new QueueLimit("share.partition.max.waiting.records", OptionalLong.of(0))),
                Optional.of("there is no topic dlq"));
    }

    @Test
    void partitionsAreAddedUpByTopicForAsLongAsTheirGroupExists() {
        assertThat(scrape()).isEmpty();
        DescribeQueues.Partition done = new DescribeQueues.Partition(
                new TopicPartition("idle", 0),
                new DescribeQueues.Progress(9, 9, 0, OptionalLong.empty()),
                Map.of(),
                List.of(),
                Optional.empty());

        queues = List.of(new DescribeQueues.Group(
                "g", "empty", List.of(), List.of(stuck(0, 2_500), stuck(1, 1_000), done), Optional.empty()));

        assertThat(scrape())
                .contains(
                        "minikafka_queues 1.0",
                        "minikafka_queue_workers{group=\"g\"} 0.0",
                        "minikafka_queue_records{group=\"g\",state=\"waitingKey\",topic=\"jobs\"} 8.0",
                        "minikafka_queue_records{group=\"g\",state=\"ready\",topic=\"jobs\"} 0.0",
                        "minikafka_queue_failed_records_total{group=\"g\",outcome=\"expired\",topic=\"jobs\"} 6.0",
                        "minikafka_queue_oldest_unfinished_seconds{group=\"g\",topic=\"jobs\"} 2.5",
                        "minikafka_queue_oldest_unfinished_seconds{group=\"g\",topic=\"idle\"} 0.0",
                        "minikafka_queue_partitions_at_limit{group=\"g\","
                                + "setting=\"share.partition.max.waiting.records\",topic=\"jobs\"} 2.0",
                        "minikafka_queue_dead_letters_failing_partitions{group=\"g\",topic=\"jobs\"} 2.0");
        queues = List.of();
        assertThat(scrape()).containsExactly("minikafka_queues 0.0");
    }

    @Test
    void theMemoryOfQueuesMayComeAfterTheFirstScrape() {
        assertThat(scrape()).isEmpty();

        metrics.with(new QueueMemoryMetrics(() -> 5, 8));

        assertThat(scrape())
                .containsExactly("minikafka_queue_memory_held_bytes 5.0", "minikafka_queue_memory_limit_bytes 8.0");
    }
}
