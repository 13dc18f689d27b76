package io.minikafka.compatibility;

import io.minikafka.it.compatibility.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** Writing, reading, and finding offsets. */
final class RecordQuestions {
    private static final long TIMESTAMP = System.currentTimeMillis() - 60_000; // retention deletes old ones

    private final KafkaClients clients;
    private final Admin admin;
    private final Answers answers;
    private final TopicPartition records = new TopicPartition("records", 0);
    private final TopicPartition empty = new TopicPartition("empty", 0);

    RecordQuestions(KafkaClients clients, Admin admin, Answers answers) {
        this.clients = clients;
        this.admin = admin;
        this.answers = answers;
    }

    void ask() throws Exception {
        admin.createTopics(List.of(
                        new NewTopic("records", 1, (short) 1),
                        new NewTopic("empty", 1, (short) 1),
                        new NewTopic("compacted", 1, (short) 1).configs(Map.of("cleanup.policy", "compact")),
                        new NewTopic("small", 1, (short) 1).configs(Map.of("max.message.bytes", "500"))))
                .all()
                .get();
        write();
        offsets();
        read();
    }

    private void write() {
        try (KafkaProducer<String, String> producer = clients.producer("max.block.ms=3000")) {
            for (int i = 0; i < 10; i++) {
                ProducerRecord<String, String> record =
                        new ProducerRecord<>("records", 0, TIMESTAMP + 10L * (i % 7), "key", "value " + i);
                answers.see("write record " + i, send(producer, record));
            }
            answers.see(
                    "write to a partition that is not there",
                    send(producer, new ProducerRecord<>("records", 5, "k", "v")));
            answers.see(
                    "write a record that is too large",
                    send(producer, new ProducerRecord<>("small", "x".repeat(1000))));
            answers.see(
                    "write without a key to a compacted topic", send(producer, new ProducerRecord<>("compacted", "v")));
            answers.see(
                    "write to the topic of offsets",
                    send(producer, new ProducerRecord<>("__consumer_offsets", "k", "v")));
            answers.see("write to a topic whose name is not allowed", send(producer, new ProducerRecord<>("a b", "v")));
            long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
            answers.see(
                    "write a record of tomorrow",
                    send(producer, new ProducerRecord<>("records", 0, tomorrow, "k", "v")));
        }
        for (String acks : List.of("0", "1")) {
            try (KafkaProducer<String, String> producer =
                    clients.producer("enable.idempotence=false", "acks=" + acks)) {
                answers.see(
                        "write with acks " + acks,
                        send(producer, new ProducerRecord<>("records", 0, TIMESTAMP, "k", "v")));
            }
        }
        try (KafkaProducer<String, String> producer = clients.producer("transactional.id=t", "max.block.ms=5000")) {
            answers.see("begin to use transactions", () -> {
                producer.initTransactions();
                return "done";
            });
        }
    }

    private static Callable<?> send(KafkaProducer<String, String> producer, ProducerRecord<String, String> record) {
        return () -> {
            RecordMetadata written = producer.send(record).get();
            return written + " at " + written.timestamp();
        };
    }

    private void offsets() {
        Map<String, OffsetSpec> specs = Map.of(
                "earliest", OffsetSpec.earliest(),
                "latest", OffsetSpec.latest(),
                "of the latest time", OffsetSpec.maxTimestamp(),
                "earliest local", OffsetSpec.earliestLocal(),
                "latest tiered", OffsetSpec.latestTiered(),
                "at the first time", OffsetSpec.forTimestamp(TIMESTAMP),
                "between two times", OffsetSpec.forTimestamp(TIMESTAMP + 11),
                "after the last time", OffsetSpec.forTimestamp(TIMESTAMP + 10_000));
        specs.forEach((name, spec) -> {
            answers.see("offset " + name, offset(records, spec));
            answers.see("offset " + name + " of nothing", offset(empty, spec));
        });
        answers.see("offset of an unknown partition", offset(new TopicPartition("records", 9), OffsetSpec.latest()));
        answers.see("delete records after the end", delete(records, 100));
        answers.see("delete records", delete(records, 3));
        answers.see("delete records that are gone", delete(records, 1));
        answers.see("delete records of an unknown partition", delete(new TopicPartition("records", 9), 1));
        answers.see("delete all records", delete(empty, -1));
    }

    private Callable<?> offset(TopicPartition partition, OffsetSpec spec) {
        return () -> {
            var found = admin.listOffsets(Map.of(partition, spec))
                    .partitionResult(partition)
                    .get();
            return found.offset() + " at " + found.timestamp() + ", epoch " + found.leaderEpoch();
        };
    }

    private Callable<?> delete(TopicPartition partition, long before) {
        return () -> admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)))
                .lowWatermarks()
                .get(partition)
                .get()
                .lowWatermark();
    }

    private void read() {
        answers.see("read what was deleted", () -> first("auto.offset.reset=earliest", 0));
        answers.see("read what was deleted without a reset", () -> first("auto.offset.reset=none", 0));
        answers.see("read after the end", () -> first("auto.offset.reset=earliest", 1000));
        answers.see("read after the end without a reset", () -> first("auto.offset.reset=none", 1000));
        answers.see("read a record", () -> first("auto.offset.reset=none", 5));
        answers.see("read what is committed", () -> first("isolation.level=read_committed", 5));
        answers.see("partitions of an unknown topic", () -> {
            try (KafkaConsumer<String, String> consumer = clients.consumer("allow.auto.create.topics=false")) {
                return consumer.partitionsFor("none");
            }
        });
    }

    private String first(String setting, long offset) {
        try (KafkaConsumer<String, String> consumer = clients.consumer(setting)) {
            consumer.assign(List.of(records));
            consumer.seek(records, offset);
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(10))) {
                return record.toString();
            }
            return "nothing";
        }
    }
}
