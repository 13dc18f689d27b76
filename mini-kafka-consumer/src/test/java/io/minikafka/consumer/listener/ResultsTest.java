package io.minikafka.consumer.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.client.SerializedRecord;
import io.minikafka.common.record.Headers;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Handlers with large outputs fail at random, while the test takes the results of two partitions. */
@Timeout(60)
final class ResultsTest {
    private static final int RECORDS = 300;
    private static final int HANDLERS = 4;
    private static final int OUTPUT_BYTES = 10_000;
    private static final int BUFFER_BYTES = 20 * OUTPUT_BYTES;

    @ParameterizedTest
    @EnumSource
    void allResultsComeInOrderAndThoseThatWaitStayWithinTheirBound(Schedule.Admission admission) throws Exception {
        Random random = new Random(Seeds.one());
        Buffer<String, String> buffer = new Buffer<>(HANDLERS, 1, 2 * RECORDS, BUFFER_BYTES, admission);
        List<Results> results = List.of(new Results(), new Results());
        List<List<Task<?, ?>>> taken = List.of(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < 2 * RECORDS; i++) {
            var record = new ConsumerRecord<>("orders", i % 2, i / 2, "key", "value");
            Task<String, String> task = new Task<>(record, List.of(i % 2, random.nextInt(30)), null, null);
            task.results = results.get(i % 2);
            buffer.add(List.of(task));
        }
        AtomicLong outputs = new AtomicLong();
        CountDownLatch ended = new CountDownLatch(HANDLERS);
        for (int i = 0; i < HANDLERS; i++) {
            Thread.ofPlatform().daemon().start(() -> {
                handle(buffer, random, outputs);
                ended.countDown();
            });
        }

        while (taken.get(0).size() + taken.get(1).size() < 2 * RECORDS && !Thread.interrupted()) {
            // Each partition has room for five results, and the first of its records may add one.
            assertThat(outputs.get() - taken.get(0).size() - taken.get(1).size())
                    .isLessThanOrEqualTo(2 * (5 + 1 + HANDLERS));
            int partition = random.nextInt(2);
            long offset = buffer.takeResults(results.get(partition), taken.get(partition), RECORDS, 2);
            assertThat(offset).isEqualTo(taken.get(partition).size());
            Thread.onSpinWait();
        }
        buffer.close();
        ended.await();

        assertThat(taken)
                .allSatisfy(tasks -> assertThat(tasks.stream().map(task -> task.record.offset()))
                        .containsExactlyElementsOf(
                                LongStream.range(0, RECORDS).boxed().toList()));
        assertThat(outputs).hasValue(2 * RECORDS);
    }

    private static void handle(Buffer<String, String> buffer, Random random, AtomicLong outputs) {
        for (var turn = buffer.take(); turn.isPresent(); turn = buffer.take()) {
            List<Task<String, String>> begun = buffer.begin(turn.get());
            boolean fails = random.nextInt(4) == 0;
            for (Task<String, String> task : begun) {
                if (fails) {
                    task.failures++;
                    task.backoffNanos = random.nextInt(2_000_000);
                } else {
                    task.outputs = List.of(
                            new SerializedRecord("bills", null, null, null, new byte[OUTPUT_BYTES], new Headers()));
                    outputs.incrementAndGet();
                }
            }
            buffer.end(turn.get(), begun, fails ? Task.Outcome.RETRY : Task.Outcome.HANDLED);
        }
    }
}
