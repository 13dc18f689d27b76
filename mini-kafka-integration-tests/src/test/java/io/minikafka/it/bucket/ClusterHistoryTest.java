package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.ClusterLoad.before;
import static io.minikafka.it.bucket.ClusterNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three broker processes are killed under load, and lose their disks. The restored cluster is compared with what they acknowledged. */
@Timeout(300)
@Tag("process")
final class ClusterHistoryTest {
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final String TIERED = TieredTopic.CONFIGS + ",'segment.ms':'200'";

    @TempDir
    private Path folder;

    private ProcessCluster processes;
    private ClusterNodes nodes;

    /** The newest of the numbers that a cluster must never give out twice. */
    private record Numbers(long producerId, int leaderEpoch, int schemaId) {}

    @BeforeEach
    void startCluster() throws IOException {
        nodes = new ClusterNodes(folder, IDS.size());
        nodes.setAll("log.cleaner.backoff.ms", "100");
        nodes.setAll("log.retention.check.interval.ms", "100");
        // The test moves the leaders itself, and asks broker 1 for the offsets after the restore.
        nodes.setAll("auto.leader.rebalance.enable", "false");
        processes = nodes.asProcesses();
        processes.start(1, 2, 3);
        nodes.createTopic("left", "1,2,3", TIERED);
        nodes.createTopic("right", "2,3,1", TIERED);
        nodes.createTopic("jobs", "3,1,2", TIERED);
        nodes.createTopic(
                "prices",
                "1,3,2",
                "'cleanup.policy':'compact','segment.ms':'200','delete.retention.ms':'0','min.cleanable.dirty.ratio':'0'");
    }

    @AfterEach
    void stopCluster() {
        processes.close();
    }

    @Test
    void aRestoredClusterHasWhatWasAcknowledgedBeforeItsRestorePoint() throws IOException {
        ClusterLoad load = new ClusterLoad(nodes);
        Numbers lost;
        long savedMs;
        try (load) {
            nextNumbers(1);
            load.start();
            load.awaitProgress();
            processes.kill(1); // the driver
            nodes.save(3);
            processes.start(1);
            nodes.insist(2, "electLeaders", "{partitions:[{topic:'left',partition:0}],preferred:true}");
            eventually()
                    .untilAsserted(() -> assertThat(nodes.values(3, "prices"))
                            .as("without the first tombstones")
                            .startsWith("1", "10"));
            nodes.insist(2, "electLeaders", "{partitions:[{topic:'prices',partition:0}],preferred:true}");
            load.awaitProgress();
            for (String tiered : List.of("right-0", "jobs-0")) {
                eventually()
                        .untilAsserted(() -> assertThat(nodes.data(2).resolve(tiered + "/00000000000000000000.log"))
                                .doesNotExist());
            }
            savedMs = nodes.save(2);
            load.awaitProgress();
            lost = nextNumbers(2);
            processes.killAll();
        }
        long pointMs = nodes.newestPoint().timeMs();

        restoreOnNewDisks();

        assertThat(pointMs).isGreaterThanOrEqualTo(savedMs);
        for (String topic : List.of("left", "right", "jobs", "prices")) {
            eventually().until(() -> nodes.partition(1, topic).get("isr").size() == IDS.size());
        }
        try (KafkaConsumer<String, String> consumer = ClusterLoad.consumer(nodes)) {
            assertWholeTransactions(consumer, before(pointMs, load.committedMs));
            assertNoKeyIsRevived(consumer, before(pointMs, load.pricedMs).size());
        }
        assertQueueContinues(load, pointMs);
        Numbers next = nextNumbers(3);
        assertThat(next.producerId).isGreaterThan(lost.producerId);
        assertThat(next.leaderEpoch).isGreaterThan(lost.leaderEpoch);
        assertThat(next.schemaId).as("a jump").isGreaterThan(lost.schemaId + 1);
        nodes.save(2);
        assertThat(nodes.describe(3).get("faults")).isEmpty();
        assertThat(nodes.describe(3).get("warnings")).isEmpty();
    }

    private Numbers nextNumbers(int schema) {
        String register = "{subject:'s%d',schemaType:'JSON',schema:'{\"const\":%1$d}'}".formatted(schema);
        return new Numbers(
                nodes.insist(2, "initProducerId", "{}").get("producerId").asLong(),
                nodes.partition(2, "left").get("leaderEpoch").asInt(),
                nodes.insist(2, "registerSchema", register).get("id").asInt());
    }

    /** The operator first starts the brokers as always. Brokers 2 and 3 then wait until broker 1 is restored. */
    private void restoreOnNewDisks() throws IOException {
        for (int id : IDS) {
            ClusterNodes.delete(nodes.data(id));
        }
        processes.set("log.cleaner.backoff.ms=3600000"); // or the reader could miss tombstones
        processes.launch(1, 2, 3);
        assertThat(processes.process(1).awaitEnd()).isEqualTo(1);
        assertThat(processes.process(1).err()).contains("mini-kafka broker restore --take-over");

        nodes.restore(1, "--take-over");
        processes.launch(1);
        processes.awaitReady(1, 2, 3);
    }

    private void assertWholeTransactions(KafkaConsumer<String, String> consumer, Set<Integer> acknowledged) {
        List<ConsumerRecord<String, String>> left = readAll(consumer, "left");
        List<Integer> numbers = numbersOf(left);
        int last = numbers.get(numbers.size() - 1);

        assertThat(numbers)
                .containsAll(acknowledged)
                .isEqualTo(numbersOf(readAll(consumer, "right")))
                .isEqualTo(IntStream.rangeClosed(0, last)
                        .filter(number -> !ClusterLoad.isAborted(number))
                        .boxed()
                        .toList());
        OffsetAndMetadata committed =
                consumer.committed(Set.of(ClusterLoad.LEFT)).get(ClusterLoad.LEFT);
        assertThat(committed.metadata()).isEqualTo("" + last);
        assertThat(committed.offset()).isEqualTo(left.get(left.size() - 1).offset() + 1);
    }

    private static List<Integer> numbersOf(List<ConsumerRecord<String, String>> records) {
        return records.stream().map(record -> Integer.valueOf(record.value())).toList();
    }

    private void assertNoKeyIsRevived(KafkaConsumer<String, String> consumer, int acknowledged) {
        Map<String, String> found = new HashMap<>();
        readAll(consumer, "prices").forEach(record -> found.compute(record.key(), (key, earlier) -> record.value()));
        int end = (int) consumer.position(new TopicPartition("prices", 0));
        Map<String, String> expected = new HashMap<>();
        IntStream.range(0, end)
                .mapToObj(ClusterLoad::price)
                .forEach(record -> expected.compute(record.key(), (key, earlier) -> record.value()));

        assertThat(end).isGreaterThanOrEqualTo(acknowledged);
        assertThat(found).isEqualTo(expected);
    }

    /** Reads up to the high watermark, which it reaches only when the open transactions have ended. */
    private List<ConsumerRecord<String, String>> readAll(KafkaConsumer<String, String> consumer, String topic) {
        long end = nodes.insist(
                        1, "listOffsets", "{partitions:[{topic:'" + topic + "',partition:0,timestamp:'latest'}]}")
                .at("/partitions/0/offset")
                .asLong();
        TopicPartition partition = new TopicPartition(topic, 0);
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        eventually().until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return consumer.position(partition) >= end;
        });
        return records;
    }

    private void assertQueueContinues(ClusterLoad load, long pointMs) {
        int lastJob = -1;
        nodes.produce(1, "jobs", "" + lastJob);
        Set<Integer> delivered = new HashSet<>();
        eventually().until(() -> {
            for (JsonNode job : nodes.call(
                            1, "receive", "{group:'workers',topics:['jobs'],maxWaitMs:100,maxRecords:100}")
                    .at("/result/records")) {
                delivered.add(job.get("value").asInt());
                nodes.call(1, "acknowledge", "{group:'workers',accept:[" + job.get("receipt") + "]}");
            }
            return delivered.contains(lastJob);
        });

        Set<Integer> unfinished = new HashSet<>(before(pointMs, load.queuedMs));
        unfinished.removeAll(load.received);
        assertThat(delivered).containsAll(unfinished).doesNotContainAnyElementsOf(before(pointMs, load.acceptedMs));
    }
}
