package io.minikafka.broker.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.log.Batches;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.testing.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Some {@link ReplicaBroker}s with one topic. The test plays the controller. */
final class ReplicaCluster implements AutoCloseable {
    static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private final Path path;
    private final Duration lagTimeMax;
    private final Map<Integer, ReplicaBroker> brokers = new TreeMap<>();
    private final Map<Integer, Integer> ports = new TreeMap<>(); // of those that run
    private final Map<Integer, Integer> firstPorts = new TreeMap<>();
    private MetadataImage image;

    /** Whether leaders may change the ISR. */
    volatile boolean altersIsr = true;

    ReplicaCluster(Path path, Duration lagTimeMax, Map<String, String> configs, Integer... ids) throws Exception {
        this.path = path;
        this.lagTimeMax = lagTimeMax;
        TopicImage topic = new TopicImage(
                PARTITION.topic(),
                TopicIds.text(new UUID(1, 1)),
                List.of(PartitionImage.create(List.of(ids))),
                ids.length,
                configs,
                0);
        image = new MetadataImage(1, Map.of(PARTITION.topic(), topic), Map.of(), 0, SecurityImage.EMPTY);
        for (int id : ids) {
            start(id);
        }
    }

    /** Starts a broker on its folder, at the port that it had before. */
    ReplicaBroker start(int id) throws Exception {
        ReplicaBroker broker = new ReplicaBroker(
                id,
                firstPorts.computeIfAbsent(id, other -> FreePorts.choose(1).get(0)),
                path.resolve("broker-" + id),
                image,
                (partition, proposal) -> decide(proposal),
                lagTimeMax);
        synchronized (this) {
            brokers.put(id, broker);
            ports.put(id, broker.port);
        }
        change(partition -> partition);
        return broker;
    }

    void kill(int id) {
        ReplicaBroker broker;
        synchronized (this) {
            broker = brokers.remove(id);
            ports.remove(id);
        }
        broker.kill();
    }

    ReplicaBroker broker(int id) {
        return brokers.get(id);
    }

    void append(int broker, String... values) {
        broker(broker).replica(PARTITION).append(Batches.batch(1000, values));
    }

    void awaitCommitted(long offset, int... ids) {
        for (int id : ids) {
            await().untilAsserted(() -> assertThat(broker(id).replica(PARTITION).highWatermark())
                    .as("on broker %s", id)
                    .isEqualTo(offset));
        }
    }

    synchronized PartitionImage partition() {
        return image.topics().get(PARTITION.topic()).replicas().get(0);
    }

    /** Changes the partition, and tells all brokers. */
    synchronized void change(UnaryOperator<PartitionImage> change) {
        TopicImage topic = image.topics().get(PARTITION.topic());
        Map<Integer, BrokerImage> known = new HashMap<>();
        ports.forEach((id, port) -> known.put(
                id,
                new BrokerImage(
                        id,
                        "folder-" + id,
                        1,
                        "127.0.0.1",
                        port,
                        "",
                        MetadataFormat.NEWEST,
                        BrokerImage.State.ACTIVE,
                        false,
                        List.of(),
                        NodeRole.COMBINED)));
        image = new MetadataImage(
                image.version() + 1,
                Map.of(topic.name(), topic.withReplicas(List.of(change.apply(partition())))),
                known,
                0,
                SecurityImage.EMPTY);
        brokers.values().forEach(broker -> broker.apply(image));
    }

    /** Replaces the topic by an empty one of the same name. */
    synchronized void recreate() {
        TopicImage old = image.topics().get(PARTITION.topic());
        TopicImage topic = new TopicImage(
                old.name(),
                TopicIds.text(new UUID(1, image.version())),
                List.of(PartitionImage.create(partition().replicas())),
                old.replicationFactor(),
                Map.of(),
                0);
        image = new MetadataImage(image.version(), Map.of(topic.name(), topic), Map.of(), 0, SecurityImage.EMPTY);
        change(partition -> partition);
    }

    /** Lets a mirror have the topic, or releases it. */
    synchronized void mirror(Optional<TopicMirror> mirror) {
        TopicImage topic = image.topics().get(PARTITION.topic()).withMirror(mirror);
        image = new MetadataImage(image.version(), Map.of(topic.name(), topic), Map.of(), 0, SecurityImage.EMPTY);
        change(partition -> partition);
    }

    /** Elects a leader, with these members in the ISR. */
    void elect(int leader, Integer... isr) {
        change(now -> new PartitionImage(
                now.replicas(),
                List.of(),
                List.of(),
                List.of(isr),
                List.of(),
                List.of(),
                leader,
                now.leaderEpoch() + 1,
                now.partitionEpoch() + 1,
                now.lossyEpoch(),
                PartitionImage.AS_TOPIC));
    }

    private CompletableFuture<Void> decide(IsrProposal proposal) {
        return CompletableFuture.runAsync(() -> {
            synchronized (this) {
                PartitionImage now = partition();
                if (!altersIsr || now.partitionEpoch() != proposal.partitionEpoch()) {
                    throw new BrokerException(ErrorCode.INVALID_UPDATE_VERSION, "the partition has changed");
                }
                change(before -> new PartitionImage(
                        before.replicas(),
                        List.of(),
                        List.of(),
                        List.copyOf(proposal.isr().keySet()),
                        List.of(),
                        List.of(),
                        before.leader(),
                        before.leaderEpoch(),
                        before.partitionEpoch() + 1,
                        before.lossyEpoch(),
                        PartitionImage.AS_TOPIC));
            }
        });
    }

    @Override
    public void close() {
        List.copyOf(brokers.keySet()).forEach(this::kill);
    }
}
