package io.minikafka.common.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.record.SampleBatch.SampleRecord;
import io.minikafka.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter.BatchRetention;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter.BatchRetentionResult;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Compares rewritten batches with the result of Kafka's own log compaction. */
final class BatchRewriterTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long DELETE_RETENTION_MS = 86_400_000;
    private static final long BASE_OFFSET = 5_000_000_000L;

    private final BatchRewriter rewriter = new BatchRewriter();

    @AfterEach
    void closeCompressors() {
        rewriter.close();
    }

    @Test
    void anUncompressedBatchEqualsKafkasByteForByte() {
        Seeds.range(1000).forAll(inputs -> {
            SampleBatch any = inputs.draw(SampleBatch::withKafkasTimes);
            boolean logAppendTime = inputs.draw(Random::nextBoolean);
            SampleBatch sample = new SampleBatch(Compression.NONE, any.records(), any.producer(), any.arrayBytes());
            RecordBatch batch = stored(sample, logAppendTime);
            BitSet kept = inputs.draw(random -> someOf(sample, random));
            OptionalLong horizon = horizonFor(sample, kept);

            ByteBuffer anew = rewriter.keeping(batch, kept, horizon);

            if (kept.cardinality() < batch.recordCount() || horizon.isPresent()) { // otherwise Kafka keeps the batch
                assertThat(anew).isEqualTo(keptByKafka(batch, kept, BatchRetention.DELETE_EMPTY));
            }
        });
    }

    @Test
    void retainedRecordsAreUnchanged() {
        Seeds.range(500).forAll(inputs -> {
            SampleBatch sample = inputs.draw(SampleBatch::withKafkasTimes);
            RecordBatch batch = stored(sample, false);
            BitSet kept = inputs.draw(random -> someOf(sample, random));
            OptionalLong horizon = horizonFor(sample, kept);

            RecordBatch anew = RecordBatch.at(rewriter.keeping(batch, kept, horizon), 0);

            assertThat(anew.isCrcValid()).isTrue();
            assertThat(anew.compression()).isEqualTo(batch.compression());
            assertThat(anew.deleteHorizonMs()).isEqualTo(horizon);
            assertSamePlace(anew, batch);
            assertThat(SampleBatch.read(anew))
                    .isEqualTo(kept.stream()
                            .mapToObj(index -> sample.records().get(index))
                            .toList());
            assertThat(offsets(anew))
                    .isEqualTo(
                            kept.stream().mapToObj(index -> BASE_OFFSET + index).toList());
            assertThat(anew.maxTimestamp())
                    .isEqualTo(SampleBatch.read(anew).stream()
                            .mapToLong(SampleRecord::timestamp)
                            .max()
                            .orElseThrow());
        });
    }

    @Test
    void aBatchCanBeRewrittenAgainAndAgain() {
        Seeds.range(300).forAll(inputs -> {
            SampleBatch sample = inputs.draw(SampleBatch::withKafkasTimes);
            RecordBatch batch = stored(sample, false);
            BitSet some = inputs.draw(random -> someOf(sample, random));
            BitSet all = new BitSet();
            all.set(0, some.cardinality());

            RecordBatch once = RecordBatch.at(rewriter.keeping(batch, some, OptionalLong.of(NOW)), 0);
            RecordBatch twice = RecordBatch.at(rewriter.keeping(once, all, once.deleteHorizonMs()), 0);

            assertThat(twice.slice()).isEqualTo(once.slice());
        });
    }

    @Test
    void anEmptyBatchEqualsKafkas() {
        Seeds.range(300).forAll(inputs -> {
            SampleBatch sample = inputs.draw(SampleBatch::withKafkasTimes);
            RecordBatch batch = stored(sample, false);

            ByteBuffer emptied = BatchRewriter.emptied(batch);

            assertThat(emptied).isEqualTo(keptByKafka(batch, new BitSet(), BatchRetention.RETAIN_EMPTY));
            RecordBatch anew = RecordBatch.at(emptied, 0);
            assertThat(anew.isCrcValid()).isTrue();
            assertThat(anew.maxTimestamp()).isEqualTo(batch.maxTimestamp());
            assertSamePlace(anew, batch);
            assertThat(SampleBatch.read(anew)).isEmpty();
        });
    }

    @Test
    void retainingNoRecordsOrUnknownOnesIsRefused() {
        RecordBatch batch = stored(SampleBatch.small(Compression.NONE, 3), false);
        BitSet beyond = new BitSet();
        beyond.set(3);

        assertThatThrownBy(() -> rewriter.keeping(batch, new BitSet(), OptionalLong.empty()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> rewriter.keeping(batch, beyond, OptionalLong.empty()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("{3}");
    }

    private static RecordBatch stored(SampleBatch sample, boolean logAppendTime) {
        RecordBatch batch = RecordBatch.at(sample.build(), 0);
        batch.assign(BASE_OFFSET, 7);
        if (logAppendTime) {
            batch.setLogAppendTime(NOW);
        }
        return batch;
    }

    private static void assertSamePlace(RecordBatch anew, RecordBatch batch) {
        assertThat(anew.baseOffset()).isEqualTo(batch.baseOffset());
        assertThat(anew.lastOffset()).isEqualTo(batch.lastOffset());
        assertThat(anew.partitionLeaderEpoch()).isEqualTo(batch.partitionLeaderEpoch());
        assertThat(anew.timestampType()).isEqualTo(batch.timestampType());
        assertThat(anew.producerId()).isEqualTo(batch.producerId());
        assertThat(anew.producerEpoch()).isEqualTo(batch.producerEpoch());
        assertThat(anew.baseSequence()).isEqualTo(batch.baseSequence());
        assertThat(anew.lastSequence()).isEqualTo(batch.lastSequence());
    }

    private static List<Long> offsets(RecordBatch batch) {
        List<Long> offsets = new ArrayList<>();
        try (RecordCursor records = batch.records()) {
            while (records.next()) {
                offsets.add(records.offset());
            }
        }
        return offsets;
    }

    private static BitSet someOf(SampleBatch sample, Random random) {
        BitSet kept = new BitSet();
        kept.set(random.nextInt(sample.records().size()));
        for (int i = 0; i < sample.records().size(); i++) {
            if (random.nextBoolean()) {
                kept.set(i);
            }
        }
        return kept;
    }

    /** Kafka sets the delete horizon when compaction retains a tombstone for the first time. */
    private static OptionalLong horizonFor(SampleBatch sample, BitSet kept) {
        boolean anyTombstone =
                kept.stream().anyMatch(index -> sample.records().get(index).value() == null);
        return anyTombstone ? OptionalLong.of(NOW + DELETE_RETENTION_MS) : OptionalLong.empty();
    }

    private static ByteBuffer keptByKafka(RecordBatch batch, BitSet kept, BatchRetention retention) {
        RecordFilter filter = new RecordFilter(NOW, DELETE_RETENTION_MS) {
            @Override
            protected BatchRetentionResult checkBatchRetention(
                    org.apache.kafka.common.record.internal.RecordBatch ignored) {
                return new BatchRetentionResult(retention, false);
            }

            @Override
            protected boolean shouldRetainRecord(
                    org.apache.kafka.common.record.internal.RecordBatch ignored, Record record) {
                return kept.get((int) (record.offset() - BASE_OFFSET));
            }
        };
        return MemoryRecords.readableRecords(batch.slice())
                .filterTo(filter, ByteBuffer.allocate(1 << 16), BufferSupplier.NO_CACHING, Integer.MAX_VALUE)
                .outputBuffer()
                .flip();
    }
}
