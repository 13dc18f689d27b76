package io.minikafka.broker.log.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.TestLog;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The content of a snapshot file. */
final class ProducerSnapshotFileTest {
    @Test
    void theFileIsKafkasWithARowForEachRememberedBatch() throws IOException {
        ProducerStates states =
                new ProducerStates(TestLog.PARTITION, 1000, ProducerStates.newBudget(), BrokerClock.system());
        states.appended(new BatchMetadata(7, (short) 1, 0, 20, 0, 300, TimestampType.CREATE_TIME), false);
        states.appended(new BatchMetadata(9, (short) 0, 4, 15, 4, 200, TimestampType.CREATE_TIME), false);
        states.appended(new BatchMetadata(7, (short) 1, 2, 22, 1, 400, TimestampType.CREATE_TIME), false);

        byte[] content = ProducerSnapshot.of(states, List.of());

        assertThat(HexFormat.of().formatHex(content))
                .isEqualTo("0001" + "1d41d641" + "00000003"
                        + "0000000000000009" + "0000" + "00000004" + "000000000000000f" + "00000004"
                        + "00000000000000c8" + "ffffffff" + "ffffffffffffffff"
                        + "0000000000000007" + "0001" + "00000000" + "0000000000000014" + "00000000"
                        + "000000000000012c" + "ffffffff" + "ffffffffffffffff"
                        + "0000000000000007" + "0001" + "00000002" + "0000000000000016" + "00000001"
                        + "0000000000000190" + "ffffffff" + "ffffffffffffffff");
        assertThat(ProducerSnapshot.read(content, TimestampType.CREATE_TIME).rows())
                .extracting(row -> row.batch().lastOffset())
                .containsExactly(15L, 20L, 22L);
    }

    @Test
    void noDamageOfTheFileGoesUnnoticed() {
        ProducerStates states =
                new ProducerStates(TestLog.PARTITION, 1000, ProducerStates.newBudget(), BrokerClock.system());
        states.appended(new BatchMetadata(7, (short) 1, 2, 22, 1, 400, TimestampType.CREATE_TIME), false);
        byte[] content = ProducerSnapshot.of(states, List.of());

        for (int bytes = 0; bytes < content.length; bytes++) {
            byte[] cut = Arrays.copyOf(content, bytes);
            assertThatThrownBy(() -> ProducerSnapshot.read(cut, TimestampType.CREATE_TIME))
                    .isInstanceOf(IOException.class);
        }
        for (int bit = 0; bit < 8 * content.length; bit++) {
            byte[] flipped = content.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            assertThatThrownBy(() -> ProducerSnapshot.read(flipped, TimestampType.CREATE_TIME))
                    .isInstanceOf(IOException.class);
        }
        byte[] zeros = new byte[content.length];
        assertThatThrownBy(() -> ProducerSnapshot.read(zeros, TimestampType.CREATE_TIME))
                .hasMessage("version 1 expected, not 0");
    }
}
