package io.minikafka.it.waits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.RatisCluster;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Many clients use an internal topic for the first time at once. None of them repeats a request, and none may fail. */
@Timeout(120)
@Tag("long")
final class FirstUseTest {
    private static final int CLIENTS = 12;

    @TempDir
    private Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    private interface Use {
        void run(RawClient client, String name) throws IOException;
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void onASingleBroker() throws Exception {
        try (Broker broker = TestBroker.start(folder)) {
            useEachTopic(List.of(broker.address()));
        }
    }

    @Test
    void aSchemaThatArrivesWhileTheLogIsCreatedWaitsForIt() throws Exception {
        FaultyDisk disk = new FaultyDisk();
        CompletableFuture<Void> isCreating = new CompletableFuture<>();
        CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
        disk.failOpen(file -> {
            if (file.toString().contains("__schemas")) {
                isCreating.complete(null);
                mayGoOn.join();
            }
            return false;
        });
        String params = "{subject:'%s',schema:'\"string\"'}";
        try (Broker broker = TestBroker.start(disk, BrokerClock.system(), folder);
                RawClient first = new RawClient(broker.address());
                RawClient second = new RawClient(broker.address());
                RawClient third = new RawClient(broker.address())) {
            long firstId = first.send("registerSchema", params.formatted("first"));
            long secondId;
            try {
                isCreating.get();
                secondId = second.send("registerSchema", params.formatted("second"));
                for (int i = 0; i < 10; i++) { // they pass the same thread, and need no topic
                    third.call("findSchema", params.formatted("third"));
                }
            } finally {
                mayGoOn.complete(null);
            }

            assertThat(second.await(secondId).result().get("id"))
                    .isEqualTo(first.await(firstId).result().get("id"))
                    .isNotNull();
        }
    }

    @Test
    void inACluster() throws Exception {
        List<Integer> ports = FreePorts.choose(3);
        try (RatisCluster cluster = new RatisCluster(folder, ports)) {
            cluster.startUnsettled(1, 2, 3);
            useEachTopic(ports.stream()
                    .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                    .toList());
        }
    }

    private void useEachTopic(List<InetSocketAddress> brokers) throws Exception {
        useAtOnce(brokers, "__consumer_offsets", (client, name) -> {
            try (RawClient coordinator = coordinator(client, "group", name)) {
                coordinator.call("offsetFetch", "{groupId:'" + name + "'}").result();
            }
        });
        useAtOnce(brokers, "__transaction_state", (client, name) -> {
            try (RawClient coordinator = coordinator(client, "transaction", name)) {
                coordinator.call("listTransactions", "{}").result();
                coordinator
                        .call("initProducerId", "{transactionalId:'" + name + "'}")
                        .result();
            }
        });
        useAtOnce(brokers, "__schemas", (client, name) -> {
            try (RawHttp http = new RawHttp((InetSocketAddress) client.socket.getRemoteSocketAddress())) {
                RawHttp.Response registered = http.post(
                        "/subjects/" + name + "/versions", "application/json", "{\"schema\":\"\\\"string\\\"\"}");
                assertThat(registered.status()).as(registered.body()).isEqualTo(200);
            }
        });
    }

    private static RawClient coordinator(RawClient client, String keyType, String key) throws IOException {
        JsonNode found = client.call("findCoordinator", "{keyType:'" + keyType + "',key:'" + key + "'}")
                .result();
        return new RawClient(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), found.get("port").asInt()));
    }

    /** Half of the clients begin at once. The others begin when the metadata has the topic, which is before its logs exist. */
    private void useAtOnce(List<InetSocketAddress> brokers, String topic, Use use) throws Exception {
        List<Callable<Void>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int number = i;
            clients.add(() -> {
                try (RawClient client = new RawClient(brokers.get(number % brokers.size()))) {
                    if (number >= CLIENTS / 2) {
                        awaitInMetadata(client, topic);
                    }
                    use.run(client, "client-" + number);
                }
                return null;
            });
        }
        for (Future<Void> client : threads.invokeAll(clients)) {
            client.get();
        }
    }

    private static void awaitInMetadata(RawClient client, String topic) {
        await().atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> client.call("metadata", "{}")
                        .result()
                        .findValuesAsText("name")
                        .contains(topic));
    }
}
