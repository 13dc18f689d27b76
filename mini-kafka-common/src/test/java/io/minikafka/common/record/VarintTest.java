package io.minikafka.common.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.RandomValues;
import io.minikafka.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.junit.jupiter.api.Test;

final class VarintTest {
    @Test
    void intsAreWrittenAsKafkaWritesThem() {
        for (long value : RandomValues.boundaries(Integer.MIN_VALUE, Integer.MAX_VALUE)) {
            checkInt((int) value);
        }
        Seeds.range(2000).forAll(inputs -> checkInt(inputs.draw(RandomValues::anyInt)));
    }

    @Test
    void longsAreWrittenAsKafkaWritesThem() {
        for (long value : RandomValues.boundaries(Long.MIN_VALUE, Long.MAX_VALUE)) {
            checkLong(value);
        }
        Seeds.range(2000).forAll(inputs -> checkLong(inputs.draw(RandomValues::anyLong)));
    }

    private static void checkInt(int value) {
        ByteBuffer kafkas = ByteBuffer.allocate(10);
        ByteUtils.writeVarint(value, kafkas);
        byte[] ours = new byte[10];

        int end = Varint.write(ours, 0, value);

        assertThat(Arrays.copyOf(ours, end))
                .as("%d", value)
                .isEqualTo(Arrays.copyOf(kafkas.array(), kafkas.position()));
        assertThat(Varint.sizeOf(value)).as("the size of %d", value).isEqualTo(end);
        assertThat(Varint.unzigzag(Varint.zigzag(value))).isEqualTo(value);
    }

    private static void checkLong(long value) {
        ByteBuffer kafkas = ByteBuffer.allocate(10);
        ByteUtils.writeVarlong(value, kafkas);
        byte[] ours = new byte[10];

        int end = Varint.write(ours, 0, value);

        assertThat(Arrays.copyOf(ours, end))
                .as("%d", value)
                .isEqualTo(Arrays.copyOf(kafkas.array(), kafkas.position()));
        assertThat(Varint.sizeOf(value)).as("the size of %d", value).isEqualTo(end);
        assertThat(Varint.unzigzag(Varint.zigzag(value))).isEqualTo(value);
    }
}
