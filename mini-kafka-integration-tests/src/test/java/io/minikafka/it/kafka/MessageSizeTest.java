package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker with a heap of 96 MiB warns of limits for batches that it cannot keep, and keeps the others. */
@Timeout(120)
@Tag("process")
@Tag("black-box")
final class MessageSizeTest {
    private static final String WARNING = "socket.request.max.bytes allow batches of ";

    @TempDir
    private Path folder;

    private BrokerProcess start(String... settings) throws IOException {
        return BrokerProcess.start(
                Stream.concat(Stream.of("-Xmx96m"), BrokerProcess.classPathAndMain().stream())
                        .toList(),
                folder.resolve("data"),
                Stream.of(settings)
                        .flatMap(setting -> Stream.of("--set", setting))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "message.max.bytes=1000000000, message.max.bytes, 104857600",
        "create.topics=images --config max.message.bytes=30000000, max.message.bytes of topic images, 30000000"
    })
    void aLimitThatTheMemoryCannotKeepGetsAWarning(String setting, String named, int bytes) throws IOException {
        try (BrokerProcess broker = start(setting)) {
            assertThat(broker.err()).containsOnlyOnce(named + " and " + WARNING + bytes + " bytes");
        }
    }

    @Test
    void aBatchAtALimitWithoutAWarningIsWrittenAndRead() throws Exception {
        try (BrokerProcess broker = start("message.max.bytes=1000000000", "socket.request.max.bytes=23000000")) {
            String servers = "127.0.0.1:" + broker.address().getPort();
            byte[] value = new byte[22_990_000];
            try (var producer = new KafkaProducer<>(
                            Map.<String, Object>of("bootstrap.servers", servers, "max.request.size", 23_000_000),
                            new ByteArraySerializer(),
                            new ByteArraySerializer());
                    var consumer = new KafkaConsumer<>(
                            Map.<String, Object>of("bootstrap.servers", servers, "auto.offset.reset", "earliest"),
                            new ByteArrayDeserializer(),
                            new ByteArrayDeserializer())) {
                producer.send(new ProducerRecord<>("images", 0, null, value)).get();
                consumer.assign(List.of(new TopicPartition("images", 0)));
                ConsumerRecords<byte[], byte[]> read = consumer.poll(Duration.ofMinutes(1));

                assertThat(read).singleElement().matches(record -> record.value().length == value.length);
            }
            assertThat(broker.err()).doesNotContain(WARNING);
        }
    }
}
