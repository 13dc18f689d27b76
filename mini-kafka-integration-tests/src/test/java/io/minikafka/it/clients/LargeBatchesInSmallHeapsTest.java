package io.minikafka.it.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.Main;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker and a consumer work although one batch of each partition is more than their heaps. */
@Tag("process")
@Timeout(240)
final class LargeBatchesInSmallHeapsTest {
    private static final String HEAP = "-Xmx64m";
    private static final int PARTITIONS = 100;
    private static final int RECORDS_IN_BATCH = 1000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void everyRecordIsRead(String codec) throws Exception {
        List<String> java = Stream.concat(Stream.of(HEAP), BrokerProcess.classPathAndMain().stream())
                .toList();
        try (BrokerProcess broker =
                BrokerProcess.start(java, folder.resolve("data"), "--set", "num.partitions=" + PARTITIONS)) {
            String address = "127.0.0.1:" + broker.address().getPort();
            write(address, codec);

            ProcessBuilder command = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    HEAP,
                    "-cp",
                    System.getProperty("java.class.path"),
                    Main.class.getName(),
                    "consume",
                    "backlog");
            command.environment().put("MINI_KAFKA_BOOTSTRAP", address);
            Process consume =
                    command.redirectError(folder.resolve("errors").toFile()).start();
            try (Stream<String> lines = consume.inputReader(UTF_8).lines()) {
                assertThat(lines.count()).isEqualTo(PARTITIONS * RECORDS_IN_BATCH);
                assertThat(consume.waitFor()).isZero();
            } finally {
                consume.destroyForcibly();
            }
        }
    }

    /** Each partition gets one batch. */
    private static void write(String address, String codec) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address, "compression.type", codec, "linger.ms", 60_000);
        String value = "x".repeat(1000);
        try (var producer = new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                for (int i = 0; i < RECORDS_IN_BATCH; i++) {
                    producer.send(new ProducerRecord<>("backlog", partition, null, value));
                }
                producer.flush();
            }
            assertThat(producer.metrics())
                    .anySatisfy((name, metric) -> assertThat(List.of(name.name(), metric.metricValue()))
                            .containsExactly("records-per-request-avg", (double) RECORDS_IN_BATCH));
        }
    }
}
