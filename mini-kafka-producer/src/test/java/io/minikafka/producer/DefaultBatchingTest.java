package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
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
        await().pollInterval(Duration.ofMillis(1)).until(() -> broker.seen().size() == count);
    }

    /** Waits until each thread waits for a future, and not only for a lock. */
    private static void awaitBlocked(List<Thread> threads) {
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> threads.stream()
                        .allMatch(thread -> LockSupport.getBlocker(thread) instanceof ForkJoinPool.ManagedBlocker));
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
    void threadsThatWaitTogetherShareEachRequest(String codec) {
        int threads = 16;
        int rounds = 20;
        start(Map.of("compression.type", codec));
        List<CompletableFuture<Void>> answers =
                Stream.generate(CompletableFuture<Void>::new).limit(2 + rounds).toList();
        broker.script(request -> new ScriptedBroker.Plan().answerAfter(answers.get(request.number)));
        List<Thread> all = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int records = i == 0 ? rounds + 1 : rounds; // the first thread has a request of its own
            all.add(Thread.ofPlatform().daemon().start(() -> {
                for (int sent = 0; sent < records; sent++) {
                    send(0).join();
                }
            }));
            awaitRequests(2);
            awaitBlocked(all);
        }

        for (int request = 1; request < answers.size(); request++) {
            awaitRequests(request + 1);
            awaitBlocked(all);
            answers.get(request).complete(null);
        }

        await().until(() -> all.stream().noneMatch(Thread::isAlive));
        assertThat(broker.seen()).hasSize(2 + rounds);
    }

    @Test
    void aThreadThatDoesNotComeBackHoldsUpTheOthersOnlyBriefly() throws InterruptedException {
        start(Map.of());
        Thread once = Thread.ofPlatform().start(() -> send(0).join());
        awaitRequests(2);
        awaitBlocked(List.of(once));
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
        assertThat(requestBytes().get(2)).isGreaterThan(limit * 9 / 10);
        awaitEmptyBuffer(producer);
        broker.script(request -> new ScriptedBroker.Plan().neverAnswer());
        send(0);
        assertThat(usedBytes()).isLessThanOrEqualTo(1024);
    }

    @Test
    void batchesStayLargeWhileThreadsWaitForAFullBuffer() {
        broker.maxBatchBytes(1 << 20);
        int bufferBytes = 800_000;
        start(Map.of("buffer.memory", bufferBytes, "max.in.flight.requests.per.connection", 1));
        List<Thread> all = Stream.generate(() -> Thread.ofPlatform().daemon().start(() -> {
                    for (int i = 0; i < bufferBytes / VALUE.length(); i++) { // so even the first thread has to wait
                        send(0);
                    }
                }))
                .limit(8)
                .toList();
        await().until(() -> all.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));

        answer.complete(null);
        await().atMost(Duration.ofSeconds(50)).until(() -> all.stream().noneMatch(Thread::isAlive));
        producer.flush();

        assertThat(requestBytes().stream().filter(bytes -> bytes < 2000).count())
                .isLessThan(100);
    }

    @Test
    void aFullBatchGetsTheNextEmptyRequestAlthoughOtherPartitionsHaveRecords() {
        broker.createTopic("orders", 200);
        broker.maxBatchBytes(1 << 20);
        start(Map.of("max.request.size", 50_000, "max.in.flight.requests.per.connection", 1));
        send(0);
        awaitRequests(2);
        CompletableFuture<Void> next = new CompletableFuture<>();
        broker.script(request -> new ScriptedBroker.Plan().answerAfter(next));
        for (int partition = 0; partition < 100; partition++) {
            send(partition);
        }
        for (int i = 0; i < 1000; i++) {
            send(199);
        }
        answer.complete(null);
        awaitRequests(3);
        for (int partition = 0; partition < 100; partition++) {
            send(partition);
        }

        next.complete(null);
        producer.flush();

        assertThat(requestBytes().get(3)).isGreaterThan(49_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void aBatchOfRandomDataFitsAfterItsCompression(String codec) {
        broker.maxBatchBytes(20_000);
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.address(), "compression.type", codec, "linger.ms", 60_000);
        Random random = new Random(Seeds.one());
        producer = new MiniKafkaProducer<>(settings, new StringSerializer(), (_, _) -> {
            byte[] value = new byte[9950 + random.nextInt(12)];
            random.nextBytes(value);
            return value;
        });

        for (int i = 0; i < 200; i++) {
            send(0);
        }
        producer.flush();

        assertThat(requestBytes()).allMatch(bytes -> bytes <= 20_000);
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
        awaitBlocked(List.of(caller));

        send(0);
        producer.flush();

        caller.join();
        assertThat(broker.seen()).hasSize(2);
    }
}
