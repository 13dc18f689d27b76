package io.minikafka.docs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.GroupPartition;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.ServedBroker;
import io.minikafka.it.clients.Clients;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the code blocks of docs/guides/recipes.md, and checks what the page says of them. The browser's recipe has its own test. */
@Tag("process")
@Timeout(600)
final class RecipesTest {
    private static final String PAGE = "docs/guides/recipes.md#";

    @TempDir
    Path folder;

    private Path data;
    private Path bucket;
    private ServedBroker broker;
    private MiniKafkaProducer<String, String> producer;

    @BeforeEach
    void startBroker() throws IOException {
        data = folder.resolve("data/broker-1");
        bucket = folder.resolve("bucket");
        ShownCommands.createLauncher(folder);
        broker = ServedBroker.start(
                data,
                "bucket.url=" + bucket.toUri(),
                "bucket.interval.ms=500",
                "bucket.history.ms=2000",
                "log.cleaner.backoff.ms=500",
                "log.flush.offset.checkpoint.interval.ms=500");
        producer = producerFor(broker);
    }

    @AfterEach
    void stopBroker() {
        producer.close();
        broker.close();
    }

    @Test
    void theBytesOfAnErasedCustomerAreGoneWhenThePageSaysSo() throws Exception {
        call(broker, "createTopics", "{'topics':[{'name':'customers','configs':{'cleanup.policy':'compact'}}]}");
        for (int other = 0; other < 20; other++) {
            write("customers", "k" + other, "another address");
            write("orders", "k" + other, "another order");
        }
        patiently().until(() -> {
            write("orders", "c4711", "erased-order");
            return !filesWith(data.resolve("journal"), "erased-order").isEmpty();
        });
        write("customers", "c4711", "erased-address");
        awaitBytes(bucket, "erased-order");
        awaitBytes(bucket, "erased-address");

        commands().replacing("lag.ms=1h", "lag.ms=1s").run(PAGE + "Erase one customer");

        awaitNoBytes(data, "erased-order");
        awaitNoBytes(data, "erased-address");
        awaitNoBytes(bucket, "erased-order");
        awaitSweep();
        assertThat(filesWith(bucket, "erased-address"))
                .as("compaction has not halved the partition")
                .isNotEmpty();
        assertThat(filesWith(data.resolve("customers-0"), "c4711"))
                .as("the tombstone")
                .isNotEmpty();
        assertThat(countOf("orders-2")).isEqualTo(20);

        commands().replacing("orders", "customers").run(PAGE + "Erase one customer", "topics ");

        awaitNoBytes(data, "c4711");
        awaitNoBytes(bucket, "c4711");
        awaitNoBytes(bucket, "erased-address");
        assertThat(countOf("customers-2")).isEqualTo(20);
    }

    @Test
    void theBucketDropsACompactedValueOnceThePartitionHasHalved() throws Exception {
        String configs = "{'cleanup.policy':'compact','max.compaction.lag.ms':'1000'}";
        call(broker, "createTopics", "{'topics':[{'name':'customers','configs':" + configs + "}]}");
        write("customers", "c4711", "erased-address".repeat(100));
        awaitBytes(bucket, "erased-address");

        write("customers", "c4711", null);

        awaitNoBytes(bucket, "erased-address");
    }

    @Test
    void aTrimmedRecordStaysInItsSegment() throws Exception {
        write("orders", "c4711", "trimmed-order");
        write("orders", "k", "another order");

        call(broker, "deleteRecords", "{'partitions':[{'topic':'orders','partition':0,'offset':1}]}");

        assertThat(filesWith(data.resolve("orders-0"), "trimmed-order")).isNotEmpty();
    }

    @Test
    void theGroupsOfARenamedTopicContinueWhereTheyWere() throws Exception {
        for (int i = 0; i < 3; i++) {
            write("visits", "k", "visit");
            write("clicks", "k", "click");
        }
        try (MiniKafkaConsumer<String, String> consumer =
                new Clients(broker.bootstrapServers()).consumer("group.id", "analytics")) {
            consumer.commitSync(Map.of(
                    new TopicPartition("visits", 0), new OffsetAndMetadata(2),
                    new TopicPartition("clicks", 0), new OffsetAndMetadata(3)));
        }

        commands().run(PAGE + "Rename a topic");

        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            List<GroupPartition> partitions =
                    admin.describeGroup("analytics").join().partitions();
            assertThat(partitions)
                    .map(partition -> partition.partition() + " lag " + partition.lag())
                    .containsExactlyInAnyOrder("page-views-0 lag 1", "taps-0 lag 0");
        }
        assertThat(List.of(countOf("page-views"), countOf("taps"))).containsOnly(3);
    }

    @Test
    void theLaptopGetsTheLastHourWithItsSchemas() throws Exception {
        try (ServedBroker production = ServedBroker.start(folder.resolve("production"));
                MiniKafkaProducer<String, String> writer = producerFor(production)) {
            String schema = "{'type':'record','name':'Order','fields':[{'name':'n','type':'int'}]}".replace("'", "\\'");
            call(production, "registerSchema", "{'subject':'orders-value','schema':'" + schema + "'}");
            long earlier = Instant.now().minus(Duration.ofHours(2)).toEpochMilli();
            String schemaId = "\0\0\0\0\1";
            writer.send(new ProducerRecord<>("orders", 0, earlier, "k", schemaId + (char) (2 * 41)))
                    .join();
            writer.send(new ProducerRecord<>("orders", "k", schemaId + (char) (2 * 42)))
                    .join();

            commands()
                    .replacing("production:9092", production.bootstrapServers())
                    .run(PAGE + "Copy an hour of production to a laptop");
        }

        assertThat(folder.resolve("output")).content().doesNotContain("{\"n\":41}");
        write("orders", "k", "writable");
        assertThat(countOf("orders")).isEqualTo(2);
    }

    @Test
    void eachOfManyRequestsGetsItsReplyAndABadOneIsNotRetried() throws Exception {
        String program = """
                import static java.nio.charset.StandardCharsets.UTF_8;
                import static java.util.concurrent.TimeUnit.SECONDS;
                import io.minikafka.common.serialization.*;
                import io.minikafka.consumer.listener.Listener;
                import io.minikafka.producer.*;
                import java.time.Duration;
                import java.util.*;
                import java.util.concurrent.*;
                import java.util.function.Function;
                import java.util.stream.*;

                class Recipe {
                    static final CountDownLatch TOGETHER = new CountDownLatch(100);
                    static final List<String> questions = IntStream.range(0, 2000).mapToObj(n -> "guest " + n).toList();

                    static String answer(String question) throws InterruptedException {
                        if (question.equals("bad")) {
                            System.out.println("failed");
                            throw new IllegalStateException();
                        }
                        TOGETHER.countDown();
                        TOGETHER.await();
                        return "Hello, " + question;
                    }

                    static Map<String, Object> of(String address, String group) {
                        return Map.of("bootstrap.servers", address, "group.id", group,
                                "key.deserializer", StringDeserializer.class, "value.deserializer", StringDeserializer.class);
                    }

                    public static void main(String[] args) throws Exception {
                        var settings = of(args[0], "servers");
                        var ownSettings = of(args[0], "requester-1");
                        try (var producer = new MiniKafkaProducer<>(
                                Map.of("bootstrap.servers", args[0]), new StringSerializer(), new StringSerializer())) {
                            BLOCK
                        }
                    }
                }
                """;
        String block = Papers.blocks(PAGE + "Send a request and wait for the reply", "java")
                .get(0)
                .replace("30, SECONDS", "80, SECONDS");
        Path source = Files.writeString(folder.resolve("Recipe.java"), program.replace("BLOCK", block));
        List<String> words = List.of(
                "-Xmx256m", "-cp", System.getProperty("java.class.path"), source.toString(), broker.bootstrapServers());
        List<String> printed = new CopyOnWriteArrayList<>();
        write("requests", "k", "without a header");
        var bad = new ProducerRecord<>("requests", "k2", "bad");
        bad.headers().add("reply-to", "replies-1".getBytes(ISO_8859_1));
        producer.send(bad).join();

        try (JavaProcess process = JavaProcess.start(words, folder.resolve("errors"), printed::add)) {
            patiently().until(() -> !process.isAlive());
            assertThat(process.awaitEnd())
                    .as(Files.readString(folder.resolve("errors")))
                    .isZero();
        }

        assertThat(printed)
                .containsOnlyOnce("failed")
                .filteredOn(line -> line.startsWith("Hello"))
                .isEqualTo(IntStream.range(0, 2000)
                        .mapToObj(n -> "Hello, guest " + n)
                        .toList());
        assertThat(countOf("requests-dead")).isEqualTo(2);
    }

    @Test
    void theHeaderAndTheFlowNameTheWriter() throws Exception {
        commands().run(PAGE + "Find out who wrote a record");

        write("payments", "k", "paid");

        patiently()
                .untilAsserted(
                        () -> assertThat(call(broker, "describeFlow", "{}")).contains("checkout"));
    }

    /** Returns when the bucket has dropped a topic that was deleted after this call began. */
    private void awaitSweep() throws IOException {
        write("passing", "k", "passing-record");
        awaitBytes(bucket, "passing-record");
        call(broker, "deleteTopics", "{'topics':['passing']}");
        awaitNoBytes(bucket, "passing-record");
    }

    private ShownCommands commands() {
        return new ShownCommands(folder, broker.bootstrapServers());
    }

    private void write(String topic, String key, String value) {
        producer.send(new ProducerRecord<>(topic, key, value)).join();
    }

    private int countOf(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (MiniKafkaConsumer<String, String> consumer = new Clients(broker.bootstrapServers()).consumer()) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            int count = 0;
            while (consumer.position(partition) < end) {
                count += consumer.poll(Duration.ofSeconds(1)).count();
            }
            return count;
        }
    }

    private static MiniKafkaProducer<String, String> producerFor(ServedBroker broker) {
        return new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "client.id", "checkout"),
                new StringSerializer(),
                new StringSerializer());
    }

    /** Takes JSON with ' for ". */
    private static String call(ServedBroker broker, String method, String params) throws IOException {
        try (RawHttp http = new RawHttp(broker.address())) {
            String reply = http.rpc(method, params.replace('\'', '"')).toString();
            assertThat(reply).doesNotContain("\"error\"");
            return reply;
        }
    }

    private static void awaitBytes(Path directory, String text) {
        patiently()
                .untilAsserted(
                        () -> assertThat(filesWith(directory, text)).as(text).isNotEmpty());
    }

    private static void awaitNoBytes(Path directory, String text) {
        patiently()
                .untilAsserted(
                        () -> assertThat(filesWith(directory, text)).as(text).isEmpty());
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(500));
    }

    /** Begins again if the broker renames or deletes a file meanwhile. */
    private static List<Path> filesWith(Path directory, String text) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        } catch (NoSuchFileException | UncheckedIOException e) {
            assertThat(directory).exists();
            return filesWith(directory, text);
        }
        return found;
    }
}
