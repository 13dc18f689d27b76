package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.InternalTopic;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.log.OpenTransaction;
import io.minikafka.broker.log.TransactionMarker;
import io.minikafka.broker.security.Access;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What depends on time: waiting, timeouts, repeated markers and expiry. {@link TransactionSimulation} tests the rest. */
final class TransactionCoordinatorTest {
    private static final int TIMEOUT_MS = 60_000;
    private static final int MAX_IDS = 3;
    private static final int MAX_OPEN_PARTITIONS = 1_000;
    private static final TransactionPartition OUT = new TransactionPartition("out", "id", 0);

    private final SimClock clock = new SimClock();
    private final List<StateRecord> records = new ArrayList<>();
    private final List<TransactionMarker> markers = new ArrayList<>();
    private CompletableFuture<Void> markerWritten = CompletableFuture.completedFuture(null);
    private long producerIds = 6;
    private Duration expiration = Duration.ofDays(7);
    private TransactionCoordinator coordinator;

    @BeforeEach
    void start() {
        start(MAX_IDS);
    }

    private void start(int maxIds) {
        clock.forgetTimers();
        TransactionContext context = new TransactionContext(
                new TransactionConfig(TIMEOUT_MS, expiration, maxIds, MAX_OPEN_PARTITIONS, TransactionConfig.MAX_EPOCH),
                new CoordinatorClock(clock, clock, ImmediateEventExecutor.INSTANCE),
                ImmediateEventExecutor.INSTANCE,
                (partition, marker) -> {
                    markers.add(marker);
                    return markerWritten;
                },
                () -> CompletableFuture.completedFuture(++producerIds),
                false);
        coordinator = new TransactionCoordinator(
                context, new OnePartition(), () -> CompletableFuture.completedFuture(null), group -> OUT);
        coordinator.load().join();
    }

    private final class OnePartition implements InternalTopic, ShardLog {
        @Override
        public int partitionCount() {
            return 1;
        }

        @Override
        public int leaderEpoch(int partition) {
            return 4;
        }

        @Override
        public ShardLog log(int partition, int leaderEpoch) {
            return this;
        }

        @Override
        public boolean replay(BiConsumer<byte[], byte[]> keyAndValue) {
            records.forEach(
                    record -> keyAndValue.accept(record.key(), record.value().orElse(null)));
            return false;
        }

        @Override
        public void append(List<StateRecord> batch) {
            records.addAll(batch);
        }

        @Override
        public CompletableFuture<Void> settled() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public int leaderEpoch() {
            return 4;
        }
    }

    private static TransactionSender producer(String id, ProducerIdAndEpoch producer) {
        return new TransactionSender(id, producer, TransactionVersion.V2);
    }

    private CompletableFuture<ProducerIdAndEpoch> init(String id) {
        return coordinator.initProducerId(Access.BROKER, producer(id, ProducerIdAndEpoch.NONE), TIMEOUT_MS);
    }

    /** A producer with an open transaction. */
    private TransactionSender begun(String id) {
        TransactionSender sender = producer(id, init(id).join());
        coordinator.join(Access.BROKER, sender, List.of(OUT)).join();
        return sender;
    }

    private TransactionState state(String id) {
        return coordinator.describe(Access.BROKER, id).join().state();
    }

    private static ErrorCode refusal(CompletableFuture<?> request) {
        assertThat(request).isCompletedExceptionally();
        return request.handle((result, failure) -> SimBroker.refusal(failure).code())
                .join();
    }

    @Test
    void aTransactionIsAbortedExactlyAtItsTimeout() {
        begun("copier");

        clock.advanceMs(TIMEOUT_MS - 1);
        assertThat(state("copier")).isEqualTo(TransactionState.ONGOING);
        clock.advanceMs(1);

        assertThat(state("copier")).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(markers).containsExactly(new TransactionMarker(7, (short) 1, false, 4, 2));
    }

    @Test
    void afterALoadAProducerHasTenSecondsToComeBack() {
        begun("copier");
        clock.advanceMs(TIMEOUT_MS - 1);

        start();

        clock.advanceMs(9_999);
        assertThat(state("copier")).isEqualTo(TransactionState.ONGOING);
        clock.advanceMs(1);
        assertThat(state("copier")).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    @Test
    void aCommitIsAnsweredWhenItsMarkersAreWrittenOrAfterATenthOfASecond() {
        markerWritten = new CompletableFuture<>();
        CompletableFuture<ProducerIdAndEpoch> first = coordinator.endTransaction(Access.BROKER, begun("first"), true);
        CompletableFuture<ProducerIdAndEpoch> second = coordinator.endTransaction(Access.BROKER, begun("second"), true);
        clock.advanceMs(99);
        assertThat(first).isNotDone();

        clock.advanceMs(1);
        assertThat(first).isCompletedWithValue(new ProducerIdAndEpoch(7, (short) 1));
        CompletableFuture<ProducerIdAndEpoch> repeated = coordinator.endTransaction(
                Access.BROKER, producer("second", new ProducerIdAndEpoch(8, (short) 0)), true);
        markerWritten.complete(null);

        assertThat(repeated).isCompletedWithValue(second.join());
        assertThat(state("first")).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void theNextTransactionWaitsForTheMarkersButNotForLong() {
        TransactionSender sender = begun("copier");
        markerWritten = new CompletableFuture<>();
        coordinator.endTransaction(Access.BROKER, sender, true);
        TransactionSender next = producer("copier", new ProducerIdAndEpoch(7, (short) 1));
        CompletableFuture<Void> impatient = coordinator.join(Access.BROKER, next, List.of(OUT));
        CompletableFuture<ProducerIdAndEpoch> successor = init("copier");
        clock.advanceMs(100);
        assertThat(refusal(impatient)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(successor).isNotDone();

        CompletableFuture<Void> patient = coordinator.join(Access.BROKER, next, List.of(OUT));
        markerWritten.complete(null);

        assertThat(successor).isCompletedWithValue(new ProducerIdAndEpoch(7, (short) 2));
        assertThat(refusal(patient)).isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void aMarkerThatCannotBeWrittenIsRepeatedUntilItIs() {
        TransactionSender sender = begun("copier");
        markerWritten = CompletableFuture.failedFuture(new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "no room"));
        coordinator.endTransaction(Access.BROKER, sender, true);
        clock.advanceMs(20 + 40 + 80);
        assertThat(markers).hasSize(4);
        assertThat(state("copier")).isEqualTo(TransactionState.PREPARE_COMMIT);

        markerWritten = CompletableFuture.failedFuture(
                new BrokerException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "the topic was deleted"));
        clock.advanceMs(1_000);

        assertThat(state("copier")).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void aCoordinatorThatWasReplacedWritesNoMoreMarkers() {
        TransactionSender sender = begun("copier");
        markerWritten = CompletableFuture.failedFuture(
                new BrokerException(ErrorCode.TRANSACTION_COORDINATOR_FENCED, "there is a later coordinator"));
        coordinator.endTransaction(Access.BROKER, sender, true);

        clock.advanceMs(60_000);

        assertThat(markers).hasSize(1);
        assertThat(state("copier")).isEqualTo(TransactionState.PREPARE_COMMIT);
    }

    @Test
    void aNewCoordinatorWritesTheMarkersThatTheOldOneHasDecided() {
        TransactionSender sender = begun("copier");
        markerWritten = new CompletableFuture<>();
        coordinator.endTransaction(Access.BROKER, sender, true);
        markerWritten = CompletableFuture.completedFuture(null);

        start();

        assertThat(markers).hasSize(2).containsOnly(new TransactionMarker(7, (short) 1, true, 4, 2));
        assertThat(state("copier")).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void idsThatNobodyUsesExpire() {
        init("old").join();
        begun("open");
        clock.advanceMs(Duration.ofDays(3).toMillis());
        init("used").join();

        clock.advanceMs(Duration.ofDays(4).plusHours(1).toMillis());

        assertThat(ids()).containsExactly("used");
        start();
        assertThat(refusal(coordinator.describe(Access.BROKER, "old"))).isEqualTo(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND);
    }

    @Test
    void anIdOutlivesItsExpirationTimeByAtMostATenth() {
        expiration = Duration.ofSeconds(5);
        start();
        clock.advanceMs(1);
        init("old").join();

        clock.advanceMs(4_999);
        assertThat(ids()).containsExactly("old");
        clock.advanceMs(500);

        assertThat(ids()).isEmpty();
    }

    @Test
    void producersHaveTheWholeExpirationTimeToReturnAfterARestart() {
        expiration = Duration.ofSeconds(5);
        start();
        init("old").join();
        clock.advanceMs(4_000);
        start();

        clock.advanceMs(4_999);
        assertThat(ids()).containsExactly("old");
        clock.advanceMs(1);

        assertThat(ids()).isEmpty();
    }

    @Test
    void aNewIdTakesThePlaceOfTheOldestWithoutATransaction() {
        begun("open");
        clock.advanceMs(1);
        ProducerIdAndEpoch oldest = init("oldest").join();
        clock.advanceMs(1);
        init("other").join();

        init("new").join();

        assertThat(ids()).containsExactly("new", "open", "other");
        assertThat(ending(OUT, oldest)).as("its producer is forgotten, too").hasSize(1);
    }

    @Test
    void idsThatNobodyHasUsedTakeAtMostHalfOfTheTable() {
        coordinator.endTransaction(Access.BROKER, begun("used"), true).join();
        for (int i = 1; i <= 4; i++) {
            clock.advanceMs(1);
            init("new" + i).join();
        }
        assertThat(ids()).containsExactly("new3", "new4", "used");

        start();
        init("new0").join();

        assertThat(ids()).containsExactly("new0", "new4", "used");
    }

    @Test
    void aLongIdTakesThePlaceOfSeveral() {
        init("first").join();
        init("second").join();
        init("third").join();

        init("x".repeat(250)).join();

        assertThat(ids()).containsExactly("third", "x".repeat(250));
    }

    private List<String> ids() {
        return coordinator.list(Access.BROKER).join().stream()
                .map(TransactionDescription::transactionalId)
                .toList();
    }

    @Test
    void thePartitionsOfAllOpenTransactionsHaveALimit() {
        TransactionSender large = begun("large");
        assertThat(coordinator.join(Access.BROKER, large, partitions(1, MAX_OPEN_PARTITIONS)))
                .isCompleted();
        TransactionSender other = producer("other", init("other").join());
        assertThat(refusal(coordinator.join(Access.BROKER, other, List.of(OUT))))
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        start();
        assertThat(refusal(coordinator.join(Access.BROKER, other, List.of(OUT))))
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        coordinator.endTransaction(Access.BROKER, large, true);
        clock.advanceMs(100);

        assertThat(coordinator.join(Access.BROKER, other, List.of(OUT))).isCompleted();
    }

    @Test
    void aLargeTransactionIsNotAbortedForASmallerOne() {
        TransactionSender large = begun("large");
        coordinator.join(Access.BROKER, large, partitions(1, MAX_OPEN_PARTITIONS));
        clock.advanceMs(TIMEOUT_MS - 1);
        TransactionSender other = producer("other", init("other").join());

        assertThat(refusal(coordinator.join(Access.BROKER, other, List.of(OUT))))
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        assertThat(state("large")).isEqualTo(TransactionState.ONGOING);
    }

    private static List<TransactionPartition> partitions(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new TransactionPartition("out", "id", i))
                .toList();
    }

    /** Flink stores the transaction in a checkpoint, and commits it after its recovery. */
    @Test
    void noTransactionIsAbortedForANewId() {
        TransactionSender oldest = begun("oldest");
        begun("second");
        begun("third");
        clock.advanceMs(TIMEOUT_MS - 1);

        assertThat(refusal(init("new"))).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        assertThat(coordinator.endTransaction(Access.BROKER, oldest, true)).isCompleted();
        assertThat(init("new")).isCompleted();
    }

    @Test
    void producersThatHaveJustStartedOutliveThoseThatFinishedLongAgo() {
        start(10);
        for (int i = 0; i < 10; i++) {
            coordinator.endTransaction(Access.BROKER, begun("old" + i), true).join();
        }

        List<TransactionSender> started = IntStream.range(0, 5)
                .mapToObj(i -> producer("new" + i, init("new" + i).join()))
                .toList();

        for (TransactionSender sender : started) {
            assertThat(coordinator.join(Access.BROKER, sender, List.of(OUT))).isCompleted();
        }
        assertThat(ids()).contains("old5").doesNotContain("old4");
    }

    @Test
    void aFencedProducerDoesNotComeBackWhenItsIdWasEvicted() {
        TransactionSender zombie = producer("copier", init("copier").join());
        init("copier").join();
        for (int i = 0; i < MAX_IDS; i++) {
            coordinator.endTransaction(Access.BROKER, begun("other" + i), true).join();
        }
        assertThat(ids()).doesNotContain("copier");

        assertThat(refusal(coordinator.initProducerId(Access.BROKER, zombie, TIMEOUT_MS)))
                .isEqualTo(ErrorCode.PRODUCER_FENCED);
        start();
        assertThat(refusal(coordinator.initProducerId(Access.BROKER, zombie, TIMEOUT_MS)))
                .isEqualTo(ErrorCode.PRODUCER_FENCED);

        clock.advanceMs(Duration.ofDays(8).toMillis());
        assertThat(coordinator.initProducerId(Access.BROKER, zombie, TIMEOUT_MS))
                .as("after the expiry, as in Kafka")
                .isCompleted();
    }

    @Test
    void anOperatorAbortsATransactionAndFencesItsProducer() {
        TransactionSender sender = begun("copier");

        coordinator.abort(Access.BROKER, "copier").join();

        assertThat(refusal(coordinator.endTransaction(Access.BROKER, sender, false)))
                .isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(refusal(coordinator.abort(Access.BROKER, "copier"))).isEqualTo(ErrorCode.INVALID_TXN_STATE);
        assertThat(refusal(coordinator.abort(Access.BROKER, "nobody"))).isEqualTo(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND);
    }

    @Test
    void aTransactionWithManyPartitionsLeavesRoomForOtherTasks() {
        TransactionSender sender = producer("copier", init("copier").join());
        coordinator.join(
                Access.BROKER,
                sender,
                IntStream.range(0, 250)
                        .mapToObj(i -> new TransactionPartition("out", "id", i))
                        .toList());
        coordinator.endTransaction(Access.BROKER, sender, true);
        assertThat(markers).hasSize(100);

        clock.advanceMs(0);

        assertThat(markers).hasSize(250);
        assertThat(state("copier")).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void whatIsOpenInAPartitionEndsAsItsCoordinatorSays() {
        TransactionSender committed = begun("committed");
        coordinator.endTransaction(Access.BROKER, committed, true).join();
        TransactionSender open = begun("open");
        TransactionPartition elsewhere = new TransactionPartition("elsewhere", "id", 0);

        assertThat(ending(OUT, committed.producer())).containsExactly(new TransactionMarker(7, (short) 1, true, 4, 2));
        assertThat(ending(OUT, new ProducerIdAndEpoch(99, (short) 3)))
                .containsExactly(new TransactionMarker(99, (short) 4, false, 4, 2));
        assertThat(ending(OUT, open.producer())).isEmpty();
        assertThat(state("open")).isEqualTo(TransactionState.ONGOING);
        markers.clear();
        assertThat(ending(elsewhere, open.producer())).isEmpty();

        assertThat(state("open")).as("it may have lost more").isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(markers).as("one for each partition").hasSize(2);
    }

    /** The check has read the log before the older transaction ended. With V1, both have one epoch. */
    @Test
    void anOlderTransactionOfTheSameEpochDoesNotAbortTheCurrentOne() {
        TransactionSender sender =
                new TransactionSender("copier", init("copier").join(), TransactionVersion.V1);
        clock.advanceMs(1);
        coordinator.join(Access.BROKER, sender, List.of(OUT)).join();

        assertThat(ending(new TransactionPartition("before", "id", 0), sender.producer()))
                .isEmpty();

        assertThat(state("copier")).isEqualTo(TransactionState.ONGOING);
    }

    /** All transactions that are open for long are checked once a minute. */
    @Test
    void theIdOfAProducerIsFoundFasterThanItWasMade() {
        int count = 10_000;
        start(count);
        long startNanos = System.nanoTime();
        List<ProducerIdAndEpoch> producers =
                IntStream.range(0, count).mapToObj(i -> init("id-" + i).join()).toList();
        long makingNanos = System.nanoTime() - startNanos;

        long findingNanos = Long.MAX_VALUE;
        for (int run = 0; run < 10 && findingNanos >= makingNanos; run++) { // a pause of the machine may hit one
            long runNanos = System.nanoTime();
            producers.forEach(
                    producer -> coordinator.markerFor(found(OUT, producer)).join());
            findingNanos = System.nanoTime() - runNanos;
        }

        assertThat(findingNanos).isLessThan(makingNanos);
    }

    private static OpenTransactionCheck.Found found(TransactionPartition partition, ProducerIdAndEpoch producer) {
        return new OpenTransactionCheck.Found(
                partition, new OpenTransaction(producer.producerId(), producer.producerEpoch(), 5, 0, Long.MAX_VALUE));
    }

    /** The markers that the check writes for a transaction which is open in a partition. */
    private List<TransactionMarker> ending(TransactionPartition partition, ProducerIdAndEpoch producer) {
        List<TransactionMarker> written = new ArrayList<>();
        new OpenTransactionCheck(coordinator, coordinator.stats(), new OpenTransactionCheck.Partitions() {
                    @Override
                    public CompletableFuture<List<OpenTransactionCheck.Found>> openForLong() {
                        return CompletableFuture.completedFuture(List.of(found(partition, producer)));
                    }

                    @Override
                    public CompletableFuture<Void> end(OpenTransactionCheck.Found open, TransactionMarker marker) {
                        written.add(marker);
                        return CompletableFuture.completedFuture(null);
                    }
                })
                .run()
                .join();
        return written;
    }
}
