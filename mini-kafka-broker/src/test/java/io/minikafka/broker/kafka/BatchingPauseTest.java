package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.kafka.api.ProduceApi;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.WaitingRequests;
import io.minikafka.broker.stats.RequestStats;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first request is too large for the event loop, and the thread for offloaded writes stands still until the others have arrived. */
final class BatchingPauseTest {
    private final EmbeddedChannel producer = TestShares.channel();
    private final Queue<Runnable> offloaded = new ArrayDeque<>();
    private final RequestStats stats = new RequestStats(() -> 0);
    private ServedTopics topics;

    @BeforeEach
    void createTopic(@TempDir Path folder) {
        topics = new ServedTopics(folder);
        topics.create("t", 1);
    }

    @AfterEach
    void close() {
        producer.finishAndReleaseAll();
        topics.close();
    }

    @ParameterizedTest
    @CsvSource({
        "50, 3500, 600 600 425, 50 0 0",
        "50, 3500, 600 600 424, 0 0 0",
        "0, 3500, 600 1025, 0 0",
        "50, 3500, 1100, 0",
        "50, 3500, 600 1000 127, 0 0 0",
        "50, 4096, 600 1025, 0 0"
    })
    void onlyManySmallBatchesInOtherRequestsCauseAThrottleTime(
            int pauseMs, int valueBytes, String batches, String expected) {
        serve(pauseMs);

        for (String count : batches.split(" ", -1)) {
            send(Integer.parseInt(count), valueBytes);
        }

        assertThrottleTimes(expected);
    }

    @Test
    void aRequestWithoutSmallBatchesGetsNoThrottleTime() {
        serve(50);

        send(127, 32_000);
        send(1025, 100);

        assertThrottleTimes("0 0");
    }

    private void serve(int pauseMs) {
        BatchWriter writer = new BatchWriter(
                TestProduce.MAX_BYTES, BrokerClock.system(), List.of(offloaded::add), offloaded::add, Long.MAX_VALUE);
        Dispatcher dispatcher = new Dispatcher(
                stats, new Offload(List.of(Runnable::run), Runnable::run), new WaitingRequests(Long.MAX_VALUE));
        TestProduce.serve(producer, dispatcher, new ProduceApi(topics.registry, writer, null, pauseMs));
    }

    private void send(int batches, int valueBytes) {
        producer.writeInbound(TestProduce.request(Batches.batch(1000, "v".repeat(valueBytes)), batches));
    }

    private void assertThrottleTimes(String expected) {
        assertThat(producer.outboundMessages()).isEmpty();
        while (!offloaded.isEmpty()) {
            offloaded.remove().run();
            producer.runPendingTasks();
        }

        assertThat(producer.outboundMessages())
                .map(ByteBuf.class::cast)
                .map(response -> Integer.toString(response.getInt(response.writerIndex() - Integer.BYTES)))
                .containsExactly(expected.split(" ", -1));
        assertThat(stats.batchingPauses())
                .isEqualTo(Stream.of(expected.split(" ", -1))
                        .filter(ms -> !ms.equals("0"))
                        .count());
    }
}
