package io.minikafka.broker.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.LoopShare;
import io.minikafka.broker.connection.Peer;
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

final class ExchangeTest {
    private final Client client = client(TestShares.channel());
    private final RequestStats stats = new RequestStats(System::nanoTime);
    private final List<ErrorCode> errors = new ArrayList<>();

    private final Responder<String> responder = new Responder<>() {
        @Override
        public Optional<ErrorCode> result(String result, List<LogRegion> regions) {
            return Optional.empty();
        }

        @Override
        public void error(BrokerException failure) {
            errors.add(failure.code());
        }

        @Override
        public void none() {
            throw new IllegalStateException("test");
        }
    };

    @Test
    void aRequestIsAnsweredEvenIfThereIsNoMemoryToTranslateItsResult() {
        Exchange<String> exchange =
                new Exchange<>(client, responder, Unpooled.EMPTY_BUFFER, stats.of("metadata"), stats.nanos());
        Exchange<String> inner = exchange.translated(result -> {
            throw new OutOfMemoryError("test");
        });

        inner.reply("topics");

        assertThat(errors).containsExactly(ErrorCode.INTERNAL_ERROR);
    }

    @Test
    void aRequestWhoseEndFailsDoesNotHoldUpTheNextOne() {
        Exchange<String> exchange =
                new Exchange<>(client, responder, Unpooled.EMPTY_BUFFER, stats.of("metadata"), stats.nanos());
        exchange.holdRequests();
        exchange.holdResponses();

        assertThatThrownBy(exchange::abandon).hasMessage("test");

        assertThat(client.inFlight().isOver()).isTrue();
    }

    @Test
    void onlyRequestsForManyTopicsLeaveTheEventLoop() {
        Exchange<String> exchange =
                new Exchange<>(client, responder, Unpooled.EMPTY_BUFFER, stats.of("metadata"), stats.nanos());
        List<Runnable> worker = new ArrayList<>();
        List<Integer> served = new ArrayList<>();

        Offload offload = new Offload(List.of(worker::add), worker::add);
        offload.run(exchange, Cost.ofTopics(1000), () -> served.add(1000));
        offload.run(exchange, Cost.ofTopics(10), () -> served.add(10));

        assertThat(served).containsExactly(10);
        worker.forEach(Runnable::run);
        assertThat(served).containsExactly(10, 1000);
    }

    private static Client client(EmbeddedChannel channel) {
        Peer peer = TestPeer.of(channel);
        return Client.ofRequest(channel, peer, LoopShare.of(channel));
    }
}
