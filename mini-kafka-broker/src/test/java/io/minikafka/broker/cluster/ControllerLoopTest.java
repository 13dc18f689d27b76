package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.cluster.controller.Controller;
import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.cluster.controller.ElectionConfig;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ControllerLoopTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final ControllerRequest REQUEST =
            new ControllerRequest.ChangeMetadata(new MetadataCommand.ReserveProducerIds(10), false);

    private final EventExecutor thread = new DefaultEventExecutor();
    private final AtomicInteger appends = new AtomicInteger();

    @AfterEach
    void stop() {
        thread.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** @param append whether the entry with this number, from 1 on, is applied */
    private ControllerLoop loop(MetadataImage image, IntPredicate append) {
        QuorumLog log = log(entry -> append.test(appends.incrementAndGet()));
        return new ControllerLoop(
                new Controller(60_000, ElectionConfig.DEFAULT), log, () -> image, BrokerClock.system(), thread);
    }

    private static QuorumLog log(Predicate<MetadataEntry> append) {
        return (QuorumLog) Proxy.newProxyInstance(
                QuorumLog.class.getClassLoader(),
                new Class<?>[] {QuorumLog.class},
                (proxy, method, arguments) -> method.getName().equals("voters")
                        ? Map.of()
                        : CompletableFuture.completedFuture(append.test((MetadataEntry) arguments[0])));
    }

    @Test
    void theControllerGoesOnAfterAnEntryThatCannotBeAppended() {
        ControllerLoop loop = loop(MetadataImage.EMPTY, number -> {
            if (number == 1) {
                throw new IllegalStateException("thrown by the test");
            }
            return true;
        });

        assertThat(loop.ask(REQUEST)).failsWithin(LIMIT).withThrowableThat().withMessageContaining("by the test");
        assertThat(loop.ask(REQUEST)).succeedsWithin(LIMIT);
    }

    @Test
    void aDecisionOfSeveralEntriesIsLoggedOnce() {
        AtomicReference<MetadataImage> image = new AtomicReference<>(withManyPartitions());
        QuorumLog log = log(entry -> {
            image.updateAndGet(entry::applyTo);
            return true;
        });
        ControllerLoop loop = new ControllerLoop(
                new Controller(60_000, ElectionConfig.DEFAULT), log, image::get, BrokerClock.system(), thread);

        try (CapturedLog lines = new CapturedLog()) {
            assertThat(loop.ask(new ControllerRequest.BrokerGone(1, 1))).succeedsWithin(LIMIT);

            assertThat(lines.messages())
                    .filteredOn(line -> line.startsWith("Broker 1 "))
                    .singleElement()
                    .asString()
                    .contains("without a leader: 5000");
        }
    }

    private static MetadataImage withManyPartitions() {
        BrokerImage broker = new BrokerImage(1, "folder", 1, "host", 9092, BrokerImage.State.ACTIVE, false);
        TopicImage topic = new TopicImage("orders", "id", 1, 1, Map.of(), 0)
                .withReplicas(Collections.nCopies(5_000, PartitionImage.create(List.of(1))));
        return new MetadataImage(7, Map.of("orders", topic), Map.of(1, broker), 0, SecurityImage.EMPTY);
    }

    /** It would refuse what it has done: a leader would not wait for a replica that is in the ISR. */
    @Test
    void aRequestIsNotDecidedAgainAfterTheFirstOfItsEntries() {
        ControllerLoop loop = loop(withManyPartitions(), number -> number != 2);

        assertThat(loop.ask(new ControllerRequest.BrokerGone(1, 1)))
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withMessageContaining("COORDINATOR_NOT_AVAILABLE");
    }
}
