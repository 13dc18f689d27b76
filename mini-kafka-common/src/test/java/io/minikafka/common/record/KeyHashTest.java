package io.minikafka.common.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.testing.RandomValues;
import io.minikafka.testing.Seeds;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

final class KeyHashTest {
    @Test
    void agreesWithKafka() {
        Seeds.range(3000).forAll(inputs -> {
            byte[] key = inputs.draw(random -> RandomValues.bytes(random, 40));
            int partitions = inputs.draw(random -> RandomValues.intBetween(random, 1, 10_000));
            assertThat(KeyHash.murmur2(key)).isEqualTo(Utils.murmur2(key));
            assertThat(KeyHash.partitionFor(key, partitions))
                    .isEqualTo(Utils.toPositive(Utils.murmur2(key)) % partitions);
        });
    }

    @Test
    void agreesWithKafkaOnShortTextKeys() {
        for (int i = 0; i < 10_000; i++) {
            byte[] key = ("order-" + i).getBytes(StandardCharsets.UTF_8);

            assertThat(KeyHash.murmur2(key)).isEqualTo(Utils.murmur2(key));
        }
    }

    @Test
    void zeroPartitionsAreRefused() {
        assertThatThrownBy(() -> KeyHash.partitionFor(new byte[1], 0)).hasMessageContaining("partitions is 0");
    }
}
