package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.topic.Topics;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.it.TestBroker;
import io.minikafka.it.kafka.IdleStreamsApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code topics grow} does if it cannot find out whether a streams group uses the topic. */
final class GrowWithUnknownGroupsTest {
    @Test
    void groupsWithoutACoordinatorStopItOnlyIfTheClusterMayHaveStreamsGroups(@TempDir Path folder) throws IOException {
        Map<String, String> settings =
                Map.of("offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "1");
        try (TestCluster cluster = new TestCluster(folder, 3, settings)) {
            cluster.start(1, 2, 3);
            int coordinator = cluster.quorum()
                    .image()
                    .topics()
                    .get("__consumer_offsets")
                    .replicas()
                    .get(0)
                    .leader();
            int otherId = coordinator % 3 + 1;
            Broker other = cluster.broker(otherId);
            String address = TestBroker.addressOf(other);
            Topics.Spec orders = new Topics.Spec("orders", 1, 1, Map.of(), List.of(List.of(otherId)), Optional.empty());
            other.state().topics().create(Access.BROKER, orders).join();
            cluster.stop(coordinator);
            cluster.awaitState(coordinator, BrokerImage.State.FENCED);

            for (String partitions : List.of("2", "3")) { // the first one raises the format
                Ran grown = grow(address, partitions);
                assertThat(grown.err()).isEmpty();
                assertThat(grown.status()).isZero();
            }

            cluster.start(coordinator);
            try (IdleStreamsApplication application = new IdleStreamsApplication(
                    cluster.broker(coordinator).address().getPort(),
                    "shop",
                    IdleStreamsApplication.counting("other"))) {
                application.join("first", "one");
            }
            cluster.stop(coordinator);
            cluster.awaitState(coordinator, BrokerImage.State.FENCED);

            Ran refused = grow(address, "4");
            assertThat(refused.err()).contains("no working coordinator", "--force");
            assertThat(refused.status()).isEqualTo(1);
        }
    }

    @Test
    void aStreamsGroupThatCannotBeLoadedStopsIt(@TempDir Path data) throws IOException {
        String[] settings = {"offsets.topic.num.partitions=1", "create.topics=orders"};
        try (Broker broker = TestBroker.start(data, settings);
                IdleStreamsApplication application = new IdleStreamsApplication(
                        broker.address().getPort(), "shop", IdleStreamsApplication.counting("orders"))) {
            application.join("first", "one");
        }
        Files.writeString(data.resolve("__consumer_offsets-0/compaction-swap"), ""); // the log cannot be opened

        try (Broker broker = TestBroker.start(data, settings)) {
            Ran refused = grow(TestBroker.addressOf(broker), "2");

            assertThat(refused.err()).contains("no working coordinator", "--force");
            assertThat(refused.status()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "listGroups,CLUSTER_AUTHORIZATION_FAILED,0,could not check",
        "listGroups,UNKNOWN_SERVER_ERROR,1,cannot tell whether a streams group",
        "describeGroups,GROUP_AUTHORIZATION_FAILED,0,may not describe shop",
        "describeGroups,TOPIC_AUTHORIZATION_FAILED,0,may not describe shop",
        "describeGroups,GROUP_ID_NOT_FOUND,0,''",
        "describeGroups,UNKNOWN_SERVER_ERROR,1,cannot tell whether streams group shop"
    })
    void itGoesOnOnlyIfTheGroupsAreHiddenOrGone(
            String method, ErrorCode error, int status, String message, @TempDir Path data) throws IOException {
        RequestHook failing = new RequestHook() {
            @Override
            public <R> void serve(
                    String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
                if (request instanceof ApiRequest<?> call && call.methodName().equals(method)) {
                    exchange.fail(new BrokerException(error, "refused"));
                } else {
                    handler.accept(exchange);
                }
            }
        };
        BrokerConfig config = BrokerConfig.of(Map.of(
                "broker.id",
                "1",
                "port",
                "0",
                "data.dir",
                data.toString(),
                "offsets.topic.num.partitions",
                "1",
                "create.topics",
                "orders"));
        Ran ran;
        try (Broker broker = Broker.start(config, FileSystem.local(), BrokerClock.system(), Optional.of(failing));
                IdleStreamsApplication application = new IdleStreamsApplication(
                        broker.address().getPort(), "shop", IdleStreamsApplication.counting("orders"))) {
            application.join("first", "one");
            if (status == 0 && !message.isEmpty()) {
                Ran unconfirmed = CliTestBase.run(
                        "topics", "grow", "orders", "-p", "2", "--bootstrap-server", TestBroker.addressOf(broker));
                assertThat(unconfirmed.err()).contains(message, "nothing was changed");
            }
            ran = grow(TestBroker.addressOf(broker), "2");
        }

        assertThat(ran.err()).contains(message);
        assertThat(ran.status()).as(ran.err()).isEqualTo(status);
        assertThat(ran.out()).isEqualTo(status == 0 ? "topic orders has 2 partitions, before 1\n" : "");
    }

    private static Ran grow(String address, String partitions) {
        return CliTestBase.run(
                "topics",
                "grow",
                "orders",
                "-p",
                partitions,
                "--yes",
                "--bootstrap-server",
                address,
                "--timeout",
                "60");
    }
}
