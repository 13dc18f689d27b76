package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTopicException;

/** A program that has the kit's broker do all that it does with files. {@link WindowsTest} runs it. */
final class BrokerLife {
    /** The topic that is deleted while one of its files is open. */
    static final String DELETED = "deleted";

    private static final String FIRST_SEGMENT = "00000000000000000000.log";
    private static final String LARGE = "x".repeat(600); // two of them do not fit into a segment

    private final MiniKafka kafka;
    private final Admin admin;
    private final Path data;

    private BrokerLife(MiniKafka kafka, Admin admin, Path data) {
        this.kafka = kafka;
        this.admin = admin;
        this.data = data;
    }

    public static void main(String[] args) throws Exception {
        Map<String, String> settings = Map.of(
                "log.segment.bytes", "1024",
                "log.retention.check.interval.ms", "50",
                "log.cleaner.backoff.ms", "50",
                "log.cleaner.min.cleanable.ratio", "0",
                "log.flush.offset.checkpoint.interval.ms", "50");
        String name = "mini-kafka-" + ProcessHandle.current().pid() + "-1";
        try (MiniKafka kafka = MiniKafka.start(settings);
                Admin admin = Admin.create(kafka.properties())) {
            BrokerLife life = new BrokerLife(kafka, admin, Path.of(System.getProperty("java.io.tmpdir"), name, "data"));
            life.names();
            life.retention();
            life.compaction();
            life.deletion();
            life.transactions();
            life.restarts();
        }
        cleanUpWithAnOpenFile();
    }

    private static void cleanUpWithAnOpenFile() throws IOException {
        TestFolder folder = TestFolder.create();
        Path file = Files.createFile(Files.createDirectory(folder.data()).resolve(DELETED + "-0"));

        FileChannel open = FileChannel.open(file);
        folder.close();
        open.close();

        assertThat(folder.data().resolveSibling(TestFolder.MARK)).exists();
        folder.close();
    }

    private void names() throws Exception {
        for (String topic : List.of("con", "nul", "a.", "auxiliary.x", "orders")) {
            create(topic, Map.of());
            assertThat(kafka.send(topic, "key", topic).topic(topic).awaitValues(1))
                    .containsExactly(topic);
        }
        for (String topic : List.of("aux.x", "COM1.", "Orders")) {
            assertThatThrownBy(() -> create(topic, Map.of()))
                    .cause()
                    .isInstanceOf(InvalidTopicException.class)
                    .hasMessageContaining(topic);
        }
    }

    private void retention() throws Exception {
        create("brief", Map.of("retention.bytes", "1"));
        for (int i = 0; i < 3; i++) {
            kafka.send("brief", "key", LARGE);
        }

        eventually(() -> names(data.resolve("brief-0")).stream().noneMatch(name -> name.startsWith(FIRST_SEGMENT)));
    }

    private void compaction() throws Exception {
        create("latest", Map.of("cleanup.policy", "compact"));
        for (String key : List.of("ann", "ann", "ann", "bob")) {
            kafka.send("latest", key, LARGE);
        }

        eventually(() -> kafka.topic("latest").records().size() == 2);
        eventually(() -> names(data.resolve("latest-0")).stream().noneMatch(name -> name.endsWith(".deleted")));
    }

    private void deletion() throws Exception {
        create(DELETED, Map.of());
        kafka.send(DELETED, "key", "old");

        try (FileChannel slowReader = FileChannel.open(data.resolve(DELETED + "-0/" + FIRST_SEGMENT))) {
            admin.deleteTopics(List.of(DELETED)).all().get();
            create(DELETED, Map.of());
            kafka.send(DELETED, "key", "new");

            assertThat(kafka.topic(DELETED).awaitValues(1)).containsExactly("new");
            assertThat(slowReader.size()).isPositive();
        }
        eventually(() -> names(data).stream().noneMatch(name -> name.startsWith(DELETED + "-0.")));
    }

    private void transactions() throws Exception {
        create("bills", Map.of());
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(kafka.properties("transactional.id", "t"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("bills", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("bills", "committed"));
            producer.commitTransaction();
        }
    }

    private void restarts() {
        kafka.restart().send("orders", "key", "after the stop").kill().restart();

        assertThat(kafka.topic("orders").awaitValues(2)).containsExactly("orders", "after the stop");
        assertThat(firstCommitted("bills")).isEqualTo("committed");
        assertThat(kafka.topic(DELETED).awaitValues(1)).containsExactly("new");
        assertThat(kafka.topic("latest").records()).hasSize(2);
    }

    private String firstCommitted(String topic) {
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(kafka.properties("isolation.level", "read_committed"))) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() -> consumer.poll(Duration.ofMillis(100)).iterator(), Iterator::hasNext)
                    .next()
                    .value();
        }
    }

    private void create(String topic, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                .all()
                .get();
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }
}
