package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.MemoryTopic;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.security.Access;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** After a power cut, the coordinator writes while it loads. */
@Timeout(30)
final class LoadAfterLossTest {
    private static final TransactionPartition OUT = new TransactionPartition("out", "id", 0);

    private final DefaultEventExecutor owner = new DefaultEventExecutor();
    private final MemoryTopic topic = new MemoryTopic();

    @AfterEach
    void stop() {
        owner.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private TransactionCoordinator coordinator(MarkerWriter markers, boolean lostLogEnds) {
        BrokerClock clock = BrokerClock.system();
        TransactionContext context = new TransactionContext(
                new TransactionConfig(60_000, Duration.ofDays(7), 100, 100, TransactionConfig.MAX_EPOCH),
                new CoordinatorClock(clock, clock, owner),
                owner,
                markers,
                () -> CompletableFuture.completedFuture(7L),
                lostLogEnds);
        return new TransactionCoordinator(context, topic, () -> CompletableFuture.completedFuture(null), group -> OUT);
    }

    @Test
    void aCommitIsFinishedWhenTheLogCanBeWrittenAgain() {
        TransactionCoordinator before = coordinator((partition, marker) -> new CompletableFuture<>(), false);
        before.load().join();
        TransactionSender starting = new TransactionSender("copier", ProducerIdAndEpoch.NONE, TransactionVersion.V2);
        TransactionSender sender = new TransactionSender(
                "copier", before.initProducerId(Access.BROKER, starting, 60_000).join(), TransactionVersion.V2);
        before.join(Access.BROKER, sender, List.of(OUT)).join();
        before.endTransaction(Access.BROKER, sender, true).join();
        before.close().join();
        List<TransactionMarker> written = new CopyOnWriteArrayList<>();
        TransactionCoordinator after = coordinator(
                (partition, marker) -> {
                    written.add(marker);
                    return CompletableFuture.completedFuture(null);
                },
                true);

        owner.execute(() -> topic.fail(true));
        assertThatThrownBy(after.load()::join).hasMessageContaining("could not be loaded");
        owner.execute(() -> topic.fail(false));

        await().untilAsserted(() -> assertThat(written).singleElement().matches(TransactionMarker::committed));
    }
}
