package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.StringSerializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without {@code linger.ms} and {@code batch.size}. The producer's clock stands still, so no record leaves because of its age. */
final class DefaultBatchingTest extends ProducerTestBase {
    private static final String VALUE = "v".repeat(100);

    private final AtomicLong nanos = new AtomicLong();
    private final CompletableFuture<Void> answer = new CompletableFuture<>();
    private MiniKafkaProducer<String, String> producer;

    @AfterEach
    void close() {
        leavingFailuresToFutures(() -> producer.close(Duration.ZERO));
    }

    /** Sends a first record, so that the producer has its id. The answer to the next request then waits for {@link #answer}. */
    private void start(Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", broker.address());
        broker.script(request ->
                request.number == 1 ? new ScriptedBroker.Plan().answerAfter(answer) : new ScriptedBroker.Plan());
        producer = new MiniKafkaProducer<>(all, new StringSerializer(), new StringSerializer(), nanos::get);
        send(0);
        producer.flush();
    }

    private CompletableFuture<RecordMetadata> send(int partition) {
        return producer.send(new ProducerRecord<>("orders", partition, null, VALUE));
    }

    private void awaitRequests(int count) {
        await().until(() -> broker.seen().size() == count);
    }

    private List<Integer> requestBytes() {
        return broker.seen().stream().map(request -> request.attachmentBytes).toList();
    }

    private double usedBytes() {
        return metric(producer, "buffer-total-bytes") - metric(producer, "buffer-available-bytes");
    }

    @Test
    void aRecordLeavesAtOnceAndThoseThatComeMeanwhileShareTheNextRequest() {
        start(Map.of());
        send(0);
        awaitRequests(2);

        CompletableFuture<RecordMetadata> last = null;
        for (int i = 0; i < 50; i++) {
            last = send(0);
        }
        answer.complete(null);

        await().until(last::isDone);
        assertThat(broker.seen()).hasSize(3);
        assertThat(values("orders", 0)).hasSize(52);
    }

    @Test
    void aRecordDoesNotWaitLongForASlowResponse() {
        start(Map.of());
        send(0);
        awaitRequests(2);
        send(0);

        nanos.addAndGet(Linger.MAX_SHARING_NANOS);

        awaitRequests(3);
    }

    @Test
    void aRecordLeavesDuringARequestIfItsCallerBlocks() {
        start(Map.of());
        send(0);
        awaitRequests(2);

        Thread.ofVirtual().start(() -> send(0).join());

        awaitRequests(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void threadsThatWaitTogetherShareEachRequest(String codec) throws InterruptedException {
        int threads = 16;
        int rounds = 20;
        start(Map.of("compression.type", codec));
        List<Thread> all = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int records = i == 0 ? rounds + 1 : rounds; // the first thread has a request of its own
            Thread thread = Thread.ofPlatform().start(() -> {
                for (int sent = 0; sent < records; sent++) {
                    send(0).join();
                }
            });
            all.add(thread);
            awaitRequests(2);
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> thread.getState() == Thread.State.WAITING && usedBytes() > 0);
        }

        answer.complete(null);
        for (Thread thread : all) {
            thread.join();
        }

        assertThat(broker.seen()).hasSize(2 + rounds);
    }

    @Test
    void aThreadThatDoesNotComeBackHoldsUpTheOthersOnlyBriefly() throws InterruptedException {
        start(Map.of());
        Thread once = Thread.ofPlatform().start(() -> send(0).join());
        awaitRequests(2);
        await().until(() -> once.getState() == Thread.State.WAITING);
        CompletableFuture<RecordMetadata> other = send(0);
        answer.complete(null);
        once.join();

        nanos.addAndGet(ReturningCallers.MAX_WAIT_NANOS);

        await().until(other::isDone);
    }

    @Test
    void aProducerThatCompressesCollectsRecordsOnWhichNobodyBlocks() {
        start(Map.of("compression.type", "zstd"));
        answer.complete(null);

        for (int i = 0; i < 25; i++) {
            send(0);
        }
        nanos.addAndGet(Duration.ofMillis(5).toNanos());

        await().until(() -> values("orders", 0).size() == 26);
        assertThat(broker.seen()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 100_000, 1 << 20})
    void aBatchGrowsWithTheBacklogUpToTheTopicsLimitAndShrinksAgain(int limit) {
        broker.maxBatchBytes(limit);
        start(Map.of("max.in.flight.requests.per.connection", 1));
        send(0);
        awaitRequests(2);

        for (int i = 0; i < 3 * limit / VALUE.length(); i++) {
            send(0);
        }
        answer.complete(null);
        producer.flush();

        assertThat(requestBytes()).allMatch(bytes -> bytes <= limit);
        assertThat(requestBytes().get(2)).isGreaterThan(limit - 200);
        awaitEmptyBuffer(producer);
        broker.script(request -> new ScriptedBroker.Plan().neverAnswer());
        send(0);
        assertThat(usedBytes()).isLessThanOrEqualTo(1024);
    }

    @Test
    void aLoweredLimitOfTheTopicIsLearnedFromARefusal() {
        broker.maxBatchBytes(100_000);
        start(Map.of("compression.type", "gzip"));
        broker.maxBatchBytes(1000);
        broker.script(request -> request.number == 1
                ? new ScriptedBroker.Plan().failAll(ErrorCode.MESSAGE_TOO_LARGE)
                : new ScriptedBroker.Plan());
        send(0);
        send(0);
        producer.flush();

        await().untilAsserted(() -> {
            int before = broker.seen().size();
            for (int i = 0; i < 20; i++) {
                send(0);
            }
            producer.flush();
            assertThat(broker.seen()).hasSize(before + 3);
        });
    }

    @Test
    void aThousandQuietPartitionsTakeLittleMemory() {
        broker.createTopic("orders", 1000);
        start(Map.of("max.block.ms", 10_000));
        broker.script(request -> new ScriptedBroker.Plan().neverAnswer());

        for (int partition = 0; partition < 1000; partition++) {
            send(partition);
        }

        assertThat(usedBytes()).isLessThanOrEqualTo(1000 * 1024);
    }

    @Test
    void anExplicitLingerAlsoHoldsARecordOnWhichItsCallerBlocks() throws InterruptedException {
        start(Map.of("linger.ms", 1000));
        answer.complete(null);
        Thread caller = Thread.ofPlatform().start(() -> send(0).join());
        await().until(() -> caller.getState() == Thread.State.WAITING);

        send(0);
        producer.flush();

        caller.join();
        assertThat(broker.seen()).hasSize(2);
    }
}
