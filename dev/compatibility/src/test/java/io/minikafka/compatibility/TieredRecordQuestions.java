package io.minikafka.compatibility;

import static org.awaitility.Awaitility.await;

import io.minikafka.it.compatibility.KafkaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Offsets and records of tiered topics, while their segments are uploaded, leave the disk, and are deleted. */
final class TieredRecordQuestions {
    /** Later than the transaction markers, whose timestamps differ between the runs. */
    private static final long SOON_MS =
            System.currentTimeMillis() + Duration.ofMinutes(30).toMillis();

    private static final long PAST_MS = SOON_MS - Duration.ofDays(1).toMillis();

    /** Two of them do not fit into a segment, so both brokers roll at the same offsets. */
    private static final String LARGE = "x".repeat(600_000);

    private final KafkaClients clients;
    private final Admin admin;
    private final Answers answers;

    TieredRecordQuestions(KafkaClients clients, Admin admin, Answers answers) {
        this.clients = clients;
        this.admin = admin;
        this.answers = answers;
    }

    void ask() throws Exception {
        beforeAnUpload();
        withTransactions();
        retentionByTime();
        turningOff();
    }

    private void beforeAnUpload() throws Exception {
        TopicPartition partition = create();
        describe("empty", partition);
        write(partition, "small", SOON_MS);
        describe("not uploaded", partition);
    }

    private void withTransactions() throws Exception {
        TopicPartition partition = create();
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=tiered")) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, partition, LARGE, SOON_MS);
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer, partition, LARGE, SOON_MS + 10, SOON_MS + 20); // the marker is in a later segment
            producer.abortTransaction();
        }
        reach("written", partition, OffsetSpec.latest(), 5);
        write(partition, LARGE, SOON_MS + 90, SOON_MS + 30, SOON_MS + 40);
        describeAt("uploaded", partition, OffsetSpec.latestTiered(), 6);

        alter(partition, "local.retention.bytes=1");
        describeAt("only remote", partition, OffsetSpec.earliestLocal(), 7);

        answers.see("delete remote records", () -> delete(partition, 3));
        describe("partly deleted", partition);

        alter(partition, "retention.bytes=1000000");
        describeAt("retention by size", partition, OffsetSpec.earliest(), 6);

        answers.see("delete all records", () -> delete(partition, -1));
        describe("all deleted", partition);
    }

    private void retentionByTime() throws Exception {
        TopicPartition partition = create();
        write(partition, LARGE, PAST_MS, PAST_MS + Duration.ofHours(12).toMillis(), SOON_MS);
        alter(partition, "local.retention.ms=3600000");
        describeAt("local retention by time", partition, OffsetSpec.earliestLocal(), 2);

        alter(partition, "retention.ms=" + Duration.ofHours(18).toMillis());
        describeAt("retention by time", partition, OffsetSpec.earliest(), 1);
    }

    private void turningOff() throws Exception {
        TopicPartition partition = create();
        write(partition, LARGE, SOON_MS, SOON_MS + 20, SOON_MS + 30);
        alter(partition, "local.retention.bytes=1 cleanup.policy=");
        describeAt("empty cleanup policy", partition, OffsetSpec.earliestLocal(), 2);

        alter(partition, "remote.log.copy.disable=true local.retention.bytes=-2");
        describe("copying disabled", partition);

        alter(partition, "remote.storage.enable=false remote.log.delete.on.disable=true");
        describeAt("turned off", partition, OffsetSpec.earliest(), 2);
    }

    private TopicPartition create() throws Exception {
        TopicPartition partition = new TopicPartition(
                clients.topic("tiered", 1, "remote.storage.enable=true", "segment.bytes=1048576"), 0);
        await().ignoreExceptions()
                .until(() -> offset(partition, OffsetSpec.latest()).offset() == 0);
        return partition;
    }

    private void alter(TopicPartition partition, String changes) throws Exception {
        TieredConfigQuestions.alterTopic(admin, partition.topic(), changes);
    }

    private void write(TopicPartition partition, String value, long... timestamps) throws Exception {
        try (KafkaProducer<String, String> producer = clients.producer()) {
            send(producer, partition, value, timestamps);
        }
    }

    private static void send(
            KafkaProducer<String, String> producer, TopicPartition partition, String value, long... timestamps)
            throws Exception {
        for (long timestamp : timestamps) {
            producer.send(new ProducerRecord<>(partition.topic(), 0, timestamp, "key", value))
                    .get();
        }
    }

    private long delete(TopicPartition partition, long before) throws Exception {
        return admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)))
                .lowWatermarks()
                .get(partition)
                .get()
                .lowWatermark();
    }

    private ListOffsetsResultInfo offset(TopicPartition partition, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get();
    }

    private void reach(String state, TopicPartition partition, OffsetSpec spec, long offset) {
        await(state)
                .atMost(Duration.ofSeconds(40))
                .until(() -> offset(partition, spec).offset(), found -> found >= offset);
    }

    private void describeAt(String state, TopicPartition partition, OffsetSpec spec, long offset) {
        reach(state, partition, spec, offset);
        describe(state, partition);
    }

    private void describe(String state, TopicPartition partition) {
        Map<String, OffsetSpec> specs = Map.of(
                "latest", OffsetSpec.latest(),
                "earliest", OffsetSpec.earliest(),
                "of the latest time", OffsetSpec.maxTimestamp(),
                "earliest local", OffsetSpec.earliestLocal(),
                "latest tiered", OffsetSpec.latestTiered(),
                "earliest pending upload", OffsetSpec.earliestPendingUpload(),
                "before the first time", OffsetSpec.forTimestamp(1),
                "between two times", OffsetSpec.forTimestamp(SOON_MS + 11),
                "after the last time", OffsetSpec.forTimestamp(SOON_MS + 100));
        specs.forEach((name, spec) -> answers.see(state + ": offset " + name, () -> {
            ListOffsetsResultInfo found = offset(partition, spec);
            return found.offset() + " at " + found.timestamp() + ", epoch " + found.leaderEpoch();
        }));
        for (String setting : List.of(
                "isolation.level=read_uncommitted", "isolation.level=read_committed", "auto.offset.reset=none")) {
            answers.see(state + ": read with " + setting, () -> read(partition, setting));
        }
    }

    private List<String> read(TopicPartition partition, String setting) throws Exception {
        long end = offset(partition, OffsetSpec.latest()).offset();
        List<String> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = clients.consumer(setting, "fetch.max.wait.ms=20")) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(record -> records.add(record.offset() + " at " + record.timestamp() + ": "
                                + record.value().hashCode()));
            }
        }
        return records;
    }
}
