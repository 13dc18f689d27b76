package io.minikafka.it.compatibility;

import static io.minikafka.it.compatibility.KafkaClients.partitionsOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;

/** A mirror as its user sees it: through {@code mini-kafka mirror}, and through Kafka's consumer on both sides. */
record Mirror(String name, Brokers source, Brokers target) {
    static final String COMMITTED = "read_committed";
    static final String UNCOMMITTED = "read_uncommitted";

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** The exit status of a command, and all that it printed. */
    record Said(int status, String text) {}

    /** What a consumer gets of a record. */
    record Read(int partition, long offset, String key, String value, String timeAndHeaders) {
        static Read of(ConsumerRecord<String, String> record) {
            String rest = record.timestampType() + " " + record.timestamp() + " " + record.headers();
            return new Read(record.partition(), record.offset(), record.key(), record.value(), rest);
        }
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(assertion);
    }

    void create(String... options) {
        List<String> all = new ArrayList<>(List.of("--from", source.address()));
        all.addAll(List.of(options));
        run("create", all.toArray(new String[0]));
    }

    /** Fails unless the command succeeds. Returns what it printed. */
    String run(String command, String... options) {
        Said said = tryTo(command, options);
        assertThat(said.status()).as("mirror %s: %s", command, said.text()).isZero();
        return said.text();
    }

    Said tryTo(String command, String... options) {
        List<String> words = new ArrayList<>(List.of("mirror", command, name, "--bootstrap-server", target.address()));
        words.addAll(List.of(options));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Interrupts interrupts = new Interrupts();
        Streams streams = new Streams(
                InputStream.nullInputStream(),
                new Output(printed, false),
                new PrintStream(printed, true, UTF_8),
                Terminals.NONE,
                interrupts);
        int status = new io.minikafka.cli.Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar"))
                .run(words.toArray(new String[0]));
        interrupts.ended(status);
        return new Said(status, printed.toString(UTF_8));
    }

    /** Waits until both sides give the same records, and there are some. */
    void awaitSame(String topic, String isolation) {
        eventually(() -> assertThat(read(target, topic, isolation))
                .as("%s, %s", topic, isolation)
                .isNotEmpty()
                .isEqualTo(read(source, topic, isolation)));
    }

    /** All that the topic has now, by partition and offset. Nothing if there is no such topic. */
    static List<Read> read(Brokers brokers, String topic, String isolation) {
        List<Read> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = reader(brokers, isolation)) {
            consumer.assign(partitionsOf(consumer, topic));
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                assertThat(deadline - System.nanoTime())
                        .as("time to read %s up to %s", topic, ends)
                        .isPositive();
                consumer.poll(Duration.ofMillis(20)).forEach(record -> records.add(Read.of(record)));
            }
        }
        records.sort(Comparator.comparingInt(Read::partition).thenComparingLong(Read::offset));
        return records;
    }

    static List<String> values(Brokers brokers, String topic) {
        return read(brokers, topic, COMMITTED).stream().map(Read::value).toList();
    }

    /** The sum of the start offsets. */
    static long start(Brokers brokers, String topic) {
        try (KafkaConsumer<String, String> consumer = reader(brokers, UNCOMMITTED)) {
            return sum(consumer.beginningOffsets(partitionsOf(consumer, topic)));
        }
    }

    /** The sum of the end offsets. */
    static long end(Brokers brokers, String topic) {
        try (KafkaConsumer<String, String> consumer = reader(brokers, UNCOMMITTED)) {
            return sum(consumer.endOffsets(partitionsOf(consumer, topic)));
        }
    }

    private static long sum(Map<TopicPartition, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }

    private static KafkaConsumer<String, String> reader(Brokers brokers, String isolation) {
        return brokers.clients()
                .consumer("isolation.level=" + isolation, "allow.auto.create.topics=false", "fetch.max.wait.ms=20");
    }
}
