package io.minikafka.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link KafkaProducer} sends. */
@ExtendWith(SharedBroker.class)
@Timeout(60)
@Tag("quick")
final class KafkaProducerTest {
    private static final long TIMESTAMP = System.currentTimeMillis() - 60_000; // retention deletes old ones

    private final KafkaClients clients;

    KafkaProducerTest(KafkaClients clients) {
        this.clients = clients;
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void recordsArriveAsTheyWereSentWithEachCodecAndAcks(String codec) throws Exception {
        String topic = clients.topic("codec", 2);
        List<ProducerRecord<String, String>> records = variousRecords(topic);
        String[] settings = {"compression.type=" + codec, "enable.idempotence=false", "acks=all"};

        assertThat(send(records, settings)).containsExactly(0L, 0L, 1L, 1L);
        settings[2] = "acks=1";
        assertThat(send(records, settings)).containsExactly(2L, 2L, 3L, 3L);
        settings[2] = "acks=0";
        assertThat(send(records, settings)).containsExactly(-1L, -1L, -1L, -1L);

        List<String> expected = Stream.of(records, records, records)
                .flatMap(List::stream)
                .map(KafkaProducerTest::text)
                .toList();
        assertThat(clients.read(topic, expected.size()))
                .extracting(KafkaProducerTest::text)
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private static List<ProducerRecord<String, String>> variousRecords(String topic) {
        List<Header> headers = List.of(
                new RecordHeader("trace", "a".getBytes(UTF_8)),
                new RecordHeader("trace", new byte[0]),
                new RecordHeader("", (byte[]) null));
        return List.of(
                new ProducerRecord<>(topic, 0, TIMESTAMP, "key", "value", headers),
                new ProducerRecord<>(topic, 1, TIMESTAMP + 5, null, "x".repeat(300)),
                new ProducerRecord<>(topic, 0, TIMESTAMP - 5, "deleted", null, headers),
                new ProducerRecord<>(topic, 1, TIMESTAMP, null, null, List.of()));
    }

    private List<Long> send(List<ProducerRecord<String, String>> records, String... settings) throws Exception {
        List<Long> offsets = new ArrayList<>();
        try (KafkaProducer<String, String> producer = clients.producer(settings)) {
            List<Future<RecordMetadata>> answers =
                    records.stream().map(producer::send).toList();
            for (Future<RecordMetadata> answer : answers) {
                offsets.add(answer.get().offset());
            }
        }
        return offsets;
    }

    private static String text(ProducerRecord<String, String> record) {
        return text(record.partition(), record.timestamp(), record.key(), record.value(), record.headers());
    }

    private static String text(ConsumerRecord<String, String> record) {
        assertThat(record.timestampType()).isEqualTo(TimestampType.CREATE_TIME);
        return text(record.partition(), record.timestamp(), record.key(), record.value(), record.headers());
    }

    private static String text(int partition, long timestamp, String key, String value, Headers headers) {
        return partition + " " + timestamp + " " + key + " " + value + " " + Arrays.toString(headers.toArray());
    }

    @Test
    void anIdempotentProducerWithManyBatchesAheadKeepsTheOrder() throws Exception {
        String topic = clients.topic("idempotent", 1);
        List<ProducerRecord<String, String>> records = IntStream.range(0, 3000)
                .mapToObj(i -> new ProducerRecord<String, String>(topic, Integer.toString(i)))
                .toList();

        List<Long> offsets = send(records, "batch.size=200", "max.in.flight.requests.per.connection=5");

        assertThat(offsets)
                .isEqualTo(IntStream.range(0, 3000).mapToObj(Long::valueOf).toList());
        assertThat(clients.read(topic, 3000))
                .extracting(ConsumerRecord::value)
                .containsExactlyElementsOf(
                        records.stream().map(ProducerRecord::value).toList());
    }

    @Test
    void theBrokerSetsTheTimeWhereTheTopicSaysSo() throws Exception {
        String topic = clients.topic("log-append-time", 1, "message.timestamp.type=LogAppendTime");

        RecordMetadata written;
        try (KafkaProducer<String, String> producer = clients.producer()) {
            written = producer.send(new ProducerRecord<>(topic, 0, TIMESTAMP, "key", "value"))
                    .get();
        }

        assertThat(written.timestamp()).isGreaterThan(TIMESTAMP);
        ConsumerRecord<String, String> read = clients.read(topic, 1).get(0);
        assertThat(read.timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
        assertThat(read.timestamp()).isEqualTo(written.timestamp());
    }

    @Test
    void aRecordThatIsTooLargeForTheTopicIsRefusedAndTheNextIsWritten() throws Exception {
        String topic = clients.topic("small", 1, "max.message.bytes=1000");

        try (KafkaProducer<String, String> producer = clients.producer()) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>(topic, "x".repeat(2000)))
                            .get())
                    .hasCauseInstanceOf(RecordTooLargeException.class);
            assertThat(producer.send(new ProducerRecord<>(topic, "small")).get().offset())
                    .isZero();
        }
    }

    @Test
    void aTopicThatDoesNotExistIsCreated() throws Exception {
        String topic = KafkaClients.unique("new");

        clients.write(topic, 1, 3);

        assertThat(clients.read(topic, 3)).extracting(ConsumerRecord::value).containsExactly("1", "2", "3");
    }
}
