package io.minikafka.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WaitingFetchTest {
    private static final long READ_NANOS = 10_000;

    private final EmbeddedChannel channel = TestShares.channel();
    private final Client client = Client.ofConnection(channel, TestPeer.of(channel), Client.Notifier.NONE);
    private final RequestStats stats = new RequestStats(System::nanoTime);
    private final List<String> ends = new ArrayList<>();

    private final Responder<String> responder = new Responder<>() {
        @Override
        public Optional<ErrorCode> result(String result, List<LogRegion> regions) {
            ends.add(result);
            return Optional.empty();
        }

        @Override
        public void error(BrokerException failure) {
            ends.add("error");
        }

        @Override
        public void none() {
            ends.add("none");
        }
    };

    private final class Attempt implements WaitingFetch.Attempt {
        private final Exchange<String> exchange =
                new Exchange<>(client, responder, Unpooled.EMPTY_BUFFER, stats.of("fetch"), stats.nanos());
        Runnable waiter;
        long offsets;
        long wanted = Long.MAX_VALUE;
        int reads;

        void append() {
            offsets++;
            waiter.run();
        }

        @Override
        public void listen(Runnable next) {
            waiter = next;
        }

        @Override
        public void stopListening(Runnable waiter) {}

        @Override
        public boolean answerIfEnough() {
            reads++;
            channel.advanceTimeBy(READ_NANOS, TimeUnit.NANOSECONDS);
            if (offsets >= wanted) {
                answer();
            }
            return offsets >= wanted;
        }

        @Override
        public long availableOffsets() {
            return offsets;
        }

        @Override
        public void answer() {
            exchange.reply("records");
        }

        @Override
        public Exchange<?> exchange() {
            return exchange;
        }
    }

    private Attempt waiting(long wanted) {
        Attempt attempt = new Attempt();
        attempt.wanted = wanted;
        WaitingFetch.start(client, attempt, Integer.MAX_VALUE);
        return attempt;
    }

    private void pass(long nanos) {
        channel.advanceTimeBy(nanos, TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
    }

    private long nowNanos() {
        return channel.eventLoop().ticker().nanoTime();
    }

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, Integer.MAX_VALUE})
    void aFetchWithTooFewRecordsIsAnsweredExactlyAtItsDeadline(int maxWaitMs) {
        long deadlineNanos = nowNanos() + TimeUnit.MILLISECONDS.toNanos(maxWaitMs);
        WaitingFetch.start(client, new Attempt(), maxWaitMs);

        pass(deadlineNanos - 1 - nowNanos());
        assertThat(ends).isEmpty();
        pass(1);

        assertThat(ends).containsExactly("records");
    }

    @Test
    void neitherAppendsNorAPauseMoveTheDeadline() {
        long deadlineNanos = nowNanos() + TimeUnit.MILLISECONDS.toNanos(300);
        Attempt fetch = new Attempt();
        WaitingFetch.start(client, fetch, 300);
        pass(TimeUnit.MILLISECONDS.toNanos(200));
        fetch.append();
        pass(0);
        pass(deadlineNanos - 1 - READ_NANOS - nowNanos());

        fetch.append(); // the read starts a pause that ends after the deadline
        pass(0);
        assertThat(ends).isEmpty();
        pass(1);

        assertThat(nowNanos()).isEqualTo(deadlineNanos);
        assertThat(ends).containsExactly("records");
    }

    @Test
    void aWakeUpWithoutNewRecordsStartsNoPause() {
        Attempt fetch = waiting(1);
        fetch.waiter.run();
        pass(0);

        fetch.append();
        pass(0);

        assertThat(ends).containsExactly("records");
    }

    @Test
    void theOnlyFetchPausesBrieflyHoweverLongItHasWaited() {
        Attempt fetch = waiting(2);
        pass(TimeUnit.HOURS.toNanos(1));
        fetch.append();
        pass(0);

        fetch.append();
        pass(0);
        assertThat(ends).isEmpty();
        pass(ReadPacer.PAUSE_PER_READ_TIME * READ_NANOS);

        assertThat(ends).containsExactly("records");
    }

    @Test
    void thousandsOfGreedyFetchesDoNotReadAfterEachAppendAndDelayAnotherOneByTheLimitAtMost() {
        List<Attempt> greedy =
                Stream.generate(() -> waiting(Long.MAX_VALUE)).limit(2000).toList();
        long startNanos = nowNanos();
        for (int i = 0; i < 500; i++) {
            greedy.forEach(Attempt::append);
            pass(TimeUnit.MILLISECONDS.toNanos(1));
        }
        long pauses = (nowNanos() - startNanos) / ReadPacer.MAX_PAUSE_NANOS;
        assertThat(greedy.stream().mapToLong(fetch -> fetch.reads).sum()).isLessThan(greedy.size() * (pauses + 4));

        Attempt modest = waiting(2);
        modest.append();
        pass(0);
        modest.append();
        pass(ReadPacer.MAX_PAUSE_NANOS);

        assertThat(ends).containsExactly("records");
    }

    /** Another thread or another broker may have had the request until then. */
    @Test
    void aFetchThatBeginsToWaitWhenItsClientHasGoneEnds() {
        channel.close();
        client.inFlight().disconnected();

        WaitingFetch.start(client, new Attempt(), 1000);

        assertThat(ends).containsExactly("none");
    }

    /** Thousands of tasks would hold up what other threads have for the event loop, and each answer would be sent alone. */
    @Test
    void whatOneAppendWakesIsDoneTogether() {
        client.loopShare().onSlice(() -> {
            ends.add("turn");
            client.loopShare().runWaiting();
        });

        for (int i = 0; i < 3; i++) {
            client.wake(() -> ends.add("fetch"));
        }
        channel.runPendingTasks();

        assertThat(ends).containsExactly("turn", "fetch", "fetch", "fetch");
    }
}
