package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.it.clients.RestartedBroker;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Consumers of four versions keep running while their broker is stopped or killed, and started again. */
@Timeout(180)
@Tag("process")
final class ConsumersThroughRestartTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int PARTITIONS = 3;
    private static final List<String> GROUPS = List.of("2.8.2", "3.9.2", "4.3.2", "classic", "consumer");

    /** The default of fetch.max.wait.ms. */
    private static final int IDLE_FETCH_MS = 500;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @TempDir
    private Path folder;

    @AfterEach
    void stopConsumers() throws InterruptedException {
        threads.shutdownNow();
        assertThat(threads.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
    }

    @Test
    void eachPartitionGoesOnAndIdleFetchesStayRare() throws Exception {
        try (RestartedBroker broker = new RestartedBroker(folder, "num.partitions=" + PARTITIONS)) {
            broker.start();
            String address = broker.address();
            write(address, "first");
            List<Future<String>> consumers =
                    GROUPS.stream().map(group -> read(address, group)).toList();
            awaitCommits(address, 1);

            broker.stop();
            broker.start();
            write(address, "stopped");
            awaitCommits(address, 2);
            assertIdleFetchesAreRare(address);

            broker.kill();
            broker.start();
            write(address, "killed");
            awaitCommits(address, 3);
            assertIdleFetchesAreRare(address);

            write(address, "end");
            String all = "first stopped killed end";
            for (Future<String> consumer : consumers) {
                assertThat(consumer.get()).isEqualTo("{0=" + all + ", 1=" + all + ", 2=" + all + "}");
            }
        }
    }

    /** A group has the name of an old version, or of the group protocol with which the newest reads. */
    private Future<String> read(String address, String group) {
        String input = address + " orders " + group;
        return threads.submit(() -> Character.isDigit(group.charAt(0))
                ? new KafkaVersion(group).run(SteadyReader.class, input + " classic")
                : new SteadyReader().apply(input + " " + group));
    }

    private static void write(String address, String value) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", address), new StringSerializer(), new StringSerializer())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                producer.send(new ProducerRecord<>("orders", partition, null, value))
                        .get();
            }
        }
    }

    private static void awaitCommits(String address, long offset) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            for (String group : GROUPS) {
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(admin.listConsumerGroupOffsets(group)
                                        .partitionsToOffsetAndMetadata()
                                        .get()
                                        .values())
                                .as(group)
                                .hasSize(PARTITIONS)
                                .allMatch(committed -> committed.offset() == offset));
            }
        }
    }

    /** An idle fetch waits, so a slow machine can only make them rarer. */
    private static void assertIdleFetchesAreRare(String address) throws Exception {
        long beganNanos = System.nanoTime();
        long before = fetches(address);
        long after = await().atMost(LIMIT).until(() -> fetches(address), now -> now >= before + 4L * GROUPS.size());

        long waits = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos) / IDLE_FETCH_MS;
        assertThat(after - before)
                .as("fetches during %d waits", waits)
                .isLessThanOrEqualTo((waits + 2) * GROUPS.size());
    }

    private static long fetches(String address) throws Exception {
        try (InputStream metrics =
                URI.create("http://" + address + "/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("minikafka_requests_total{") && line.contains("method=\"fetch\""))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }
}
