package io.minikafka.broker.feature.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.mirror.BatchComparison.Difference;
import io.minikafka.broker.feature.mirror.BatchComparison.Outcome;
import io.minikafka.common.mirror.LeftOut;
import io.minikafka.common.record.BatchRewriter;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.TimestampType;
import io.minikafka.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BatchComparisonTest {
    private static ByteBuffer batch(long offset, int leaderEpoch, String... values) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[1024], Compression.NONE);
        for (String value : values) {
            builder.append(1_000, new byte[] {1}, value.getBytes(UTF_8), List.of());
        }
        return builder.build(offset, leaderEpoch, TimestampType.CREATE_TIME);
    }

    private static ByteBuffer log(ByteBuffer... batches) {
        ByteBuffer all = ByteBuffer.allocate(
                Stream.of(batches).mapToInt(ByteBuffer::remaining).sum());
        Stream.of(batches).forEach(batch -> all.put(batch.duplicate()));
        return all.flip();
    }

    private static Outcome compare(ByteBuffer ours, ByteBuffer theirs, boolean isCompacted) {
        return new BatchComparison(0, 100, isCompacted).compare(ours, 100, theirs);
    }

    @Test
    void leaderEpochsMayDifferAndOnlyWhatBothSidesHaveSentIsCompared() {
        Outcome outcome = compare(log(batch(0, 0, "a", "b"), batch(2, 0, "c")), batch(0, 7, "a", "b"), false);

        assertThat(outcome.difference()).isEmpty();
        assertThat(outcome.equalRecords()).isEqualTo(2);
        assertThat(outcome.nextOffset()).isEqualTo(2);
    }

    @Test
    void aRangeMayBeginAndEndInsideABatch() {
        ByteBuffer batch = batch(0, 0, "a", "b", "c", "d");

        Outcome outcome = new BatchComparison(1, 3, false).compare(batch, 4, batch);

        assertThat(outcome.difference()).isEmpty();
        assertThat(outcome.equalRecords()).isEqualTo(2);
    }

    @Test
    void anotherRecordIsNamedByItsOffsetAlsoInACompactedTopic() {
        for (boolean isCompacted : List.of(false, true)) {
            assertThat(compare(batch(5, 0, "a", "b"), batch(5, 0, "a", "x"), isCompacted)
                            .difference())
                    .contains(new Difference(6, "the record has another value here than at the source"));
        }
    }

    @Test
    void aMissingBatchIsADifferenceUnlessTheTopicIsCompacted() {
        ByteBuffer whole = log(batch(0, 0, "a"), batch(1, 0, "b"), batch(2, 0, "c"));
        ByteBuffer gap = log(batch(0, 0, "a"), batch(2, 0, "c"));

        assertThat(compare(gap, whole, false).difference())
                .contains(new Difference(1, "the source has a record that is missing here"));
        assertThat(compare(whole, gap, false).difference())
                .contains(new Difference(1, "the copy has a record that the source lacks"));
        assertThat(compare(gap, whole, true).leftOut()).isEqualTo(Map.of(LeftOut.COMPACTED_HERE, 1L));
    }

    @Test
    void everyFlippedBitOutsideTheLeaderEpochShows() {
        ByteBuffer first = batch(0, 0, "a", "b");
        ByteBuffer theirs = log(first, batch(2, 0, "c"));
        for (int bit = 0; bit < 8 * theirs.limit(); bit++) {
            int at = bit / 8;
            int inBatch = at < first.remaining() ? at : at - first.remaining();
            boolean isEpoch = inBatch >= RecordBatch.LEADER_EPOCH_AT && inBatch < RecordBatch.MAGIC_AT;
            ByteBuffer ours = log(theirs);
            ours.put(at, (byte) (ours.get(at) ^ (1 << (bit % 8))));

            for (boolean isCompacted : List.of(false, true)) {
                Outcome outcome = new BatchComparison(0, 3, isCompacted).compare(ours, 3, theirs);
                assertThat(outcome.difference().isEmpty()).as("bit %d", bit).isEqualTo(isEpoch);
            }
        }
    }

    @Test
    void compactionAtDifferentTimesIsCountedExactlyAndIsNoDifference() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            BitSet here = BitSet.valueOf(new long[] {random.nextInt(1 << 24) & random.nextInt()});
            BitSet there = BitSet.valueOf(new long[] {random.nextInt(1 << 24)});
            List<ByteBuffer> ours = compacted(here, random);
            List<ByteBuffer> theirs = compacted(there, random);
            long equal = 0;
            Map<LeftOut, Long> leftOut = new EnumMap<>(LeftOut.class);

            for (long from = 0; from < 24; ) {
                Outcome step = new BatchComparison(from, 24, true)
                        .compare(read(ours, from, random), 24, read(theirs, from, random));
                assertThat(step.difference()).as("seed %d", seed).isEmpty();
                assertThat(step.nextOffset()).as("seed %d", seed).isGreaterThan(from);
                equal += step.equalRecords();
                step.leftOut().forEach((reason, count) -> leftOut.merge(reason, count, Long::sum));
                from = step.nextOffset();
            }

            long both = here.stream().filter(there::get).count();
            assertThat(List.of(
                            equal,
                            leftOut.getOrDefault(LeftOut.COMPACTED_HERE, 0L),
                            leftOut.getOrDefault(LeftOut.COMPACTED_AT_SOURCE, 0L)))
                    .as("seed %d", seed)
                    .containsExactly(both, there.cardinality() - both, here.cardinality() - both);
        }
    }

    /** Eight batches of three records, of which only those at these offsets are left. */
    private static List<ByteBuffer> compacted(BitSet offsets, Random random) {
        List<ByteBuffer> batches = new ArrayList<>();
        try (BatchRewriter rewriter = new BatchRewriter()) {
            for (int base = 0; base < 24; base += 3) {
                RecordBatch whole = RecordBatch.at(batch(base, 0, "a", "b", "c"), 0);
                BitSet kept = offsets.get(base, base + 3);
                if (!kept.isEmpty()) {
                    OptionalLong horizon =
                            random.nextBoolean() ? OptionalLong.of(random.nextInt(9_999)) : OptionalLong.empty();
                    batches.add(rewriter.keeping(whole, kept, horizon));
                } else if (random.nextBoolean()) {
                    batches.add(BatchRewriter.emptied(whole));
                }
            }
        }
        return batches;
    }

    private static ByteBuffer read(List<ByteBuffer> batches, long from, Random random) {
        return log(batches.stream()
                .filter(batch -> RecordBatch.at(batch, 0).lastOffset() >= from)
                .limit(1 + random.nextInt(3))
                .toArray(ByteBuffer[]::new));
    }
}
