package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes. The leader of {@code __schemas} is killed while a client registers schemas at another one. */
@Timeout(240)
@Tag("process")
@Tag("black-box")
final class KilledRegistryTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    private ProcessCluster cluster;

    @BeforeEach
    void start() {
        cluster = new ProcessCluster(folder, FreePorts.choose(3));
        cluster.start(1, 2, 3);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void eachAnsweredIdKeepsItsSchemaOnEveryBroker() throws Exception {
        int leader = awaitReplicatedTopic();
        Map<Integer, Integer> sizes = new ConcurrentHashMap<>(); // by id
        try (RawClient client = cluster.process(leader % 3 + 1).connect()) {
            AtomicInteger last = new AtomicInteger(Integer.MAX_VALUE);
            CompletableFuture<Void> registering = CompletableFuture.runAsync(
                    () -> {
                        for (int size = 1; size <= last.get(); size++) {
                            assertThat(sizes.put(register(client, size), size))
                                    .as("an earlier schema with this id")
                                    .isNull();
                        }
                    },
                    task -> new Thread(task, "registering").start());
            await().atMost(LIMIT).until(() -> sizes.size() >= 10 || registering.isDone());

            cluster.kill(leader);
            last.set(sizes.size() + 10);

            registering.get();
        }

        for (int id : List.of(leader % 3 + 1, (leader + 1) % 3 + 1)) {
            try (RawClient client = cluster.process(id).connect()) {
                sizes.forEach((schemaId, size) -> await().atMost(LIMIT)
                        .pollDelay(Duration.ZERO)
                        .untilAsserted(() -> assertDecodes(client, schemaId, size)));
            }
        }
    }

    /** Returns its leader. */
    private int awaitReplicatedTopic() throws IOException {
        try (RawClient client = cluster.process(1).connect()) {
            return await().atMost(LIMIT)
                    .until(
                            () -> {
                                client.call("listSchemas", "{}");
                                return client.call("metadata", "{topics:['__schemas']}")
                                        .envelope()
                                        .at("/result/topics/0/partitions/0");
                            },
                            partition -> partition.path("isr").size() == 3)
                    .get("leader")
                    .asInt();
        }
    }

    /** Returns the id of a schema whose data has exactly this size. */
    private static int register(RawClient client, int size) {
        String params = "{subject:'s" + size + "',schema:'{\"type\":\"fixed\",\"name\":\"F\",\"size\":" + size + "}'}";
        return await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreException(SocketTimeoutException.class)
                .until(
                        () -> client.call("registerSchema", params)
                                .envelope()
                                .at("/result/id")
                                .asInt(),
                        id -> id > 0);
    }

    private static void assertDecodes(RawClient client, int id, int size) throws IOException {
        String value = Base64.getEncoder().encodeToString(WireFormat.write(id, new byte[size]));
        JsonNode answer = client.call("decodeRecords", "{records:[{value:{base64:'" + value + "'}}]}")
                .envelope();
        assertThat(answer.at("/result/records/0/value/id").asInt())
                .as(answer.toString())
                .isEqualTo(id);
    }
}
