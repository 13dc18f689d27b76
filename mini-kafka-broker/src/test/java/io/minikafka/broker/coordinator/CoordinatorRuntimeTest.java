package io.minikafka.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.INTEGER;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.security.Access;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With shards that remember a text for each key. */
@Timeout(30)
final class CoordinatorRuntimeTest {
    private static final int QUEUE = 16;

    private final MemoryTopic topic = new MemoryTopic();
    private final DefaultEventExecutor owner = new DefaultEventExecutor(
            null, new DefaultThreadFactory("coordinator-test", true), QUEUE, RejectedExecutionHandlers.reject());
    private final CoordinatorRuntime<TextShard> runtime =
            new CoordinatorRuntime<>("text coordinator", topic, TextShard::new, owner);

    private volatile Runnable whileLoading = () -> {};
    private volatile Runnable whenLoaded = () -> {};

    private final class TextShard implements CoordinatorShard {
        private final ShardLog log;
        private final Map<String, String> texts = new TreeMap<>();
        private final CompletableFuture<String> never = new CompletableFuture<>();

        TextShard(ShardLog log) {
            this.log = log;
        }

        @Override
        public void replay(byte[] key, byte[] value) {
            whileLoading.run();
            if (value == null) {
                throw new IllegalStateException("a bug");
            }
            texts.put(new String(key, StandardCharsets.UTF_8), new String(value, StandardCharsets.UTF_8));
        }

        @Override
        public void loaded() {
            whenLoaded.run();
        }

        @Override
        public void close(BrokerException reason) {
            never.completeExceptionally(reason);
        }

        CompletableFuture<String> put(String key, String text) {
            log.append(List.of(new StateRecord(
                    key.getBytes(StandardCharsets.UTF_8), Optional.of(text.getBytes(StandardCharsets.UTF_8)))));
            return CompletableFuture.completedFuture(texts.put(key, text));
        }
    }

    @AfterEach
    void stop() {
        topic.endlessLoadOf(-1);
        owner.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** A key of which the partition keeps the state. */
    private static String keyOf(int partition) {
        for (char key = 'a'; ; key++) {
            if (CoordinatorRuntime.partitionOf(String.valueOf(key), MemoryTopic.PARTITIONS) == partition) {
                return String.valueOf(key);
            }
        }
    }

    private void put(int partition, String text) {
        runtime.call(Access.BROKER, keyOf(partition), shard -> shard.put(keyOf(partition), text), () -> {})
                .join();
    }

    private String text(int partition) {
        String key = keyOf(partition);
        return runtime.call(
                        Access.BROKER, key, shard -> CompletableFuture.completedFuture(shard.texts.get(key)), () -> {})
                .join();
    }

    private static void assertFails(CompletableFuture<?> future, ErrorCode code, String message) {
        assertThatThrownBy(future::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContaining(message);
    }

    private void assertRefuses(int partition, ErrorCode code, String message) {
        assertFails(
                runtime.call(Access.BROKER, keyOf(partition), shard -> CompletableFuture.completedFuture(""), () -> {}),
                code,
                message);
    }

    @Test
    void aShardThatLoadsSlowlyDoesNotHoldUpTheOthers() {
        topic.endlessLoadOf(0);

        CompletableFuture<Void> slow = runtime.load(0, 0);
        runtime.load(1, 0).join();
        put(1, "served");

        assertThat(text(1)).isEqualTo("served");
        assertRefuses(0, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "is loading partition 0");
        assertFails(runtime.call(runtime::shards), ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "partition 0");
        assertThat(slow).isNotDone();
        topic.endlessLoadOf(-1);
        slow.join();
        put(0, "loaded");
    }

    @Test
    void anUnloadedShardIsRefusedAndHasTheSameStateWhenItIsLoadedAgain() {
        runtime.loadAll().join();
        for (int i = 0; i < 25; i++) {
            put(2, "text " + i);
        }
        CompletableFuture<String> waiting = runtime.call(Access.BROKER, keyOf(2), shard -> shard.never, () -> {});

        topic.leadByOther(2, true);
        runtime.unload(2).join();

        assertFails(waiting, ErrorCode.NOT_COORDINATOR, "partition 2");
        assertRefuses(2, ErrorCode.NOT_COORDINATOR, "broker 2 leads partition 2");
        assertThat(runtime.call(runtime::shards).join()).hasSize(MemoryTopic.PARTITIONS - 1);
        assertFails(runtime.load(2, 7), ErrorCode.NOT_COORDINATOR, "partition 2");
        topic.leadByOther(2, false);
        assertRefuses(2, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "partition 2");
        runtime.load(2, 7).join();
        assertThat(text(2)).isEqualTo("text 24");
        assertThat(runtime.call(() -> runtime.shard(keyOf(2)).log.leaderEpoch()).join())
                .isEqualTo(7);
    }

    @Test
    void aLoadEndsWhenTheShardIsUnloadedMeanwhile() {
        topic.endlessLoadOf(0);
        CompletableFuture<Void> load = runtime.load(0, 0);

        topic.leadByOther(0, true);
        runtime.unload(0).join();

        assertFails(load, ErrorCode.NOT_COORDINATOR, "partition 0");
        runtime.load(1, 0).join();
        assertRefuses(0, ErrorCode.NOT_COORDINATOR, "partition 0");
    }

    @Test
    void onlyALaterEpochReplacesAShard() {
        runtime.load(0, 5).join();
        TextShard first = runtime.call(() -> runtime.shard(keyOf(0))).join();

        runtime.load(0, 5).join();
        runtime.load(0, 4).join();
        assertThat(runtime.call(() -> runtime.shard(keyOf(0))).join()).isSameAs(first);

        runtime.load(0, 6).join();
        assertThat(runtime.call(() -> runtime.shard(keyOf(0))).join()).isNotSameAs(first);
    }

    @Test
    void aShardThatCannotBeLoadedStopsNoOther() {
        topic.put(keyOf(3), keyOf(3), null);

        assertFails(runtime.loadAll(), ErrorCode.COORDINATOR_NOT_AVAILABLE, "partition 3");

        assertRefuses(
                3, ErrorCode.COORDINATOR_NOT_AVAILABLE, "could not be loaded: java.lang.IllegalStateException: a bug");
        put(0, "served");
        assertThat(text(0)).isEqualTo("served");
    }

    private AtomicInteger failLoads() {
        AtomicInteger attempts = new AtomicInteger();
        whenLoaded = () -> {
            attempts.incrementAndGet();
            throw new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "replicas in sync: [1]; needed: 2");
        };
        return attempts;
    }

    @Test
    void aLoadThatFailsForAPassingReasonIsRepeatedWithoutARequest() {
        topic.put(keyOf(0), keyOf(0), "stored");
        AtomicInteger attempts = failLoads();

        assertFails(runtime.load(0, 0), ErrorCode.COORDINATOR_NOT_AVAILABLE, "replicas in sync");
        await().until(() -> attempts.get() > 1);
        assertRefuses(0, ErrorCode.COORDINATOR_NOT_AVAILABLE, "replicas in sync");
        assertFails(runtime.call(runtime::shards), ErrorCode.COORDINATOR_NOT_AVAILABLE, "partition 0");
        whenLoaded = () -> {};

        await().until(() -> !runtime.hasFailedLoad());
        assertThat(text(0)).isEqualTo("stored");
        runtime.load(0, 0).join();
    }

    @Test
    void anUnloadEndsTheAttempts() {
        AtomicInteger attempts = failLoads();
        runtime.load(0, 0).exceptionally(failure -> null).join();

        runtime.unload(0).join();

        int before = attempts.get();
        owner.schedule(() -> {}, 500, TimeUnit.MILLISECONDS).syncUninterruptibly(); // after the next attempt
        assertThat(attempts).hasValue(before);
        assertThat(runtime.hasFailedLoad()).isFalse();
    }

    @Test
    void anElectionIsNotLostWhileTheQueueIsFull() throws InterruptedException {
        CompletableFuture<Void> busy = new CompletableFuture<>();
        owner.execute(busy::join);
        await().until(() -> owner.pendingTasks() == 0);
        while (owner.pendingTasks() < QUEUE) {
            owner.execute(() -> {});
        }

        Thread metadata = new Thread(() -> runtime.load(0, 0));
        metadata.start();
        await().until(() -> metadata.getState() != Thread.State.RUNNABLE);
        busy.complete(null);
        metadata.join();

        await().ignoreExceptions().untilAsserted(() -> put(0, "served"));
    }

    @Test
    void aFullQueueDoesNotEndALoad() {
        for (int i = 0; i < 25; i++) {
            topic.put(keyOf(0), keyOf(0), "text " + i);
        }
        whileLoading = () -> {
            while (owner.pendingTasks() < QUEUE) {
                owner.execute(() -> {});
            }
        };

        runtime.load(0, 0).join();

        await().until(() -> owner.pendingTasks() == 0);
        assertThat(text(0)).isEqualTo("text 24");
    }

    @Test
    void aClosedCoordinatorRefusesAll() {
        runtime.loadAll().join();

        runtime.close().join();

        assertRefuses(0, ErrorCode.COORDINATOR_NOT_AVAILABLE, "the text coordinator is closed");
        assertFails(runtime.load(0, 0), ErrorCode.COORDINATOR_NOT_AVAILABLE, "is closed");
    }

    @Test
    void anAnswerOfOneElementWaitsForNoOtherAnswer() {
        AtomicInteger steps = new AtomicInteger();
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<?> other = runtime.callEach(() -> Collections.nCopies(10, 0), element -> {
            asked.join();
            return steps.incrementAndGet();
        });
        CompletableFuture<List<Integer>> single = runtime.callEach(Access.BROKER, List.of(0), element -> steps.get());
        asked.complete(null);

        assertThat(single.join()).containsExactly(1);
        other.join();
    }

    @Test
    void aShortAnswerDoesNotWaitForTheEndOfALongOne() {
        List<Integer> many = Collections.nCopies(1000, 0);
        AtomicInteger steps = new AtomicInteger();
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<?> longAnswer = runtime.callEach(() -> many, element -> {
            asked.join();
            return steps.incrementAndGet();
        });
        CompletableFuture<List<Integer>> shortAnswer = runtime.callEach(() -> List.of(0), element -> steps.get());
        asked.complete(null);

        assertThat(shortAnswer.join()).first().asInstanceOf(INTEGER).isLessThan(10);
        longAnswer.join();
    }
}
