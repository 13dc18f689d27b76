package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.record.Headers;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.StringDeserializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Interceptors and deserializers that the settings name. They write to a list that is among the settings. */
final class PluginsTest extends ConsumerTestBase {
    private final List<String> journal = new ArrayList<>();

    @SuppressWarnings("unchecked") // the test has put it there
    private static List<String> journalIn(Map<String, ?> configs) {
        return (List<String>) configs.get("journal");
    }

    public static final class DropsFirst implements ConsumerInterceptor<String, String> {
        private List<String> journal;

        @Override
        public void configure(Map<String, ?> configs) {
            journal = journalIn(configs);
        }

        @Override
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) {
            return new ConsumerRecords<>(
                    Map.of(partition(0), records.records(partition(0)).subList(1, records.count())));
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            journal.add("commit " + offsets.get(partition(0)).offset());
        }

        @Override
        public void close() {
            journal.add("close");
        }
    }

    public static final class Fails implements ConsumerInterceptor<String, String> {
        @Override
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) {
            throw new IllegalStateException("onConsume");
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            throw new IllegalStateException("onCommit");
        }

        @Override
        public void close() {
            throw new IllegalStateException("close");
        }
    }

    public static final class Tags implements Deserializer<String> {
        @Override
        public void configure(Map<String, ?> configs, boolean isKey) {
            journalIn(configs).add("configure");
        }

        @Override
        public String deserialize(String topic, byte[] data) {
            return new StringDeserializer().deserialize(topic, data);
        }

        @Override
        public String deserialize(String topic, Headers headers, byte[] data) {
            headers.add("seen", data);
            return deserialize(topic, data);
        }
    }

    private MiniKafkaConsumer<String, String> open(Object... interceptors) {
        broker.topic("orders", 1);
        broker.append("orders", 0, "a", "b", "c");
        Properties settings = new Properties();
        settings.put("bootstrap.servers", List.of(broker.address()));
        settings.put("journal", journal);
        settings.put(ConsumerConfig.GROUP_ID, "billing");
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET, "earliest");
        settings.put(ConsumerConfig.AUTO_COMMIT_INTERVAL_MS, 600_000);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER, Tags.class);
        settings.put(ConsumerConfig.INTERCEPTOR_CLASSES, List.of(interceptors));
        MiniKafkaConsumer<String, String> consumer = new MiniKafkaConsumer<>(settings, new StringDeserializer(), null);
        consumer.assign(List.of(partition(0)));
        return consumer;
    }

    @Test
    void eachInterceptorGetsTheLastGoodResultAndForeignClassesAreSkipped() {
        try (var consumer = open(DropsFirst.class, Fails.class, String.class, "no.such.Class", DropsFirst.class)) {
            assertThat(pollValues(consumer, 1)).containsExactly("c");
        }
    }

    @Test
    void anInterceptorMayLeaveAnEmptyList() {
        try (var consumer = open(DropsFirst.class, DropsFirst.class, DropsFirst.class)) {
            assertThat(consumer.poll(LONG)).isEmpty();
            assertThat(consumer.position(partition(0))).isEqualTo(3);
        }
    }

    @Test
    void interceptorsSeeEachKindOfCommitInOrder() {
        try (var consumer = open(Fails.class, DropsFirst.class)) {
            pollValues(consumer, 2);
            consumer.commitAsync(Map.of(partition(0), new OffsetAndMetadata(1)), null);
            consumer.commitSync(Map.of(partition(0), new OffsetAndMetadata(2)));
            consumer.poll(Duration.ZERO);
        }

        assertThat(journal).containsExactly("configure", "commit 1", "commit 2", "commit 3", "close");
    }

    @Test
    void aConstructorThatFailsClosesTheInterceptors() {
        assertThatThrownBy(() -> open(DropsFirst.class, ConsumerInterceptor.class))
                .isInstanceOf(ConfigException.class);

        assertThat(journal).containsExactly("configure", "close");
    }

    @Test
    void aRecordHasTheHeadersThatItsDeserializerAdded() {
        try (var consumer = open()) {
            assertThat(consumer.poll(LONG))
                    .extracting(record -> record.headers().size())
                    .containsExactly(1, 1, 1);
        }
    }
}
