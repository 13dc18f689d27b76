package io.minikafka.broker.feature.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class IndexedBatchTest {
    /** Compaction has left the offsets 10, 12, 14 and 16. */
    private static ByteBuffer batch(Compression compression) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[1024], compression);
        for (int i = 0; i < 4; i++) {
            builder.skipOffsets(i == 0 ? 0 : 1);
            builder.append(1000 + i, null, new byte[100 + i], List.of());
        }
        return builder.build(10, 3, TimestampType.CREATE_TIME);
    }

    @Test
    void anExcerptIsAValidBatchWithTheSameOffsetsAndTimes() {
        IndexedBatch whole = IndexedBatch.of(batch(Compression.NONE)).orElseThrow();

        RecordBatch excerpt = RecordBatch.at(whole.excerpt(11, 14, 1000).orElseThrow(), 0);

        List<String> records = new ArrayList<>();
        try (RecordCursor cursor = excerpt.records()) {
            while (cursor.next()) {
                records.add(cursor.offset() + " " + cursor.timestamp() + " " + cursor.value().length);
            }
        }
        assertThat(records).containsExactly("12 1001 101", "14 1002 102");
        assertThat(excerpt.isCrcValid()).isTrue();
        assertThat(whole.excerpt(16, 16, 1000)).isPresent();
        assertThat(whole.excerpt(13, 13, 1000)).as("only a gap").isEmpty();
        assertThat(whole.excerpt(11, 14, 200)).as("too large").isEmpty();
    }

    @Test
    void damagedAndCompressedBatchesAreNotCut() {
        ByteBuffer damaged = batch(Compression.NONE);
        damaged.put(damaged.limit() - 2, (byte) 1);

        assertThat(IndexedBatch.of(damaged)).isEmpty();
        assertThat(IndexedBatch.of(batch(Compression.GZIP))).isEmpty();
    }
}
