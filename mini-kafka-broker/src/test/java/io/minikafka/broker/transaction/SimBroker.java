package io.minikafka.broker.transaction;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.InternalTopic;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.log.SimulatedLog;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.security.Access;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The broker from one start to its death: the real coordinator, and leaders that do what produce requests need. */
final class SimBroker implements OpenTransactionCheck.Partitions {
    private static final int MAX_EPOCH = 5;
    static final int MAX_TIMEOUT_MS = 60_000;

    private final TransactionSimulation world;
    final TransactionCoordinator coordinator;
    private int appendsLeft;

    /** @param appendsLeft the broker dies before the next one */
    SimBroker(TransactionSimulation world, int appendsLeft, boolean lostLogEnds) {
        this.world = world;
        this.appendsLeft = appendsLeft;
        TransactionContext context = new TransactionContext(
                new TransactionConfig(MAX_TIMEOUT_MS, Duration.ofDays(7), 100, 1_000, MAX_EPOCH),
                new CoordinatorClock(world.clock, world.clock, ImmediateEventExecutor.INSTANCE),
                ImmediateEventExecutor.INSTANCE,
                this::writeMarker,
                world::newProducerId,
                lostLogEnds);
        coordinator = new TransactionCoordinator(
                context, new StateTopic(), CompletableFuture::new, group -> world.storage.offsets().id);
    }

    boolean isAlive() {
        return appendsLeft > 0;
    }

    void kill() {
        appendsLeft = 0;
    }

    private void beforeAppend() {
        if (appendsLeft > 0) {
            appendsLeft--;
        }
        if (appendsLeft == 0) {
            throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "the broker is dead");
        }
    }

    private final class StateTopic implements InternalTopic {
        @Override
        public int partitionCount() {
            return world.storage.states.size();
        }

        @Override
        public int leaderEpoch(int partition) {
            return 0;
        }

        @Override
        public ShardLog log(int partition, int leaderEpoch) {
            return new Shard(world.storage.states.get(partition));
        }
    }

    private final class Shard implements ShardLog {
        private final SimStateLog log;

        Shard(SimStateLog log) {
            this.log = log;
        }

        @Override
        public boolean replay(BiConsumer<byte[], byte[]> keyAndValue) {
            log.replay(keyAndValue);
            return false;
        }

        @Override
        public void append(List<StateRecord> records) {
            beforeAppend();
            world.failSometimes(200);
            log.append(records);
            world.trace(() -> records.stream()
                    .map(r -> new String(r.value().orElse(new byte[0]), StandardCharsets.UTF_8))
                    .toList()
                    .toString());
        }

        @Override
        public CompletableFuture<Void> settled() {
            int size = log.size();
            return world.settled(() -> log.durableSize() >= size);
        }

        @Override
        public boolean syncsEachAppend() {
            return world.storage.syncsCommits;
        }

        @Override
        public int leaderEpoch() {
            return 0;
        }
    }

    private CompletableFuture<Void> writeMarker(TransactionPartition partition, TransactionMarker marker) {
        if (!isAlive()) {
            return new CompletableFuture<>();
        }
        SimulatedLog log = world.storage.partition(partition).log;
        return switch (world.random.nextInt(8)) {
            case 0 -> CompletableFuture.failedFuture(new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "no room"));
            case 1 -> world.network.later(() -> written(log, () -> log.appendMarker(marker)));
            case 2 -> {
                if (marker.transactionVersion() == TransactionVersion.V2.number()) {
                    world.network.muchLater(() -> written(log, () -> log.appendMarker(marker)));
                }
                yield written(log, () -> log.appendMarker(marker));
            }
            default -> written(log, () -> log.appendMarker(marker));
        };
    }

    @Override
    public CompletableFuture<List<OpenTransactionCheck.Found>> openForLong() {
        return CompletableFuture.completedFuture(world.storage.partitions.stream()
                .flatMap(partition -> partition.log.openTransactions().stream()
                        .filter(open -> world.clock.millis() - open.sinceMs() > 10_000)
                        .map(open -> new OpenTransactionCheck.Found(partition.id, open)))
                .toList());
    }

    @Override
    public CompletableFuture<Void> end(OpenTransactionCheck.Found open, TransactionMarker marker) {
        SimulatedLog log = world.storage.partition(open.partition()).log;
        return log.openTransactions().contains(open.transaction())
                ? written(log, () -> log.appendMarker(marker))
                : CompletableFuture.completedFuture(null);
    }

    /** Completes when the log is as safe as its flush policy demands. */
    private CompletableFuture<Void> written(SimulatedLog log, Supplier<Long> append) {
        try {
            beforeAppend();
            long end = append.get();
            world.trace(() -> "appended up to " + end);
            return world.settled(() -> log.durableOffset() >= end);
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** As the leader of a partition does it for a batch of a transaction. */
    CompletableFuture<Void> produce(
            TransactionSender sender, SimPartition partition, int baseSequence, List<String> values) {
        ProducerIdAndEpoch producer = sender.producer();
        ByteBuffer batch = batch(producer, baseSequence, values);
        Optional<TransactionGuard> guard = partition.log.guard(
                producer.producerId(),
                producer.producerEpoch(),
                sender.version().number());
        if (guard.isEmpty()) {
            return written(partition.log, () -> partition.log.append(batch, List.of()));
        }
        CompletableFuture<Void> joined = coordinator.enter(Access.BROKER, sender, List.of(partition.id));
        return joined.exceptionally(SimBroker::fencedInProduce)
                .thenCompose(permitted -> world.network.later(() ->
                        written(partition.log, () -> partition.log.append(batch, List.of(guard.get())))));
    }

    private static Void fencedInProduce(Throwable failure) {
        BrokerException refusal = refusal(failure);
        throw refusal.code() == ErrorCode.PRODUCER_FENCED
                ? new BrokerException(ErrorCode.INVALID_PRODUCER_EPOCH, refusal.getMessage())
                : refusal;
    }

    /** What a client is told. Everything else is a bug. */
    static BrokerException refusal(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof BrokerException refusal) {
            return refusal;
        }
        throw new AssertionError("a bug: " + cause, cause);
    }

    private static ByteBuffer batch(ProducerIdAndEpoch producer, int baseSequence, List<String> values) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[256], Compression.NONE);
        for (String value : values) {
            builder.append(
                    0,
                    SimPartition.keyOf(value).getBytes(StandardCharsets.UTF_8),
                    value.getBytes(StandardCharsets.UTF_8),
                    List.of());
        }
        ByteBuffer batch = builder.build(producer.producerId(), producer.producerEpoch(), baseSequence);
        batch.putShort(RecordBatch.ATTRIBUTES_AT, (short) RecordBatch.TRANSACTIONAL_BIT);
        RecordBatch.at(batch, 0).setProducer(producer.producerId(), producer.producerEpoch(), baseSequence); // new CRC
        return batch;
    }
}
