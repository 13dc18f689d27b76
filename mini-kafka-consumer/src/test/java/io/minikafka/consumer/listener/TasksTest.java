package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TasksTest {
    private final Tasks<byte[], byte[]> tasks = tasks(Tasks.Order.KEY, false);

    @Test
    void theSameBytesAreOneKeyEvenIfAHandlerChangesThem() {
        ConsumerRecord<byte[], byte[]> first = read(tasks, new byte[] {1, 0});
        first.key()[0] = 9;

        assertThat(tasks.of(first).orderKey)
                .isEqualTo(tasks.of(read(tasks, new byte[] {1, 0})).orderKey)
                .isNotEqualTo(tasks.of(read(tasks, new byte[] {0, 31})).orderKey);
    }

    @Test
    void recordsWithoutAKeyHaveNoOrder() {
        assertThat(tasks.of(record(null)).orderKey).isNotEqualTo(tasks.of(record(null)).orderKey);
    }

    @Test
    void aKeyIsKeptUntilALaterPollDeserializesAnother() {
        ConsumerRecord<byte[], byte[]> early = read(tasks, new byte[] {1});
        tasks.pollBegins();

        assertThat(tasks.of(early).orderKey).isEqualTo(tasks.of(read(tasks, new byte[] {1})).orderKey);
        assertThatThrownBy(() -> tasks.of(early)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aRecordWithOtherHeadersIsRefusedIfItsBytesAreNeeded() {
        ConsumerRecord<byte[], byte[]> replaced = record(new byte[] {1});

        assertThatThrownBy(() -> tasks.of(replaced)).hasMessageContaining("replaced orders-0 at offset 7");
        assertThatThrownBy(() -> tasks(Tasks.Order.PARTITION, true).of(replaced))
                .hasMessageContaining("dead letter");
        assertThat(tasks(Tasks.Order.PARTITION, false).of(replaced).orderKey).isEqualTo(replaced.topicPartition());
    }

    @Test
    void theOriginalIsNotChangedWithItsRecord() {
        Tasks<byte[], byte[]> keeping = tasks(Tasks.Order.KEY, true);
        ConsumerRecord<byte[], byte[]> record = read(keeping, new byte[] {1});
        record.key()[0] = 9;
        record.headers().add("added", null);

        Original original = keeping.of(record).original;

        assertThat(original.key).containsExactly(1);
        assertThat(original.value).isNull();
        assertThat(original.headers).isEmpty();
    }

    @Test
    void theHashCoversEveryPartOfARecordAsItWasReceived() {
        ConsumerRecord<byte[], byte[]> record = read(tasks, new byte[] {1});
        long hash = tasks.hashOf(record);
        record.key()[0] = 9;
        record.headers().add("trace", null);
        assertThat(tasks.hashOf(record)).isEqualTo(hash).isEqualTo(tasks.hashOf(read(tasks, new byte[] {1})));

        ConsumerRecord<byte[], byte[]> withValue = read(tasks, new byte[] {1});
        tasks.valueDeserializer().deserialize("orders", withValue.headers(), new byte[] {2});
        ConsumerRecord<byte[], byte[]> withHeader = record(new byte[] {1});
        tasks.keyDeserializer().deserialize("orders", withHeader.headers().add("kind", null), withHeader.key());

        assertThat(List.of(record, withValue, withHeader, read(tasks, new byte[] {2})))
                .map(tasks::hashOf)
                .doesNotHaveDuplicates();
    }

    private static Tasks<byte[], byte[]> tasks(Tasks.Order order, boolean keepsOriginals) {
        return new Tasks<>(new ByteArrayDeserializer(), new ByteArrayDeserializer(), order, keepsOriginals, true);
    }

    private static ConsumerRecord<byte[], byte[]> record(byte[] key) {
        return new ConsumerRecord<>("orders", 0, 7, key, null);
    }

    private static ConsumerRecord<byte[], byte[]> read(Tasks<byte[], byte[]> tasks, byte[] key) {
        ConsumerRecord<byte[], byte[]> record = record(key);
        tasks.keyDeserializer().deserialize("orders", record.headers(), key);
        return record;
    }
}
