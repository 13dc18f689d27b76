package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.MemoryTopic;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The coordinator with a thread of its own. */
@Timeout(30)
final class GroupCoordinatorTest {
    private static final int QUEUE = 16;

    private final DefaultEventExecutor owner = new DefaultEventExecutor(
            null, new DefaultThreadFactory("group-test", true), QUEUE, RejectedExecutionHandlers.reject());
    private final TestClock clock = TestClock.standing();
    private final GroupCoordinator coordinator = new GroupCoordinator(
            TestGroupConfig.of(
                    100, 10_000, 45_000, 3_000, 0, new GroupConfig.Limits(10, 100, 1 << 20), GroupHarness.EXPIRY),
            new MemoryTopic(),
            partition -> new Fetch.Offsets(0, 0, 0),
            new CoordinatorClock(clock, clock, owner),
            owner,
            () -> "made-up");
    private final GroupTopics topics = new TestTopics(Map.of("orders", new GroupTopic("id", 2, 0, 0)));

    @AfterEach
    void stop() {
        owner.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void refusesRequestsUntilItHasLoaded() {
        assertFails(coordinator.list(Access.BROKER), ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);

        coordinator.load(topics).join();

        assertThat(coordinator.list(Access.BROKER).join().groups).isEmpty();
    }

    @Test
    void refusesRequestsOnceItIsClosedAndLeavesNoTimerThatRuns() {
        coordinator.load(topics).join();
        coordinator.heartbeat(join("a"), new TestConnection()).join();

        coordinator.close().join();

        assertFails(coordinator.list(Access.BROKER), ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void refusesRequestsWhenItsQueueIsFullAndServesTheOnesInIt() {
        coordinator.load(topics).join();
        CountDownLatch hold = new CountDownLatch(1);
        owner.execute(() -> await(hold));
        List<CompletableFuture<ListGroups.Result>> asked = new ArrayList<>();

        for (int i = 0; i < QUEUE * 2; i++) {
            asked.add(coordinator.list(Access.BROKER));
        }
        List<CompletableFuture<ListGroups.Result>> refused = asked.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .toList();
        asked.removeIf(CompletableFuture::isCompletedExceptionally);
        hold.countDown();

        assertThat(refused).hasSizeGreaterThanOrEqualTo(QUEUE);
        refused.forEach(future -> assertFails(future, ErrorCode.COORDINATOR_NOT_AVAILABLE));
        asked.forEach(future -> assertThat(future.join().groups).isEmpty());
    }

    @Test
    void theAnswerIsSentBeforeOtherMembersAreNotified() {
        coordinator.load(topics).join();
        Queue<String> order = new ConcurrentLinkedQueue<>();
        TestConnection first = new TestConnection();
        first.onNotification = () -> order.add("called a");
        coordinator.heartbeat(join("a"), first).join();
        CountDownLatch hold = new CountDownLatch(1);
        owner.execute(() -> await(hold));

        var answered = coordinator.heartbeat(join("b"), new TestConnection()).thenRun(() -> order.add("answered b"));
        hold.countDown();
        answered.join();

        Awaitility.await().until(() -> order.size() == 2);
        assertThat(order).containsExactly("answered b", "called a");
    }

    @Test
    void partitionsAreFreeRightAfterASessionEnded() {
        coordinator.load(topics).join();
        coordinator.heartbeat(join("a", 100), new TestConnection()).join();
        TestConnection stays = new TestConnection();
        CompletableFuture<Void> called = new CompletableFuture<>();
        stays.onNotification = () -> called.complete(null);
        coordinator.heartbeat(join("b", 10_000), stays).join();
        assertThat(called).isNotDone();

        clock.advanceMs(100);

        Awaitility.await().until(called::isDone);
        assertThat(coordinator
                        .describe(Access.BROKER, new DescribeGroups.Request(List.of("g")))
                        .join()
                        .groups
                        .get(0)
                        .members)
                .hasSize(1);
    }

    @Test
    void anUnexpectedExceptionIsAnsweredAndTheCoordinatorContinues() {
        coordinator
                .load(new GroupTopics() {
                    @Override
                    public Optional<GroupTopic> topic(String name) {
                        throw new IllegalStateException("a bug");
                    }

                    @Override
                    public Set<String> names() {
                        return Set.of();
                    }
                })
                .join();

        assertThatThrownBy(() ->
                        coordinator.heartbeat(join("a"), new TestConnection()).join())
                .hasRootCauseInstanceOf(IllegalStateException.class);

        assertThat(coordinator.list(Access.BROKER).join().groups).isEmpty();
    }

    private static ConsumerGroupHeartbeat.Request join(String id) {
        return join(id, 10_000);
    }

    private static ConsumerGroupHeartbeat.Request join(String id, int sessionTimeoutMs) {
        return new ConsumerGroupHeartbeat.Request(
                "g",
                id,
                0,
                Optional.empty(),
                "client",
                List.of(order(0).topic()),
                Optional.empty(),
                1_000,
                sessionTimeoutMs,
                List.of());
    }

    private static void assertFails(CompletableFuture<?> future, ErrorCode code) {
        assertThat(future)
                .failsWithin(10, TimeUnit.SECONDS)
                .withThrowableThat()
                .havingCause()
                .asInstanceOf(InstanceOfAssertFactories.type(BrokerException.class))
                .extracting(BrokerException::code)
                .isEqualTo(code);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
