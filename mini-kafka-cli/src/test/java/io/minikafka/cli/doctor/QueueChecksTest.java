package io.minikafka.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.doctor.Finding.Level;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeQueues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the doctor says about the description of a queue. */
final class QueueChecksTest {
    private static final long HOUR_MS = 3_600_000;
    private static final DescribeQueues.Progress YOUNG = new DescribeQueues.Progress(7, 9, 2, OptionalLong.of(1));

    private final QueueChecks checks = new QueueChecks(
            (partition, offset) -> Optional.ofNullable(
                            Map.of(7L, "ann", 8L, "k".repeat(500)).get(offset))
                    .map(key -> key.getBytes(StandardCharsets.UTF_8)),
            (queue, topic) ->
                    Map.of("cleanup.policy", "delete", "retention.ms", topic.equals("jobs") ? "" + 4 * HOUR_MS : "-1"));

    private List<Finding> findings(DescribeQueues.Partition... partitions) {
        return checks.of(List.of(
                new DescribeQueues.Group("mailers", "stable", List.of(), List.of(partitions), Optional.empty())));
    }

    private static DescribeQueues.Partition aged(String topic, long ms) {
        return new DescribeQueues.Partition(
                new TopicPartition(topic, 0),
                new DescribeQueues.Progress(7, 9, 2, OptionalLong.of(ms)),
                Map.of(QueueCount.READY, 2L),
                List.of(),
                Optional.empty());
    }

    private static DescribeQueues.Partition limited(int partition, String setting, OptionalLong offset) {
        return new DescribeQueues.Partition(
                new TopicPartition("jobs", partition),
                YOUNG,
                Map.of(),
                List.of(new QueueLimit(setting, offset)),
                Optional.empty());
    }

    private static DescribeQueues.Partition counted(int partition, QueueCount count, Optional<String> error) {
        return new DescribeQueues.Partition(
                new TopicPartition("jobs", partition), YOUNG, Map.of(count, 2L), List.of(), error);
    }

    @Test
    void retentionIsNearAfterThreeQuartersOfItsTime() {
        assertThat(findings(aged("jobs", 3 * HOUR_MS - 1), aged("kept", 1_000 * HOUR_MS)))
                .containsExactly(Finding.ok("queues", "1 queue, none is held up"));
        assertThat(findings(aged("jobs", 3 * HOUR_MS)))
                .extracting(Finding::found)
                .containsExactly("the oldest unfinished record of mailers in jobs is 3 h old, and retention.ms deletes"
                        + " records after 4 h");
    }

    @Test
    void eachLimitNamesItsRecordAndItsKey() {
        assertThat(findings(
                        limited(0, "share.partition.max.waiting.records", OptionalLong.of(7)),
                        limited(1, "share.partition.max.waiting.records", OptionalLong.of(9)),
                        limited(2, "share.partition.max.record.locks", OptionalLong.of(8)),
                        limited(3, "group.memory.max.bytes", OptionalLong.empty())))
                .extracting(Finding::found)
                .containsExactly(
                        "mailers has reached share.partition.max.waiting.records in jobs-0 (because of offset 7 with"
                                + " the key \"ann\"), jobs-1 (because of offset 9)",
                        "mailers has reached share.partition.max.record.locks in jobs-2 (because of offset 8 with the"
                                + " key \"" + "k".repeat(100) + "...\")",
                        "mailers has reached group.memory.max.bytes in jobs-3");
    }

    @Test
    void manyPartitionsAtOneLimitAreOneShortFinding() {
        assertThat(findings(IntStream.range(0, 50)
                        .mapToObj(i -> limited(i, "group.memory.max.bytes", OptionalLong.empty()))
                        .toArray(DescribeQueues.Partition[]::new)))
                .singleElement()
                .extracting(Finding::found)
                .asString()
                .endsWith("jobs-4 and 45 more");
    }

    @Test
    void deadLettersThatCannotBeWrittenAreAFailure() {
        Optional<String> why = Optional.of("there is no topic dlq.jobs");

        assertThat(findings(counted(0, QueueCount.DEAD, why), counted(1, QueueCount.DEAD, why)))
                .singleElement()
                .returns(Level.FAIL, Finding::level)
                .returns(
                        "mailers cannot copy 4 dead records to its dead-letter topic: there is no topic dlq.jobs",
                        Finding::found);
    }

    @Test
    void lostRecordsAndIgnoredDelaysAreWarnings() {
        assertThat(findings(
                        counted(0, QueueCount.EXPIRED, Optional.empty()),
                        counted(1, QueueCount.DROPPED, Optional.empty()),
                        counted(2, QueueCount.UNREADABLE_DELAYS, Optional.empty()),
                        counted(3, QueueCount.DEAD_LETTERED, Optional.empty())))
                .allMatch(finding -> finding.level() == Level.WARN)
                .extracting(Finding::found)
                .containsExactly(
                        "mailers has lost 2 unfinished records to retention or topics trim",
                        "mailers has dropped 2 dead records",
                        "mailers could not read the delay of 2 records, and treated each as dead");
    }

    @Test
    void partitionsThatAreNotLoadedForLackOfMemoryAreAFailure() {
        assertThat(findings(IntStream.range(0, 7)
                        .mapToObj(i -> limited(i, "queue.memory.max.bytes", OptionalLong.empty()))
                        .toArray(DescribeQueues.Partition[]::new)))
                .singleElement()
                .returns(Level.FAIL, Finding::level)
                .returns(
                        "mailers gets no records of jobs-0, jobs-1, jobs-2, jobs-3, jobs-4 and 2 more: its leader has no"
                                + " memory left for this queue (queue.memory.max.bytes)",
                        Finding::found);
    }

    @Test
    void onAFullDiskTheWorkersOfABacklogHaveToRun() {
        List<DescribeQueues.Group> queues = List.of(
                new DescribeQueues.Group("mailers", "empty", List.of(), List.of(aged("jobs", 1)), Optional.empty()));
        long total = 24 << 20;

        Finding full = DiskCheck.of("d", total / 8, total, queues);

        assertThat(full.found()).endsWith("workers and consumers can go on");
        assertThat(full.todo())
                .startsWith("run the workers of mailers (topic jobs)")
                .contains("would delete its unfinished jobs");
        assertThat(DiskCheck.of("d", 0, total, queues).todo()).startsWith("enlarge the disk or free other space");
    }
}
