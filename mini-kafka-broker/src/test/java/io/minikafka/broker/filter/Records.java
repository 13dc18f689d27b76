package io.minikafka.broker.filter;

import io.minikafka.common.filter.Search;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.record.TimestampType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tests a record without a schema, at offset 42 of partition 3. */
final class Records {
    private static final long TIME = Instant.parse("2026-01-31T12:00:00Z").toEpochMilli();
    private static final List<Header> HEADERS = List.of(
            new Header("trace-id", bytes("first")),
            new Header("trace-id", bytes("Last")),
            new Header("tries", bytes("3")),
            new Header("empty", null));

    private Records() {}

    static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    static RecordFilter.Verdict test(Search search, byte[] key, byte[] value) {
        RecordFilter filter = new RecordFilter(search);
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[0], Compression.NONE);
        builder.append(TIME, key, value, HEADERS);
        try (RecordCursor record = RecordBatch.at(builder.build(42, 0, TimestampType.CREATE_TIME), 0)
                .records()) {
            record.next();
            return filter.test(3, record, new RecordDecoder(id -> CompletableFuture.completedFuture(Optional.empty())));
        }
    }
}
