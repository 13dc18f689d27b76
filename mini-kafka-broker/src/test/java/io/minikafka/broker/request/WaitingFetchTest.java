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
import org.junit.jupiter.api.Test;

final class WaitingFetchTest {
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

        @Override
        public void listen(Runnable waiter) {}

        @Override
        public void stopListening(Runnable waiter) {}

        @Override
        public boolean answerIfEnough() {
            return false;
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
