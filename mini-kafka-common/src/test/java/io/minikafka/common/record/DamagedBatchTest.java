package io.minikafka.common.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.SampleBatch.SampleRecord;
import io.minikafka.testing.RandomValues;
import io.minikafka.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Truncated and changed batches. Some have a wrong CRC, others have one that fits the changed bytes. */
final class DamagedBatchTest {
    private static final int MAX_INFLATED_BYTES = 1 << 20;

    @ParameterizedTest
    @EnumSource(Compression.class)
    void everyTruncationIsRefused(Compression compression) {
        byte[] whole = SampleBatch.bytesOf(SampleBatch.small(compression, 5).build());

        for (int length = 0; length < whole.length; length++) {
            ByteBuffer cut = ByteBuffer.wrap(Arrays.copyOf(whole, length));

            assertThatThrownBy(() -> RecordBatch.at(cut, 0))
                    .isInstanceOfSatisfying(BrokerException.class, DamagedBatchTest::isCorrupt)
                    .hasMessageContaining(" " + length + " ");
        }
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void everyFlippedBitIsRefusedOrOutsideTheCrc(Compression compression) {
        ByteBuffer whole = SampleBatch.small(compression, 5).build();
        List<SampleRecord> sent = SampleBatch.read(RecordBatch.at(whole, 0));

        for (int bit = 0; bit < whole.limit() * 8; bit++) {
            flip(whole, bit);
            int flippedByte = bit / 8;
            if (flippedByte < RecordBatch.LENGTH_AT
                    || (flippedByte >= RecordBatch.LEADER_EPOCH_AT && flippedByte < RecordBatch.MAGIC_AT)) {
                SampleBatch.validate(RecordBatch.at(whole, 0), MAX_INFLATED_BYTES);
                assertThat(SampleBatch.read(RecordBatch.at(whole, 0))).isEqualTo(sent);
            } else {
                assertThatThrownBy(() -> SampleBatch.validate(RecordBatch.at(whole, 0), MAX_INFLATED_BYTES))
                        .as("bit %d", bit)
                        .isInstanceOfSatisfying(BrokerException.class, DamagedBatchTest::isCorrupt);
            }
            flip(whole, bit);
        }
    }

    @Test
    void changedBytesWithAValidCrcAreReadOrRefused() {
        Seeds.range(2000).forAll(inputs -> {
            SampleBatch sample = inputs.draw(SampleBatch::withAnyTimes);
            byte[] changed = inputs.draw(
                    random -> changed(SampleBatch.bytesOf(sample.build()), RecordBatch.ATTRIBUTES_AT, random));

            RecordBatch batch = RecordBatch.at(ByteBuffer.wrap(changed.clone()), 0);
            batch.renewCrc();

            boolean valid = isAccepted(() -> SampleBatch.validate(batch, MAX_INFLATED_BYTES));
            boolean readable = isAccepted(() -> SampleBatch.read(batch));
            assertThat(readable || !valid).as("what was validated can be read").isTrue();
        });
    }

    @Test
    void changedBytesInCompressedRecordsAreReadOrRefused() {
        Seeds.range(2000).forAll(inputs -> {
            SampleBatch sample = inputs.draw(SampleBatch::withAnyTimes);
            SampleBatch uncompressed = new SampleBatch(Compression.NONE, sample.records(), sample.producer(), 0);
            byte[] plain = SampleBatch.bytesOf(uncompressed.build());
            byte[] records = inputs.draw(
                    random -> changed(Arrays.copyOfRange(plain, RecordBatch.HEADER_BYTES, plain.length), 0, random));
            int count = sample.records().size();

            RecordBatch batch = new RawBatch()
                    .bytes(records)
                    .compressed(sample.compression())
                    .build(count, count - 1);

            boolean valid = isAccepted(() -> SampleBatch.validate(batch, MAX_INFLATED_BYTES));
            boolean readable = isAccepted(() -> SampleBatch.read(batch));
            assertThat(readable || !valid).as("what was validated can be read").isTrue();
        });
    }

    @Test
    void randomBytesAreReadOrRefused() {
        Seeds.range(1000).forAll(inputs -> {
            byte[] noise = inputs.draw(random -> RandomValues.bytes(random, 400));
            Compression codec = inputs.draw(random -> Compression.of(random.nextInt(5)));
            boolean compressed = inputs.draw(Random::nextBoolean);
            int count = inputs.draw(random -> random.nextInt(8));
            int lastOffsetDelta = inputs.draw(random -> random.nextInt(8));
            RawBatch raw = new RawBatch().bytes(noise);

            RecordBatch batch =
                    (compressed ? raw.compressed(codec) : raw.claiming(codec)).build(count, lastOffsetDelta);

            isAccepted(() -> SampleBatch.read(batch));
            isAccepted(() -> SampleBatch.validate(batch, MAX_INFLATED_BYTES));
            isAccepted(() -> RecordBatch.at(ByteBuffer.wrap(noise), 0));
        });
    }

    /** Overwrites up to four bytes at or after {@code from}, and returns the same array. */
    private static byte[] changed(byte[] bytes, int from, Random random) {
        for (int i = random.nextInt(4); i >= 0; i--) {
            bytes[random.nextInt(from, bytes.length)] =
                    (byte) RandomValues.intBetween(random, Byte.MIN_VALUE, Byte.MAX_VALUE);
        }
        return bytes;
    }

    private static void flip(ByteBuffer buffer, int bit) {
        buffer.put(bit / 8, (byte) (buffer.get(bit / 8) ^ 1 << bit % 8));
    }

    /** Fails the test for every exception other than {@link BrokerException}. */
    private static boolean isAccepted(Runnable use) {
        try {
            use.run();
            return true;
        } catch (BrokerException e) {
            assertThat(e).hasMessageMatching("(?s).*\\d.*|a client may not .*|a transactional batch .*|compression .*");
            return false;
        }
    }

    private static void isCorrupt(BrokerException e) {
        assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT_MESSAGE);
    }
}
