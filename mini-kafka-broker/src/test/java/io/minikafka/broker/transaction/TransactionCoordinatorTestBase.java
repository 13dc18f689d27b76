package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.InternalTopic;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.security.Access;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;

/** A coordinator of one partition, with a clock that the test moves. */
abstract class TransactionCoordinatorTestBase {
    static final int TIMEOUT_MS = 60_000;
    static final int MAX_IDS = 3;
    static final int MAX_OPEN_PARTITIONS = 1_000;
    static final TransactionPartition OUT = new TransactionPartition("out", "id", 0);

    final SimClock clock = new SimClock();
    final List<StateRecord> records = new ArrayList<>();
    final List<TransactionMarker> markers = new ArrayList<>();
    CompletableFuture<Void> markerWritten = CompletableFuture.completedFuture(null);
    private long producerIds = 6;
    Duration expiration = Duration.ofDays(7);
    int maxOpenPartitions = MAX_OPEN_PARTITIONS;
    boolean syncs;
    boolean isReplicated;
    boolean hasLostRecords;
    TransactionCoordinator coordinator;

    @BeforeEach
    void start() {
        start(MAX_IDS);
    }

    void start(int maxIds) {
        clock.forgetTimers();
        TransactionContext context = new TransactionContext(
                new TransactionConfig(TIMEOUT_MS, expiration, maxIds, maxOpenPartitions, TransactionConfig.MAX_EPOCH),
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
        public boolean syncsEachAppend() {
            return syncs;
        }

        @Override
        public boolean isReplicated() {
            return isReplicated;
        }

        @Override
        public boolean hasLostRecords() {
            return hasLostRecords;
        }

        @Override
        public int leaderEpoch() {
            return 4;
        }
    }

    static TransactionSender producer(String id, ProducerIdAndEpoch producer) {
        return new TransactionSender(id, producer, TransactionVersion.V2);
    }

    CompletableFuture<ProducerIdAndEpoch> init(String id) {
        return coordinator.initProducerId(Access.BROKER, producer(id, ProducerIdAndEpoch.NONE), TIMEOUT_MS);
    }

    /** A producer with an open transaction. */
    TransactionSender begun(String id) {
        TransactionSender sender = producer(id, init(id).join());
        coordinator.join(Access.BROKER, sender, List.of(OUT)).join();
        return sender;
    }

    TransactionState state(String id) {
        return coordinator.describe(Access.BROKER, id).join().state();
    }

    static ErrorCode refusal(CompletableFuture<?> request) {
        assertThat(request).isCompletedExceptionally();
        return request.handle((result, failure) -> SimBroker.refusal(failure).code())
                .join();
    }

    static OpenTransactionCheck.Found found(TransactionPartition partition, ProducerIdAndEpoch producer) {
        return new OpenTransactionCheck.Found(
                partition, new OpenTransaction(producer.producerId(), producer.producerEpoch(), 5, 0, Long.MAX_VALUE));
    }

    /** The markers that the check writes for a transaction which is open in a partition. */
    List<TransactionMarker> ending(TransactionPartition partition, ProducerIdAndEpoch producer) {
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
