package io.minikafka.common.record;

import io.minikafka.testing.RandomValues;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.ToLongFunction;

/** The content of a generated batch, and the generators for it. */
record SampleBatch(Compression compression, List<SampleRecord> records, Producer producer, int arrayBytes) {

    /**
     * Two records with equal content are equal. The generated {@code equals} of a record class would compare arrays by
     * identity.
     */
    @SuppressWarnings("ArrayRecordComponent") // null is allowed, and equals below compares the content
    record SampleRecord(long timestamp, byte[] key, byte[] value, List<Header> headers) {
        @Override
        public boolean equals(Object other) {
            return other instanceof SampleRecord that
                    && timestamp == that.timestamp
                    && Arrays.equals(key, that.key)
                    && Arrays.equals(value, that.value)
                    && headers.equals(that.headers);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(timestamp);
        }

        @Override
        public String toString() {
            return timestamp + " " + Arrays.toString(key) + "=" + Arrays.toString(value) + " " + headers;
        }
    }

    record Producer(long id, short epoch, int baseSequence) {
        static final Producer NONE =
                new Producer(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
    }

    /** Returns a batch with the same {@code count} small records each time. */
    static SampleBatch small(Compression compression, int count) {
        List<SampleRecord> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<Header> headers = i % 2 == 0 ? List.of() : List.of(new Header("trace", new byte[] {1, 2, 3}));
            records.add(new SampleRecord(1_700_000_000_000L + i, new byte[] {(byte) i}, new byte[10], headers));
        }
        return new SampleBatch(compression, records, Producer.NONE, 1024);
    }

    RecordBatchBuilder builder() {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[arrayBytes], compression);
        for (SampleRecord each : records) {
            builder.append(each.timestamp, each.key, each.value, each.headers);
        }
        return builder;
    }

    ByteBuffer build() {
        return builder().build(producer.id, producer.epoch, producer.baseSequence);
    }

    /** Validates a batch as the broker does for a topic without rules. */
    static void validate(RecordBatch batch, int maxInflatedBytes) {
        BatchValidator.validate(batch, InflateBudget.ofEachBatch(maxInflatedBytes), RecordRules.NONE);
    }

    /** Returns a copy of the bytes from 0 to the buffer's limit. */
    static byte[] bytesOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.limit()];
        buffer.duplicate().position(0).get(bytes);
        return bytes;
    }

    static List<SampleRecord> read(RecordBatch batch) {
        return read(batch, RecordBatch.DEFAULT_MAX_INFLATED_BYTES);
    }

    static List<SampleRecord> read(RecordBatch batch, int maxInflatedBytes) {
        List<SampleRecord> records = new ArrayList<>();
        try (RecordCursor cursor = batch.records(maxInflatedBytes)) {
            while (cursor.next()) {
                records.add(new SampleRecord(cursor.timestamp(), cursor.key(), cursor.value(), cursor.headers()));
            }
        }
        return records;
    }

    /** Generates the timestamps that Kafka's own writer accepts: 0 or higher, or -1 for none. */
    static SampleBatch withKafkasTimes(Random random) {
        return generate(random, next -> switch (next.nextInt(10)) {
            case 0 -> RandomValues.longBetween(next, 0, Long.MAX_VALUE);
            case 1 -> RandomValues.oneOf(next, List.of(-1L, 0L, 1L, Long.MAX_VALUE));
            default -> recentTime(next);
        });
    }

    static SampleBatch withAnyTimes(Random random) {
        return generate(random, next -> switch (next.nextInt(3)) {
            case 0 -> RandomValues.anyLong(next);
            case 1 -> RandomValues.oneOf(next, List.of(-1L, 0L, Long.MIN_VALUE, Long.MAX_VALUE));
            default -> recentTime(next);
        });
    }

    private static SampleBatch generate(Random random, ToLongFunction<Random> timestamps) {
        return new SampleBatch(
                RandomValues.oneOf(random, List.of(Compression.values())),
                RandomValues.list(random, 1, 80, next -> anyRecord(next, timestamps.applyAsLong(next))),
                random.nextBoolean() ? anyProducer(random) : Producer.NONE,
                RandomValues.oneOf(random, List.of(0, RecordBatch.HEADER_BYTES, 512, 64 * 1024)));
    }

    private static long recentTime(Random random) {
        return RandomValues.longBetween(random, 1_700_000_000_000L, 1_700_000_100_000L);
    }

    private static Producer anyProducer(Random random) {
        return new Producer(
                RandomValues.longBetween(random, 0, Long.MAX_VALUE),
                (short) RandomValues.intBetween(random, 0, Short.MAX_VALUE),
                RandomValues.intBetween(random, 0, Integer.MAX_VALUE));
    }

    private static SampleRecord anyRecord(Random random, long timestamp) {
        List<Header> headers = random.nextBoolean()
                ? List.of()
                : RandomValues.list(random, 0, 4, next -> new Header(RandomValues.string(next, 12), field(next, 40)));
        return new SampleRecord(timestamp, field(random, 60), field(random, 300), headers);
    }

    /** Generates null, empty or random bytes. */
    private static byte[] field(Random random, int maxBytes) {
        return random.nextInt(5) == 0 ? null : RandomValues.bytes(random, maxBytes);
    }
}
