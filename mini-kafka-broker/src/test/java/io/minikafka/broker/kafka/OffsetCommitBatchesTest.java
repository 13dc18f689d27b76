package io.minikafka.broker.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import io.minikafka.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class OffsetCommitBatchesTest {
    private static final int MUCH = 1 << 20;
    private static final int LEADER_EPOCH = 5;
    private static final String OFFSET = "{\"type\":\"offset\",\"group\":\"g\",\"topic\":\"t\",\"partition\":1}";
    private static final String MEMBER = "{\"type\":\"member\",\"group\":\"g\",\"memberId\":\"A\"}";
    private static final String VALUE = "{\"offset\":2,\"metadata\":\"\",\"commitTimeMs\":3}";

    /** The timestamp of each record is its offset plus 1,000. */
    private static ByteBuffer batch(long baseOffset, String value, List<String> keys) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[0], Compression.NONE);
        for (int i = 0; i < keys.size(); i++) {
            builder.append(1000 + baseOffset + i, keys.get(i).getBytes(UTF_8), value.getBytes(UTF_8), List.of());
        }
        return builder.build(baseOffset, LEADER_EPOCH, TimestampType.CREATE_TIME);
    }

    private static ByteBuffer joined(List<ByteBuffer> batches) {
        ByteBuffer all = ByteBuffer.allocate(
                batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(batch -> all.put(batch.duplicate()));
        return all.flip();
    }

    @Test
    void aReaderGetsEachOffsetOnceAndReachesTheEndWhereverBatchesAreCut() {
        Random random = new Random(Seeds.one());
        List<ByteBuffer> log = new ArrayList<>();
        List<Long> expected = new ArrayList<>();
        long end = 0;
        for (int i = 0; i < 200; i++) {
            List<String> keys = new ArrayList<>();
            for (int count = 1 + random.nextInt(8); count > 0; count--) {
                keys.add(List.of(OFFSET, MEMBER, "no JSON").get(random.nextInt(3)));
                if (keys.get(keys.size() - 1).equals(OFFSET)) {
                    expected.add(end + keys.size() - 1);
                }
            }
            log.add(batch(end, VALUE, keys));
            end += keys.size();
        }

        List<Long> read = new ArrayList<>();
        for (long position = 0; position < end; ) {
            long from = position;
            ByteBuffer stored = joined(log.stream()
                    .filter(batch -> RecordBatch.at(batch, 0).lastOffset() >= from)
                    .limit(1 + random.nextInt(3))
                    .toList());
            ByteBuffer translated = OffsetCommitBatches.translate(stored, from, 100 + random.nextInt(200));
            assertThat(translated.remaining()).isLessThanOrEqualTo(stored.remaining());
            for (RecordBatch batch : RecordBatches.in(translated)) {
                assertThat(batch.isCrcValid()).isTrue();
                assertThat(batch.partitionLeaderEpoch()).isEqualTo(LEADER_EPOCH);
                try (RecordCursor records = batch.records()) {
                    while (records.next()) {
                        assertThat(records.timestamp()).isEqualTo(1000 + records.offset());
                        read.add(records.offset());
                    }
                }
                position = batch.nextOffset();
            }
            assertThat(position).isGreaterThan(from);
        }

        assertThat(read).isEqualTo(expected);
    }

    @Test
    void aBatchWithoutOffsetsBeginsAtItsLastOffset() {
        ByteBuffer stored = batch(10, VALUE, List.of(MEMBER, MEMBER, MEMBER));

        RecordBatch empty = RecordBatch.at(OffsetCommitBatches.translate(stored, 10, MUCH), 0);

        assertThat(empty.recordCount()).isZero();
        assertThat(List.of(empty.baseOffset(), empty.lastOffset())).containsOnly(12L);
    }

    @Test
    void metadataThatIsTooLongForKafkasFormatIsLeftOutOfItsRecord() {
        String value = VALUE.replace("\"\"", '"' + "m".repeat(Short.MAX_VALUE + 1) + '"');

        ByteBuffer translated = OffsetCommitBatches.translate(batch(0, value, List.of(OFFSET)), 0, MUCH);

        try (RecordCursor records = RecordBatch.at(translated, 0).records()) {
            assertThat(records.next()).isTrue();
            assertThat(HexFormat.of().formatHex(records.value()))
                    .isEqualTo("0003" + "0000000000000002" + "ffffffff" + "0000" + "0000000000000003");
        }
    }

    @Test
    void aDamagedBatchEndsTheResultAndFailsTheNextFetch() {
        ByteBuffer intact = batch(0, VALUE, List.of(OFFSET));
        ByteBuffer damaged = batch(1, VALUE, List.of(OFFSET));
        damaged.put(damaged.limit() - 3, (byte) '4'); // the commit time

        assertThat(OffsetCommitBatches.translate(joined(List.of(intact, damaged, intact)), 0, MUCH))
                .isEqualTo(OffsetCommitBatches.translate(intact, 0, MUCH));
        assertThatThrownBy(() -> OffsetCommitBatches.translate(damaged, 1, MUCH))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT_MESSAGE));
    }
}
