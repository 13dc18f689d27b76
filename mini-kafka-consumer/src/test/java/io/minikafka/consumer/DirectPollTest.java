package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.client.ClientLoop;
import io.minikafka.common.serialization.StringDeserializer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A consumer that has caught up runs its I/O on the polling thread. */
final class DirectPollTest extends GroupTestBase {
    private static final Duration FOREVER = Duration.ofHours(1);

    private final List<CompletableFuture<Void>> actions = new ArrayList<>();
    private final List<String> loopCalls = new ArrayList<>(); // those of the polling thread
    private MiniKafkaConsumer<String, String> consumer;
    private volatile boolean frozen; // whether the clock shows pausedNanos

    @BeforeEach
    void createConsumer() {
        ConsumerConfig config = ConsumerConfig.of(Map.of(
                "bootstrap.servers",
                broker.address(),
                "group.id",
                "billing",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                "120000",
                "isolation.level",
                "read_committed",
                "enable.auto.commit",
                "false"));
        consumer = new MiniKafkaConsumer<>(
                config,
                new RecordParser<>(new StringDeserializer(), new StringDeserializer()),
                this::clock,
                recordingLoop());
    }

    @AfterEach
    void closeConsumer() throws Exception {
        frozen = false;
        consumer.close(Duration.ofSeconds(1));
        for (CompletableFuture<Void> action : actions) {
            action.get();
        }
    }

    @Test
    void anEmptyPollWithoutAWaitEndsTheStandby() {
        assignAndCatchUp();
        receiveDirectly();

        assertThat(loopCallsOf(() -> consumer.poll(Duration.ZERO))).contains("endStandby");
    }

    @Test
    void aWaitThatIsTooShortForTheSelectorEndsTheStandby() {
        ClientLoop loop = recordingLoop();
        ThreadGuard guard = new ThreadGuard();
        Mailbox mailbox = new Mailbox(guard, loop);
        guard.enter();
        try {
            await().pollInSameThread()
                    .until(() ->
                            loopCallsOf(() -> mailbox.awaitRunningLoop(400_000)).contains("endStandby"));
        } finally {
            loop.stop();
        }
    }

    @Test
    void anIdleConsumerLeavesTheLoopToItsOwnThread() {
        assignAndCatchUp();
        consumer.poll(SHORT);

        assertThat(loopCallsOf(() -> consumer.poll(SHORT))).doesNotContain("runUntil");

        catchUp();
        receiveDirectly();
    }

    @Test
    void thePollAfterASynchronousCommitLeavesTheLoopToItsOwnThread() {
        assignAndCatchUp();
        consumer.commitSync();

        assertThat(loopCallsOf(() -> consumer.poll(SHORT))).doesNotContain("runUntil");
    }

    @Test
    void theNextFetchIsDeferredOnlyIfTheApplicationCameBackQuickly() {
        assignAndCatchUp();
        pausedNanos.set(System.nanoTime());
        frozen = true;
        receiveDirectly();
        assertThat(loopCallsOf(this::receiveDirectly)).contains("tryDefer");

        pausedNanos.addAndGet(200_000);
        consumer.seek(partition(0), 3); // the next poll sends a fetch just before its wait

        assertThat(loopCallsOf(this::receiveDirectly)).contains("tryRun").doesNotContain("tryDefer");
    }

    @Test
    void aWakeupEndsTheWait() {
        assignAndCatchUp();

        onceSelecting(consumer::wakeup);

        assertThatThrownBy(() -> consumer.poll(FOREVER)).isInstanceOf(WakeupException.class);
    }

    @Test
    void anInterruptEndsTheWaitAndKeepsTheConnection() {
        assignAndCatchUp();
        long connections = broker.count(ApiMethod.API_VERSIONS);

        onceSelecting(Thread.currentThread()::interrupt);

        assertThatThrownBy(() -> consumer.poll(FOREVER)).isInstanceOf(InterruptException.class);
        assertThat(Thread.interrupted()).isTrue();
        receiveDirectly();
        assertThat(broker.count(ApiMethod.API_VERSIONS)).isEqualTo(connections);
    }

    @Test
    void theNextFetchIsSentWithoutAnotherPoll() {
        assignAndCatchUp();

        receiveDirectly();

        await().until(broker::hasWaitingFetch);
    }

    @Test
    void heartbeatsContinueWhenTheApplicationStopsPolling() {
        broker.run(() -> broker.group.heartbeatIntervalMs = 20);
        consumer.subscribe(List.of("orders"));
        catchUp();

        receiveDirectly();

        int before = heartbeats().size();
        await().until(() -> heartbeats().size() > before + 3);
    }

    private long clock() {
        return frozen ? pausedNanos.get() : System.nanoTime();
    }

    private ClientLoop recordingLoop() {
        ClientLoop loop = ClientLoop.shared("direct-poll-test");
        Thread polling = Thread.currentThread();
        InvocationHandler recorder = (proxy, method, arguments) -> {
            if (Thread.currentThread() == polling) {
                loopCalls.add(method.getName());
            }
            return method.invoke(loop, arguments);
        };
        return (ClientLoop)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ClientLoop.class}, recorder);
    }

    private List<String> loopCallsOf(Runnable action) {
        loopCalls.clear();
        action.run();
        return List.copyOf(loopCalls);
    }

    private void assignAndCatchUp() {
        consumer.assign(List.of(partition(0)));
        catchUp();
    }

    private void catchUp() {
        broker.append("orders", 0, "first");
        pollValues(consumer, 1);
    }

    private void receiveDirectly() {
        onceSelecting(() -> broker.append("orders", 0, "next"));
        assertThat(consumer.poll(FOREVER)).extracting(ConsumerRecord::value).containsExactly("next");
    }

    /** Runs the action on another thread when the calling one waits for the sockets. */
    private void onceSelecting(Runnable action) {
        Thread polling = Thread.currentThread();
        actions.add(CompletableFuture.runAsync(() -> {
            await().pollInterval(Duration.ofMillis(5))
                    .atMost(LONG)
                    .until(() -> Arrays.stream(polling.getStackTrace())
                            .anyMatch(frame -> frame.getMethodName().equals("select")));
            action.run();
        }));
    }
}
