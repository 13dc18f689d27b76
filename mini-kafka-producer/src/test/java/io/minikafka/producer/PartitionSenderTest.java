package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Backoff;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Compressor;
import io.minikafka.common.record.RecordBatch;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PartitionSenderTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 3);
    private static final ProducerIdAndEpoch EPOCH_0 = new ProducerIdAndEpoch(7, (short) 0);
    private static final ProducerIdAndEpoch EPOCH_1 = new ProducerIdAndEpoch(7, (short) 1);
    private static final Backoff BACKOFF = new Backoff(1, 1, new Random(1));

    private long nowNanos;
    private final List<SendFuture> futures = new ArrayList<>();
    private final PartitionQueue queue = new PartitionQueue(
            PARTITION,
            new Accumulator(
                    new BatchFormat(
                            BatchSizes.fixed(1000),
                            Compressor.open(Compression.NONE, 0),
                            false,
                            Runnable::run,
                            (topic, records) -> {}),
                    new Linger(0, false),
                    new MemoryPool(10_000, BatchSizes.fixed(1000)),
                    () -> nowNanos,
                    () -> {},
                    Optional.empty()),
            1000);
    private final PartitionSender sender = new PartitionSender(
            queue,
            new DeliveryRules(ProducerConfig.of(Map.of("bootstrap.servers", "h:1", "delivery.timeout.ms", 10_000))),
            new ProducerIdManager(
                    () -> CompletableFuture.completedFuture(EPOCH_0),
                    refusal -> {},
                    ImmediateEventExecutor.INSTANCE,
                    new RetryState(BACKOFF),
                    () -> {}),
            BACKOFF,
            ImmediateEventExecutor.INSTANCE);
    private ProducerBatch second;
    private ProducerBatch third;

    @Test
    void batchesThatCannotBeCompressedFailAndHoldUpNothing() throws InterruptedException {
        MemoryPool memory = new MemoryPool(10_000, BatchSizes.fixed(1000));
        Compressor broken = Compressor.open(Compression.ZSTD, 3);
        broken.close();
        Accumulator accumulator = new Accumulator(
                new BatchFormat(BatchSizes.fixed(1000), broken, false, Runnable::run, (topic, records) -> {}),
                new Linger(0, false),
                memory,
                () -> 0,
                () -> {},
                Optional.empty());
        PartitionQueue queue = new PartitionQueue(PARTITION, accumulator, 1000);
        PartitionSender sender = new PartitionSender(queue, rules(), null, null, ImmediateEventExecutor.INSTANCE);
        SendFuture first = append(queue);
        SendFuture second = append(queue);

        Optional<ProducerBatch> taken = sender.take(null, Long.MAX_VALUE, Optional.empty());

        assertThat(taken).isEmpty();
        for (SendFuture future : List.of(first, second)) {
            assertThatThrownBy(future::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR))
                    .hasMessageContaining("1 record in a batch of ")
                    .hasMessageContaining("topic orders partition 3 failed: compressing ")
                    .hasMessageContaining("as zstd failed");
        }
        assertThat(memory.unusedBytes()).isEqualTo(10_000);
        assertThat(sender.isIdle()).isTrue();
    }

    /** Four batches, a second apart, of which the first is written and the next two are in flight. */
    private void sendThree() throws InterruptedException {
        for (int i = 0; i < 4; i++) {
            nowNanos = TimeUnit.SECONDS.toNanos(i);
            futures.add(append(queue));
        }
        ProducerBatch written = take(EPOCH_0, 0);
        sender.succeeded(written, 0, -1);
        second = take(EPOCH_0, 1);
        third = take(EPOCH_0, 2);
    }

    private ProducerBatch take(ProducerIdAndEpoch epoch, int sequence) {
        ProducerBatch batch =
                sender.take(null, Long.MAX_VALUE, Optional.empty()).orElseThrow();
        assertThat(batch.producerIdAndEpoch().producerId).isEqualTo(epoch.producerId);
        assertThat(batch.producerIdAndEpoch().epoch).isEqualTo(epoch.epoch);
        assertThat(RecordBatch.at(batch.bytes(), 0).baseSequence()).isEqualTo(sequence);
        return batch;
    }

    private static BrokerException error(ErrorCode code) {
        return new BrokerException(code, "by the test");
    }

    @Test
    void aBatchThatMayStillBeWrittenAfterAnExpiredOneGetsNoNewSequence() throws InterruptedException {
        sendThree();
        sender.unanswered(second, error(ErrorCode.REQUEST_TIMED_OUT), 0);
        sender.unanswered(third, error(ErrorCode.NETWORK_EXCEPTION), 0);
        nowNanos = TimeUnit.SECONDS.toNanos(11);
        sender.expire(nowNanos, Optional::empty);
        assertThat(take(EPOCH_0, 2)).isSameAs(third);

        assertThat(sender.failed(third, error(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER), nowNanos))
                .isTrue();
        take(EPOCH_1, 0);

        assertThat(futures.subList(1, 3)).allMatch(SendFuture::isCompletedExceptionally);
        assertThatThrownBy(futures.get(2)::join)
                .cause()
                .hasMessageContainingAll("was not acknowledged, nor one before it", "OUT_OF_ORDER_SEQUENCE_NUMBER");
        assertThat(futures.get(3)).isNotDone();
        assertThat(sender.take(null, Long.MAX_VALUE, Optional.empty())).isEmpty();
    }

    @Test
    void batchesAfterARefusedOneGetNewSequences() throws InterruptedException {
        sendThree();
        sender.failed(second, error(ErrorCode.INVALID_RECORD), 0);
        sender.unanswered(third, error(ErrorCode.NETWORK_EXCEPTION), 0);
        take(EPOCH_0, 2);

        sender.failed(third, error(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER), nowNanos);

        assertThat(take(EPOCH_1, 0)).isSameAs(third);
        assertThat(futures.get(2)).isNotDone();
    }

    @Test
    void batchesGetNewSequencesAfterTheBrokerHasLostSome() throws InterruptedException {
        sendThree();
        sender.unanswered(second, error(ErrorCode.NETWORK_EXCEPTION), 0);
        sender.unanswered(third, error(ErrorCode.NETWORK_EXCEPTION), 0);
        assertThat(take(EPOCH_0, 1)).isSameAs(second);

        sender.failed(second, error(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER), nowNanos);

        assertThat(take(EPOCH_1, 0)).isSameAs(second);
        sender.succeeded(second, 1, -1);
        assertThat(take(EPOCH_1, 1)).isSameAs(third);
    }

    @Test
    void recordsCompleteInOrderIfTheirResponsesDoNot() throws InterruptedException {
        sendThree();
        List<Long> offsets = new ArrayList<>();
        futures.forEach(future -> {
            var _ = future.thenAccept(metadata -> offsets.add(metadata.offset()));
        });

        sender.succeeded(third, 2, -1);
        sender.unanswered(second, error(ErrorCode.NETWORK_EXCEPTION), 0);
        assertThat(sender.beginFlush()).contains(third.done());
        sender.succeeded(take(EPOCH_0, 1), 1, -1);

        assertThat(offsets).containsExactly(0L, 1L, 2L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"refused", "expired", "closed"})
    void anAcknowledgedBatchSucceedsWhenTheOneBeforeItFails(String how) throws InterruptedException {
        sendThree();
        sender.succeeded(third, 2, -1);
        assertThat(futures.get(2)).isNotDone();

        switch (how) {
            case "refused" -> sender.failed(second, error(ErrorCode.INVALID_RECORD), 0);
            case "expired" -> sender.expire(TimeUnit.SECONDS.toNanos(60), Optional::empty);
            default -> sender.abort("was closed");
        }

        assertThat(futures.get(1)).isCompletedExceptionally();
        assertThat(futures.get(2)).isCompletedWithValueMatching(metadata -> metadata.offset() == 2);
    }

    private static DeliveryRules rules() {
        return new DeliveryRules(ProducerConfig.of(Map.of("bootstrap.servers", "h:1", "enable.idempotence", false)));
    }

    private static SendFuture append(PartitionQueue queue) throws InterruptedException {
        return queue.append(0, null, new byte[600], List.of(), null, 700, 0);
    }
}
