package io.minikafka.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.TestPeer;
import io.minikafka.broker.connection.TestShares;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Requests with long answers wait for each other. All clients have the same address. */
final class ListingLimiterTest {
    private final List<Exchange<ListGroups.Result>> served = new ArrayList<>();
    private final List<Asking> clients = new ArrayList<>();
    private final Dispatcher dispatcher = new Dispatcher(
                    new RequestStats(System::nanoTime),
                    new Offload(List.of(Runnable::run), Runnable::run),
                    new WaitingRequests(Long.MAX_VALUE))
            .<ListGroups.Request, ListGroups.Result>with(
                    ApiMethod.LIST_GROUPS, (request, exchange) -> served.add(exchange));

    private final class Asking implements Responder<ApiMessage> {
        final EmbeddedChannel channel = TestShares.channel();
        final Client client;

        Asking(Function<Channel, Peer> peer) {
            client = Client.ofConnection(channel, peer.apply(channel), Client.Notifier.NONE);
        }

        void ask() {
            dispatcher.dispatch(client, ApiMethod.LIST_GROUPS, new ListGroups.Request(), Unpooled.EMPTY_BUFFER, this);
        }

        @Override
        public Optional<ErrorCode> result(ApiMessage result, List<LogRegion> regions) {
            return Optional.empty();
        }

        @Override
        public void error(BrokerException error) {
            throw error;
        }

        @Override
        public void none() {}
    }

    private Asking newClient(Function<Channel, Peer> peer) {
        Asking client = new Asking(peer);
        client.channel.freezeTime();
        clients.add(client);
        return client;
    }

    private void ask(int count) {
        for (int i = 0; i < count; i++) {
            newClient(TestPeer::of).ask();
        }
        runTasks();
    }

    private void runTasks() {
        clients.forEach(client -> client.channel.runPendingTasks());
    }

    private void answer(int index) {
        served.get(index).reply(new ListGroups.Result(List.of()));
        runTasks();
    }

    @Test
    void theNextOneBeginsWhenAnAnswerIsWritten() {
        ask(10);
        assertThat(served).hasSize(2);
        InFlight first = clients.get(0).client.inFlight();

        first.beginLargeResponse();
        answer(0);
        assertThat(served).hasSize(2);
        first.endLargeResponse();
        runTasks();

        assertThat(served).hasSize(3);
    }

    @Test
    void oneThatWaitsForSomethingElseHoldsUpNobodyForLong() {
        ask(3);

        clients.get(0).channel.advanceTimeBy(501, TimeUnit.MILLISECONDS);
        runTasks();

        assertThat(served).hasSize(3);
    }

    @Test
    void thoseOfClientsThatHaveGoneAreNotServed() {
        ask(10);
        clients.subList(2, 9).forEach(client -> client.channel.close());

        answer(0);

        assertThat(served).hasSize(3);
        assertThat(served.get(2).client()).isSameAs(clients.get(9).client);
    }

    @Test
    void afterALongWaitOnlyThoseAreServedWhoseClientsAreKnownToBeThere() {
        ask(2);
        Asking ahead = newClient(TestPeer::ahead);
        ahead.ask();
        ask(1);
        clients.subList(2, 4).forEach(client -> client.channel.advanceTimeBy(6, TimeUnit.SECONDS));

        answer(0);

        assertThat(ahead.channel.isOpen()).isFalse();
        assertThat(served).hasSize(3);
        assertThat(served.get(2).client()).isSameAs(clients.get(3).client);
    }

    /** It would keep the memory for large requests from others while it waits. */
    @Test
    void aLargeRequestDoesNotWaitTwice() {
        ask(10);
        Asking large = newClient(TestPeer::of);

        dispatcher.offload().read(large.client, 100_000, Offload.MAX_ELEMENTS, () -> large::ask);

        assertThat(served).hasSize(3);
    }
}
