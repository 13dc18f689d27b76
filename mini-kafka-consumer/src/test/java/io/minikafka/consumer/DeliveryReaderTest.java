package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.Receive;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.TimestampType;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.testing.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class DeliveryReaderTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @Test
    void theDeliveriesAreExactlyTheAcquiredOffsets() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            ByteBuffer bytes = ByteBuffer.allocate(4096);
            Map<Long, String> log = new TreeMap<>();
            long end = 0;
            for (int batches = 1 + random.nextInt(4); batches > 0; batches--) {
                long base = end + random.nextInt(3);
                int count = 1 + random.nextInt(5);
                boolean damaged = random.nextInt(4) == 0;
                LongStream.range(end, base).forEach(offset -> log.put(offset, damaged ? "unreadable" : "gap"));
                end = base + count;
                LongStream.range(base, end)
                        .forEach(offset -> log.put(offset, damaged ? "unreadable" : "job " + offset));
                bytes.put(batch(base, count, damaged));
            }
            LongStream.range(end, end + 2).forEach(offset -> log.put(offset, "unreadable")); // a gap would lose them
            List<Receive.Range> ranges = new ArrayList<>();
            Map<Long, String> expected = new TreeMap<>();
            for (long first = random.nextInt(3); first < end + 2; first += random.nextInt(3)) {
                Receive.Range range =
                        new Receive.Range(first, Math.min(end + 1, first + random.nextInt(6)), 1 + random.nextInt(3));
                ranges.add(range);
                for (; first <= range.last; first++) {
                    expected.put(
                            first,
                            log.get(first) + (log.get(first).startsWith("job") ? " x" + range.deliveryCount : ""));
                }
            }

            assertThat(read(bytes.flip(), ranges)).as("seed " + seed).containsExactlyEntriesOf(expected);
        }
    }

    private static Map<Long, String> read(ByteBuffer bytes, List<Receive.Range> ranges) {
        RecordParser<String, String> parser = new RecordParser<>(new StringDeserializer(), new StringDeserializer());
        Map<Long, String> read = new LinkedHashMap<>();
        for (Delivery<String, String> one : new DeliveryReader<>(JOBS, ranges, parser, true).read(bytes)) {
            String what = one.record != null
                    ? one.record.value() + " x" + one.record.deliveryCount().orElseThrow()
                    : one.decision == Acknowledge.Type.GAP ? "gap" : "unreadable";
            LongStream.rangeClosed(one.first, one.last).forEach(offset -> read.merge(offset, what, String::concat));
        }
        return read;
    }

    /** Has the values "job OFFSET". */
    static ByteBuffer batch(long baseOffset, int count, boolean damaged) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[256], Compression.NONE);
        for (int i = 0; i < count; i++) {
            builder.append(1000, null, ("job " + (baseOffset + i)).getBytes(StandardCharsets.UTF_8), List.of());
        }
        ByteBuffer batch = builder.build(baseOffset, 0, TimestampType.CREATE_TIME);
        return damaged ? batch.put(batch.limit() - 2, (byte) '!') : batch;
    }
}
