package io.minikafka.consumer;

import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.filter.Search;
import io.minikafka.common.record.BatchRewriter;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.TimestampType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns what a search has found into batches with gaps, as compaction leaves them. So the consumer reads them like any others. */
final class FoundRecords {
    private static final Logger LOG = LoggerFactory.getLogger(FoundRecords.class);

    private FoundRecords() {}

    static FetchResult of(FetchTarget target, Fetch.Records element) {
        Search.Progress progress = element.searched.orElseThrow();
        if (progress.skipped > 0) {
            LOG.warn(
                    "the search has skipped {} records of {} before offset {}: they are too large or too deep to test",
                    progress.skipped,
                    target.partition,
                    progress.nextOffset);
        }
        ByteBuf batches = Unpooled.buffer();
        for (JsonRecord record : element.records.orElse(List.of())) {
            batches.writeBytes(batchOf(record));
        }
        ByteBuffer last = batchOf(new JsonRecord(progress.nextOffset - 1, 0, null, null, List.of()));
        batches.writeBytes(BatchRewriter.emptied(RecordBatch.at(last, 0)));
        return FetchResult.records(target, batches, List.of());
    }

    private static ByteBuffer batchOf(JsonRecord record) {
        byte[] bytes = new byte[RecordBatchBuilder.sizeUpperBound(record.key, record.value, record.headers)];
        RecordBatchBuilder builder = new RecordBatchBuilder(bytes, Compression.NONE);
        builder.append(record.timestamp, record.key, record.value, record.headers);
        return builder.build(record.offset, RecordBatch.NO_LEADER_EPOCH, TimestampType.CREATE_TIME);
    }
}
