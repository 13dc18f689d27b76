package io.minikafka.it.clients;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.FindCoordinator;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.client.ClientThread;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.client.CoordinatorKey;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.ScriptedServer;
import io.minikafka.it.SilentPort;
import io.minikafka.it.SilentPort.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What all clients share, while a broker is silent or has stale metadata. The timeouts of the client are an hour long, so it passes
 * only if it does not wait for that broker.
 */
@Timeout(60)
final class SilentBrokerTest {
    private static final String HOUR = "3600000";
    private static final List<String> ORDERS = List.of("orders");
    private static final int SILENT = 3;

    private final ClientThread thread = new ClientThread("client");
    private final List<ScriptedServer> servers = List.of(new ScriptedServer(), new ScriptedServer());
    private volatile IntFunction<Metadata.Result> metadata; // by the id of the broker that is asked
    private ClusterClient client;

    @AfterEach
    void stop() {
        client.close();
        thread.close();
        servers.forEach(ScriptedServer::close);
    }

    @ParameterizedTest
    @EnumSource
    void noRequestForAnyBrokerGoesToASilentBootstrapAddress(Kind kind) throws Exception {
        try (SilentPort silent = new SilentPort(kind)) {
            start(silent.address() + ",");
            metadata = asked -> new Metadata.Result("test", 1, List.of(broker(SILENT, silent.port())), List.of());

            client.refreshAll().get(20, SECONDS);

            assertThat(client.callAny(new ApiVersions.Request(Optional.empty(), Optional.empty())))
                    .succeedsWithin(20, SECONDS);
            assertThat(client.bootstrap().get(20, SECONDS).remoteAddress().getPort())
                    .isNotEqualTo(silent.port());
        }
    }

    @ParameterizedTest
    @EnumSource
    void theLookupOfACoordinatorDoesNotWaitForASilentBroker(Kind kind) throws Exception {
        try (SilentPort silent = new SilentPort(kind)) {
            start(silent.address() + ",");

            assertThat(client.coordinator(CoordinatorKey.ofGroup("billing")))
                    .failsWithin(20, SECONDS)
                    .withThrowableThat()
                    .withMessageContaining("there is no coordinator yet");
        }
    }

    @ParameterizedTest
    @EnumSource
    void connectingToASilentLeaderEndsWhenOneOfTheOthersKnowsItsSuccessor(Kind kind) throws Exception {
        try (SilentPort silent = new SilentPort(kind)) {
            start("");
            metadata = asked -> view(SILENT, 0, broker(SILENT, silent.port()));
            client.refresh(ORDERS, false).get(20, SECONDS);

            CompletableFuture<?> connection = client.connection(SILENT);
            AtomicInteger cutOff = new AtomicInteger(); // the first one that is asked
            metadata = asked -> cutOff.compareAndSet(0, asked) || cutOff.get() == asked
                    ? view(SILENT, 0, broker(SILENT, silent.port()))
                    : view(asked, 1);

            assertThat(connection.handle(
                            (made, failure) -> BrokerException.of(failure).retriable()))
                    .succeedsWithin(20, SECONDS)
                    .isEqualTo(true);
            assertThat(leader()).hasValue(3 - cutOff.get());
        }
    }

    @Test
    void aBrokerThatKeepsKnowingNoLeaderIsNotTheOnlyOneThatIsAsked() throws Exception {
        start("");
        metadata = asked -> view(1, 0);
        client.refresh(ORDERS, false).get(20, SECONDS);
        AtomicInteger cutOff = new AtomicInteger();
        metadata = asked -> cutOff.compareAndSet(0, asked) || cutOff.get() == asked ? view(-1, 0) : view(asked, 1);

        await().atMost(20, SECONDS).until(() -> {
            client.refresh(ORDERS, false).get();
            return leader().isPresent();
        });

        assertThat(leader()).hasValue(3 - cutOff.get());
    }

    private OptionalInt leader() {
        return client.cluster().topic("orders").orElseThrow().leader(0);
    }

    private void start(String firstAddresses) {
        for (ScriptedServer server : servers) {
            int id = servers.indexOf(server) + 1;
            server.answer(
                    ApiMethod.API_VERSIONS,
                    ApiVersions.Request.class,
                    request -> new ApiVersions.Result(id, "test", "mini-kafka", "1", 1, List.of()));
            server.answer(ApiMethod.METADATA, Metadata.Request.class, request -> metadata.apply(id));
            server.answer(ApiMethod.FIND_COORDINATOR, FindCoordinator.Request.class, request -> {
                throw new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "there is no coordinator yet");
            });
            server.listen();
        }
        Map<String, String> settings = Map.of(
                "bootstrap.servers",
                        firstAddresses + servers.get(0).address() + ","
                                + servers.get(1).address(),
                "request.timeout.ms", HOUR,
                "socket.connection.setup.timeout.ms", HOUR);
        client = new ClusterClient(
                ClientConfig.of(Settings.parse(ClientConfig.KEYS, settings)), thread.loop(), (method, params) -> {});
    }

    private Metadata.Result view(int leader, int leaderEpoch, Metadata.Broker... others) {
        List<Metadata.Broker> brokers = new ArrayList<>(List.of(others));
        servers.forEach(server -> brokers.add(broker(servers.indexOf(server) + 1, server.port())));
        Metadata.Partition partition =
                new Metadata.Partition(0, leader, leaderEpoch, List.of(1, 2, 3), List.of(1, 2, 3), List.of());
        return new Metadata.Result(
                "test",
                1,
                brokers,
                List.of(new Metadata.Topic(
                        "orders", Optional.of("id"), false, 3, List.of(partition), Optional.empty())));
    }

    private static Metadata.Broker broker(int id, int port) {
        return new Metadata.Broker(id, "127.0.0.1", port);
    }
}
