package io.minikafka.common.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.SampleBatch.SampleRecord;
import io.minikafka.testing.RandomValues;
import io.minikafka.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The fast path must not change any result of the validation. */
final class UsualRecordsTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int MAX_INFLATED_BYTES = 16 << 20;

    @Test
    void recordsWithKeysAndHeadersTakeTheFastPath() {
        RecordBatch batch =
                RecordBatch.at(SampleBatch.small(Compression.NONE, 300).build(), 0);
        UsualRecords usual = new UsualRecords(batch, RecordRules.NONE);

        assertThat(walk(batch).nextAfter(usual)).isFalse();

        assertThat(usual.count()).isEqualTo(300);
        assertThat(usual.maxTimestamp()).isEqualTo(NOW + 299);
    }

    @Test
    void aCheckOfTheContentSeesEveryRecord() {
        RecordBatch batch =
                RecordBatch.at(SampleBatch.small(Compression.NONE, 3).build(), 0);
        List<Long> checked = new ArrayList<>();
        RecordRules rules = RecordRules.NONE.and(record -> {
            checked.add(record.offset());
            return null;
        });

        BatchValidator.validate(batch, budget(), rules);

        assertThat(checked).containsExactly(0L, 1L, 2L);
    }

    @Test
    void aHeaderWithoutANameIsLeftToTheCursor() {
        byte[] body = {0, 0, 0, 1, 1, 2, 1, 1}; // no key, no value, one header with the lengths -1 and -1
        RecordBatch batch = new RawBatch().record(body).build();

        assertThatThrownBy(() -> SampleBatch.validate(batch, 0)).hasMessageContaining("header name of length -1");
    }

    @Test
    void changedRecordsGetTheResultOfTheCursorAlone() {
        Seeds.range(5000).forAll(inputs -> {
            List<SampleRecord> records =
                    inputs.draw(random -> RandomValues.list(random, 1, 4, next -> record(next, 3)));
            byte[] bytes = inputs.draw(random -> changed(bytesOf(records), random));
            int count = records.size() + inputs.draw(random -> random.nextInt(8) == 0 ? 1 : 0);

            assertSameResult(new RawBatch().bytes(bytes).build(count, count - 1), inputs.draw(UsualRecordsTest::rules));
        });
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void recordsAcrossWindowsGetTheResultOfTheCursorAlone(Compression compression) {
        Seeds.range(30).forAll(inputs -> {
            List<SampleRecord> records =
                    inputs.draw(random -> RandomValues.list(random, 1, 300, next -> record(next, 2000)));
            byte[] bytes = inputs.draw(random -> changed(bytesOf(records), random));
            RecordBatch onHeap =
                    new RawBatch().bytes(bytes).compressed(compression).build(records.size(), records.size() - 1);
            ByteBuffer direct = ByteBuffer.allocateDirect(7 + onHeap.sizeInBytes());
            direct.position(7).put(onHeap.slice());

            assertSameResult(RecordBatch.at(direct, 7), inputs.draw(UsualRecordsTest::rules));
        });
    }

    private static void assertSameResult(RecordBatch batch, RecordRules rules) {
        String expected = describe(() -> maxTimestampByCursor(batch, rules));

        assertThat(describe(() -> {
                    BatchValidator.validate(batch, budget(), rules);
                    return batch.maxTimestamp();
                }))
                .isEqualTo(expected);
    }

    private static long maxTimestampByCursor(RecordBatch batch, RecordRules rules) {
        long max = Long.MIN_VALUE;
        try (RecordCursor records = walk(batch)) {
            for (int number = 0; records.next(); number++) {
                max = Math.max(max, records.timestamp());
                if (!rules.allow(records)) {
                    throw rules.refuse(records, number);
                }
            }
        }
        return max;
    }

    private static String describe(LongSupplier maxTimestamp) {
        try {
            return "valid, up to " + maxTimestamp.getAsLong();
        } catch (BrokerException e) {
            return e.getMessage().replaceFirst("at least \\d+ bytes", "bytes"); // that number depends on the window
        }
    }

    private static RecordCursor walk(RecordBatch batch) {
        return batch.recordsWithoutContent(budget());
    }

    private static InflateBudget budget() {
        return InflateBudget.ofEachBatch(MAX_INFLATED_BYTES);
    }

    private static RecordRules rules(Random random) {
        return random.nextInt(4) > 0 ? RecordRules.NONE : new RecordRules("t-0", -5000, 5000, random.nextBoolean());
    }

    /** The timestamps differ by varints of one to five bytes. */
    private static SampleRecord record(Random random, int maxBytes) {
        List<Header> headers = RandomValues.list(random, 0, 2, next -> new Header("h", field(next, 2)));
        long timestamp = NOW + (random.nextInt() >> random.nextInt(Integer.SIZE));
        return new SampleRecord(timestamp, field(random, 3), field(random, maxBytes), headers);
    }

    private static byte[] field(Random random, int maxBytes) {
        return random.nextInt(4) == 0 ? null : new byte[random.nextInt(maxBytes + 1)];
    }

    private static byte[] bytesOf(List<SampleRecord> records) {
        byte[] batch =
                SampleBatch.bytesOf(new SampleBatch(Compression.NONE, records, SampleBatch.Producer.NONE, 0).build());
        return Arrays.copyOfRange(batch, RecordBatch.HEADER_BYTES, batch.length);
    }

    /** Small values are the likeliest to leave a record that is almost valid. */
    private static byte[] changed(byte[] bytes, Random random) {
        for (int i = random.nextInt(3); i > 0; i--) {
            bytes[random.nextInt(bytes.length)] = (byte) (random.nextInt(8) | (random.nextInt(4) == 0 ? 0x80 : 0));
        }
        return random.nextInt(8) == 0 ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
    }
}
