package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.disk.SteppedDisk;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.BrokerHeartbeat;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBatches;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 leads three partitions, whose next append rolls a segment, and so runs on an appender thread. Meanwhile it loses them. */
@Tag("process")
@Timeout(180)
final class HandedOffAppendTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);
    private static final byte[] BATCH = TestBatches.of("x".repeat(600_000));

    private final SteppedDisk disk = new SteppedDisk();
    private final BlockingQueue<Executor> loopsOfWrites = new LinkedBlockingQueue<>(); // once the broker has begun them
    private final List<CompletableFuture<Void>> held = new ArrayList<>();
    private final List<RawClient> clients = new ArrayList<>();
    private TestCluster cluster;
    private volatile boolean isUnheard; // broker 1, by any controller

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        cluster = new TestCluster(folder, 3, Map.of("disk.timeout.ms", "600000"));
        REPLICAS.forEach(id -> cluster.withHook(id, new Hook()));
        cluster.withDisk(1, disk).start(1, 2, 3);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            NewTopic orders = new NewTopic("orders", Map.of(0, REPLICAS, 1, REPLICAS, 2, REPLICAS));
            admin.createTopics(List.of(orders.configs(Map.of("segment.bytes", "1048576", "flush.policy", "os"))))
                    .all()
                    .get();
        }
        cluster.awaitMetadata();
        for (int partition = 0; partition < 3; partition++) {
            assertThat(write(partition, Produce.ACKS_ALL).read().result().findValues("error"))
                    .isEmpty();
        }
        disk.hold(file -> file.toString().contains("orders-")
                && Thread.currentThread().getName().contains("appender"));
    }

    @AfterEach
    void stop() throws IOException {
        release();
        for (RawClient client : clients) {
            client.close();
        }
        isUnheard = false;
        cluster.quorum().reconnect(1);
        cluster.close();
    }

    /** An error would make the client, or a broker that has forwarded the write, send it again. */
    @Test
    void aWriteIsReportedAsWrittenAlthoughTheLeaderHasChangedSince() throws Exception {
        RawClient client = send(0, 1);
        Executor loop = loopsOfWrites.take();
        holdAppend();
        CompletableFuture<Void> loopBlocked = new CompletableFuture<>();
        CompletableFuture<Void> loopFree = new CompletableFuture<>();
        loop.execute(() -> {
            loopBlocked.complete(null);
            loopFree.join();
        });
        loopBlocked.join();
        try {
            release();
            await().atMost(LIMIT).until(() -> replica(0).log().logEndOffset() == 2);
            endLease();
            await().atMost(LIMIT)
                    .until(() -> cluster.quorum()
                                    .image()
                                    .existing("orders")
                                    .replicas()
                                    .get(0)
                                    .leader()
                            > 1);
            cluster.quorum().reconnect(1);
            await().atMost(LIMIT)
                    .until(() -> cluster.broker(1).state().registry().partitions().stream()
                            .noneMatch(this::isLedFirst));
        } finally {
            loopFree.complete(null);
        }

        JsonNode written = client.read().result().at("/partitions/0");
        assertThat(written.has("error")).as("%s", written).isFalse();
        assertThat(written.get("baseOffset").asLong()).isEqualTo(1);
    }

    /** One topic occupies at most two appender threads, so the third write waits for one. */
    @Test
    void aWriteIsRefusedIfTheLeaseHasEndedWhileItWaitedForAThread() throws Exception {
        for (int partition = 0; partition < 2; partition++) {
            write(partition, 1);
            holdAppend();
        }
        RawClient third = write(2, 1);
        endLease();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThatThrownBy(replica(2).role()::requireLease)
                        .hasMessageContaining("has lost the controller"));

        release();

        assertThat(third.read().result().at("/partitions/0/error/code").asInt())
                .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.number());
        assertThat(replica(2).log().logEndOffset()).isEqualTo(1);
    }

    private void endLease() {
        isUnheard = true;
        cluster.quorum().cutOff(1); // it may be the controller itself
    }

    private boolean isLedFirst(Partition partition) {
        return partition == replica(0) && cluster.broker(1).state().registry().leads(partition);
    }

    private Partition replica(int partition) {
        return cluster.broker(1)
                .state()
                .registry()
                .replica(new TopicPartition("orders", partition))
                .orElseThrow();
    }

    /** Returns when the broker has begun the write. */
    private RawClient write(int partition, int acks) throws Exception {
        RawClient client = send(partition, acks);
        loopsOfWrites.take();
        return client;
    }

    private RawClient send(int partition, int acks) throws IOException {
        RawClient client = new RawClient(cluster.broker(1).address());
        clients.add(client);
        client.send(
                "produce",
                "{acks:" + acks + ",partitions:[{topic:'orders',partition:" + partition + ",size:" + BATCH.length
                        + "}]}",
                BATCH);
        return client;
    }

    private void holdAppend() {
        held.add(await().atMost(LIMIT)
                .until(disk::next, Optional::isPresent)
                .get()
                .pass());
    }

    private void release() {
        disk.release();
        held.forEach(pass -> pass.complete(null));
    }

    private final class Hook implements RequestHook {
        @Override
        public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
            if (isUnheard && request instanceof BrokerHeartbeat.Request heartbeat && heartbeat.sender.brokerId == 1) {
                exchange.fail(new BrokerException(ErrorCode.NOT_CONTROLLER, "not for this broker"));
                return;
            }
            handler.accept(exchange);
            if (request instanceof Produce.Request) {
                loopsOfWrites.add(exchange.client().loop());
            }
        }
    }
}
