package io.minikafka.broker.feature.queue.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import io.minikafka.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ReceiptTest {
    @Test
    void aReceiptIsReadAsItWasWrittenAndNoDamagedOneIs() {
        Random random = new Random(Seeds.one());
        for (int i = 0; i < 200; i++) {
            Receipt receipt = new Receipt(
                    new UUID(random.nextLong(), random.nextLong()),
                    random.nextInt(10_000),
                    random.nextLong(Long.MAX_VALUE),
                    random.nextLong());
            String text = receipt.text();
            int at = random.nextInt(text.length());
            String changed = text.substring(0, at) + "=+/ é\0".charAt(random.nextInt(6)) + text.substring(at + 1);

            assertThat(Receipt.parse(text)).isEqualTo(receipt);
            for (String damaged : List.of(text.substring(0, at), text + "A", changed)) {
                assertThatThrownBy(() -> Receipt.parse(damaged))
                        .isInstanceOf(BrokerException.class)
                        .hasMessageContaining("is no receipt");
            }
        }
    }
}
