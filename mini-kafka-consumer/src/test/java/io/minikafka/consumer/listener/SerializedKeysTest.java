package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

final class SerializedKeysTest {
    private final SerializedKeys<byte[]> keys = new SerializedKeys<>(new ByteArrayDeserializer(), 2);

    @Test
    void theSameBytesAreOneKeyEvenIfAHandlerChangesThem() {
        ConsumerRecord<byte[], String> first = read(new byte[] {1, 0});
        first.key()[0] = 9;

        assertThat(keys.orderKeyOf(first))
                .isEqualTo(keys.orderKeyOf(read(new byte[] {1, 0})))
                .isNotEqualTo(keys.orderKeyOf(read(new byte[] {0, 31})));
    }

    @Test
    void recordsWithoutAKeyHaveNoOrder() {
        assertThat(keys.orderKeyOf(new ConsumerRecord<>("orders", 0, 0, null, "a")))
                .isNotEqualTo(keys.orderKeyOf(new ConsumerRecord<>("orders", 0, 1, null, "a")));
    }

    @Test
    void aKeyIsKeptUntilALaterPollDeserializesAnother() {
        ConsumerRecord<byte[], String> early = read(new byte[] {1});
        keys.pollBegins();

        assertThat(keys.orderKeyOf(early)).isEqualTo(keys.orderKeyOf(read(new byte[] {1})));
        assertThatThrownBy(() -> keys.orderKeyOf(early)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aRecordWithOtherHeadersIsRefusedUnlessOneHandlerKeepsTheOrder() {
        ConsumerRecord<String, String> replaced = new ConsumerRecord<>("orders", 0, 7, "a", "value");

        assertThatThrownBy(() -> keys.orderKeyOf(replaced)).hasMessageContaining("replaced orders-0 at offset 7");
        assertThat(new SerializedKeys<>(null, 1).orderKeyOf(replaced)).isNotNull();
    }

    private ConsumerRecord<byte[], String> read(byte[] key) {
        ConsumerRecord<byte[], String> record = new ConsumerRecord<>("orders", 0, 0, key, "value");
        keys.deserialize("orders", record.headers(), key);
        return record;
    }
}
