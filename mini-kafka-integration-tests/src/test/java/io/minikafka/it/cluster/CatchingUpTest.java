package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.disk.SteppedDisk;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.common.api.Fetch;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBatches;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 leads two topics. Broker 2 is in sync with one, and has to copy the old records of the other. */
@Timeout(120)
final class CatchingUpTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int LEADING_BYTES = 10 << 20;
    private static final int OLD_RECORDS = 40; // of a megabyte, more than count as recent

    private final Map<Integer, SteppedDisk> disks = Map.of(1, new SteppedDisk(), 2, new SteppedDisk());
    private final Set<String> held = new HashSet<>();
    private final Queue<Asked> asked = new ConcurrentLinkedQueue<>();
    private TestCluster cluster;

    private record Asked(Client connection, String topic, long offset) {}

    @AfterEach
    void stop() {
        disks.values().forEach(SteppedDisk::release);
        cluster.close();
    }

    @Test
    void aPartitionInSyncWaitsForNeitherDiskAndSharesNoConnection(@TempDir Path folder) throws Exception {
        cluster = new TestCluster(
                folder,
                2,
                Map.of("num.network.threads", "1", "replica.lag.time.max.ms", "600000", "disk.timeout.ms", "600000"));
        disks.forEach(cluster::withDisk);
        cluster.withHook(1, new Recorder()).start(1, 2);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                RawClient client = new RawClient(cluster.broker(1).address())) {
            admin.createTopics(List.of(
                            new NewTopic("live", Map.of(0, List.of(1, 2))), new NewTopic("old", Map.of(0, List.of(1)))))
                    .all()
                    .get();
            cluster.awaitMetadata();
            produce(client, "old", "x".repeat(1_000_000), OLD_RECORDS);
            disks.get(1).evict(LEADING_BYTES);
            disks.get(1).hold(file -> file.toString().contains("old-0"));
            disks.get(2).hold(file -> file.toString().contains("old-0") && isOnSecondConnection());

            admin.alterPartitionReassignments(
                    Map.of(new TopicPartition("old", 0), Optional.of(new NewPartitionReassignment(List.of(1, 2)))));

            await().atMost(LIMIT.multipliedBy(3))
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        for (SteppedDisk disk : disks.values()) {
                            for (Optional<SteppedDisk.Step> step = disk.next(); step.isPresent(); step = disk.next()) {
                                produceDuring(step.get(), client);
                            }
                        }
                        return isr("old").size() == 2;
                    });
        }

        assertThat(held)
                .contains("read on mini-kafka-reader", "write on mini-kafka-replica", "sync on mini-kafka-flush");
        assertThat(isr("live")).hasSize(2);
        Set<Client> ofLive = asked.stream()
                .filter(one -> one.topic.equals("live"))
                .map(Asked::connection)
                .collect(Collectors.toSet());
        assertThat(asked)
                .filteredOn(one -> one.topic.equals("old") && ofLive.contains(one.connection))
                .extracting(Asked::offset)
                .containsOnly(0L, (long) OLD_RECORDS);
    }

    private boolean isOnSecondConnection() {
        return asked.stream().anyMatch(one -> one.topic.equals("old") && one.offset > 0);
    }

    private List<Integer> isr(String topic) {
        return cluster.quorum().image().existing(topic).replicas().get(0).isr();
    }

    private void produceDuring(SteppedDisk.Step step, RawClient client) throws IOException {
        try {
            if (held.add(step.kind() + " on " + step.thread().replaceAll("[-\\d]+$", ""))) {
                produce(client, "live", "value", 1);
            }
        } finally {
            step.pass().complete(null);
        }
    }

    private static void produce(RawClient client, String topic, String value, int times) throws IOException {
        byte[] batch = TestBatches.of(value);
        String params = "{acks:-1,partitions:[{topic:'" + topic + "',partition:0,size:" + batch.length + "}]}";
        for (int i = 0; i < times; i++) {
            assertThat(client.call("produce", params, batch).result().findValues("error"))
                    .isEmpty();
        }
    }

    private final class Recorder implements RequestHook {
        @Override
        public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
            if (request instanceof Fetch.Request fetch) {
                fetch.partitions.forEach(
                        one -> asked.add(new Asked(exchange.client(), one.partition.topic(), one.offset)));
            }
            handler.accept(exchange);
        }
    }
}
