package io.minikafka.it.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What those get who connect while a single broker recovers its logs. */
@Timeout(120)
final class EarlyClientsTest {
    private static final Executor THREADS = task -> new Thread(task).start();

    private final CompletableFuture<Void> recovering = new CompletableFuture<>();
    private final CompletableFuture<Void> recovered = new CompletableFuture<>();
    private InetSocketAddress address;
    private CompletableFuture<Broker> broker;

    @BeforeEach
    void startUpToTheFirstLog(@TempDir Path folder) throws IOException {
        TestBroker.start(folder, "offsets.topic.num.partitions=1").close();
        FaultyDisk disk = new FaultyDisk();
        disk.failOpen(file -> {
            if (file.toString().endsWith(".log")) {
                recovering.complete(null);
                recovered.join();
            }
            return false;
        });
        int port = FreePorts.choose(1).get(0);
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        BrokerConfig config = BrokerConfig.of(
                Map.of("broker.id", "1", "port", Integer.toString(port), "data.dir", folder.toString()));
        broker = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return Broker.start(config, disk, BrokerClock.system());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                THREADS);
        CompletableFuture.anyOf(recovering, broker).join();
    }

    @AfterEach
    void stop() {
        recovered.complete(null);
        broker.join().close();
    }

    private RawHttp.Response get(String path, String... headers) throws IOException {
        try (RawHttp http = new RawHttp(address)) {
            return http.get(path, headers);
        }
    }

    @Test
    void theBrokerIsAliveAndSaysWhyItIsNotReady() throws IOException {
        RawHttp.Response live = get("/health/live");
        RawHttp.Response ready = get("/health/ready");

        assertThat(live.status()).isEqualTo(200);
        assertThat(live.header("connection")).isEqualTo("close");
        assertThat(ready.status()).isEqualTo(503);
        assertThat(ready.json().at("/problems/0").asText()).isEqualTo("the broker is starting: it recovers its logs");
        assertThat(get("/health/in-sync").status()).isEqualTo(503);
        assertThat(get("/health/ready", "Origin: http://foreign.example").body())
                .doesNotContain("recovers");

        recovered.complete(null);
        await().until(() -> get("/health/in-sync").status() == 200);
    }

    @Test
    void theClientsOfAllProtocolsAreServedWhenItHasStarted() throws Exception {
        try (RawClient rpc = new RawClient(address);
                RawHttp http = new RawHttp(address);
                Admin kafka = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + address.getPort()))) {
            long id = rpc.send("apiVersions", "{}");
            String request = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"apiVersions\"" + " ".repeat(20_000) + "}";
            http.send(http.posted("/rpc", "application/json", request)); // more than is read while it waits
            KafkaFuture<String> clusterId = kafka.describeCluster().clusterId();
            assertThat(get("/health/live").status()).isEqualTo(200);
            assertThat(rpc.hasUnread()).isFalse();

            recovered.complete(null);

            String expected = broker.join().clusterId();
            assertThat(rpc.await(id).result().get("clusterId").asText()).isEqualTo(expected);
            assertThat(http.read().json().at("/result/clusterId").asText()).isEqualTo(expected);
            assertThat(clusterId.get()).isEqualTo(expected);
        }
    }
}
