package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.RecordDeserializationException;
import io.minikafka.producer.ProducerRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer reads little more from the broker than it returns. */
final class FetchedBytesTest extends RunningBroker {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final String PADDING = " ".repeat(1000);
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final Deserializer<Integer> NUMBERS =
            (topic, data) -> Integer.valueOf(new String(data, StandardCharsets.UTF_8).strip());

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void skippingUnreadableRecordsFetchesEachOnce(String compression) throws Exception {
        fill(1, 2000, i -> i % 2 == 0 ? "unreadable" : Integer.toString(i), "compression.type", compression);
        List<Integer> read = new ArrayList<>();
        int skipped = 0;

        try (var consumer = consumer(1)) {
            while (read.size() < 1000) {
                try {
                    consumer.poll(LONG).forEach(record -> read.add(record.value()));
                } catch (RecordDeserializationException e) {
                    assertThat(e.offset()).isEqualTo(2L * skipped++);
                    consumer.seek(e.topicPartition(), e.offset() + 1);
                }
            }

            assertThat(fetchedBytes(consumer)).isLessThan(compression.equals("none") ? 2_100_000 : 100_000);
        }
        assertThat(read)
                .isEqualTo(IntStream.range(0, 1000).mapToObj(i -> 2 * i + 1).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 17, 70, 299})
    void aSeekFromAnUnreadableRecordReachesAnyOffset(int offset) throws Exception {
        fill(1, 300, i -> i == 1 ? "unreadable" : Integer.toString(i));

        try (var consumer = consumer(1, "max.partition.fetch.bytes", "100000")) {
            assertThat(consumer.poll(LONG)).hasSize(1);
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> consumer.poll(LONG)).isInstanceOf(RecordDeserializationException.class);
            }

            consumer.seek(FIRST, offset);

            assertThat(consumer.position(FIRST)).isEqualTo(offset);
            assertThat(consumer.poll(LONG).iterator().next().value()).isEqualTo(offset);
        }
    }

    @Test
    void partitionsThatArePausedInTurnKeepTheirRecords() throws Exception {
        fill(16, 1000, Integer::toString, "batch.size", "16384"); // the buffer holds a batch of each partition

        try (var consumer = consumer(16, "prefetch.max.bytes", "8388608", "max.poll.records", "50")) {
            for (int read = 0; read < 16_000; ) {
                if (consumer.paused().size() == 16) {
                    consumer.resume(consumer.assignment());
                    consumer.pause(consumer.assignment().stream()
                            .filter(partition -> consumer.position(partition) == 1000)
                            .toList());
                }
                for (ConsumerRecord<String, Integer> record : consumer.poll(LONG)) {
                    assertThat(record.value()).isEqualTo((int) record.offset());
                    consumer.pause(List.of(record.topicPartition()));
                    read++;
                }
            }

            assertThat(fetchedBytes(consumer)).isLessThan(1.75 * 16_000 * PADDING.length());
        }
    }

    private void fill(int partitions, int records, IntFunction<String> values, String... settings) throws Exception {
        admin.createTopic("orders", partitions);
        try (var producer = clients.producer(settings)) {
            for (int i = 0; i < partitions * records; i++) {
                producer.send(new ProducerRecord<>("orders", i / records, null, values.apply(i % records) + PADDING));
            }
        }
    }

    private Consumer<String, Integer> consumer(int partitions, String... settings) {
        var all = clients.settings(settings);
        all.put("auto.offset.reset", "earliest");
        var consumer = new MiniKafkaConsumer<>(all, new StringDeserializer(), NUMBERS);
        consumer.assign(IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition("orders", partition))
                .toList());
        return consumer;
    }

    private static double fetchedBytes(Consumer<?, ?> consumer) {
        return Clients.metric(consumer, "fetch-size-avg") * Clients.metric(consumer, "fetch-total");
    }
}
