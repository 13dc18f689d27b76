package io.minikafka.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Otherwise one client could fill the queues of the threads that serve all others. */
final class OneRequestAtATimeTest {
    private final EmbeddedChannel channel = TestShares.channel();
    private final Client client = Client.ofConnection(channel, TestPeer.of(channel), Client.Notifier.NONE);
    private final Dispatcher dispatcher = new Dispatcher(
            new RequestStats(System::nanoTime),
            new Offload(List.of(Runnable::run), Runnable::run),
            new WaitingRequests(Long.MAX_VALUE));
    private final CompletableFuture<ListGroups.Result> groups = new CompletableFuture<>();

    private final Responder<ApiMessage> responder = new Responder<>() {
        @Override
        public Optional<ErrorCode> result(ApiMessage result, List<LogRegion> regions) {
            return Optional.empty();
        }

        @Override
        public void error(BrokerException failure) {
            if (failure.code() == ErrorCode.UNKNOWN_SERVER_ERROR) {
                throw new IllegalStateException("no memory for the answer");
            }
        }

        @Override
        public void none() {}
    };

    @BeforeEach
    void addHandlers() {
        Handler<ListGroups.Request, ListGroups.Result> listGroups = (request, exchange) -> exchange.replyWith(groups);
        Handler<Fetch.Request, Fetch.Result> fetch = (request, exchange) -> {};
        dispatcher.with(ApiMethod.LIST_GROUPS, listGroups).with(ApiMethod.FETCH, fetch);
    }

    private void listGroups() {
        dispatcher.dispatch(client, ApiMethod.LIST_GROUPS, new ListGroups.Request(), Unpooled.EMPTY_BUFFER, responder);
        channel.runPendingTasks();
    }

    @Test
    void theNextOneIsServedWhenTheLastOneIsAnswered() {
        listGroups();
        assertThat(client.inFlight().isOver()).isFalse();

        groups.completeExceptionally(new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "test"));

        assertThat(client.inFlight().isOver()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"LIST_GROUPS", "PRODUCE", "FETCH"})
    void theSameIfOtherBrokersServeThem(ApiMethod method) {
        dispatcher.forward(client, method, (of, waits) -> groups, Unpooled.EMPTY_BUFFER, responder);
        channel.runPendingTasks();
        assertThat(client.inFlight().isOver()).isFalse();

        groups.complete(new ListGroups.Result(List.of()));

        assertThat(client.inFlight().isOver()).isTrue();
    }

    @Test
    void nobodyWaitsForAForwardedFetchThatHasFoundNoRecords() {
        Forwarding.Forwarded empty = (of, waits) -> {
            waits.run();
            return groups;
        };
        dispatcher.forward(client, ApiMethod.FETCH, empty, Unpooled.EMPTY_BUFFER, responder);
        channel.runPendingTasks();
        assertThat(client.inFlight().isOver()).isTrue();

        groups.complete(new ListGroups.Result(List.of()));

        assertThat(client.inFlight().isOver()).isTrue();
    }

    @Test
    void nobodyWaitsForAFetch() {
        Fetch.Request fetch = new Fetch.Request(1000, 1, 1, IsolationLevel.READ_UNCOMMITTED, false, List.of());
        dispatcher.dispatch(client, ApiMethod.FETCH, fetch, Unpooled.EMPTY_BUFFER, responder);

        assertThat(client.inFlight().isOver()).isTrue();
    }

    /** It sends requests of many clients. */
    @Test
    void anotherBrokerHasAsManyAsItLikes() {
        client.named(ClientName.of(Optional.of(ClientName.BROKER), Optional.empty()));

        listGroups();

        assertThat(client.inFlight().isOver()).isTrue();
    }

    @Test
    void theNextOneIsServedAlthoughTheAnswerToTheLastOneCannotBeWritten() {
        listGroups();

        groups.completeExceptionally(new BrokerException(ErrorCode.UNKNOWN_SERVER_ERROR, "test"));

        assertThat(client.inFlight().isOver()).isTrue();
    }
}
