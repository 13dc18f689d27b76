package io.minikafka.broker.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.TestLogs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TopicRegistryTest {
    private static final MetadataImage NONE = new MetadataImage(Map.of(), 0);
    private static final MetadataImage ORDERS = new MetadataImage(
            Map.of("orders", new TopicImage("orders", TopicIds.text(new UUID(1, 1)), 1, 1, Map.of(), 0)), 0);

    @TempDir
    Path path;

    private final FaultyDisk disk = new FaultyDisk();
    private final EventExecutor owner = new DefaultEventExecutor();
    private DataFolder folder;
    private LogManager logs;
    private TopicRegistry registry;

    @BeforeEach
    void open() {
        folder = DataFolder.open(path, 1, disk);
        logs = LogManager.open(folder, TestLogs.context(disk, BrokerClock.system(), Runnable::run));
        registry = TestTopicRegistry.ofSingleBroker(
                logs, TopicConfig.defaults(Map.of()), new InternalConfigs(Map.of()), owner);
        registry.open(NONE);
    }

    @AfterEach
    void close() {
        owner.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        logs.closeAll();
        folder.close();
    }

    /** An fsync takes 10 ms on a busy disk, and many tools create hundreds of partitions at once. */
    @Test
    void manyNewPartitionsShareTheirFsyncs() {
        MetadataImage many = new MetadataImage(
                IntStream.range(0, 20)
                        .mapToObj(i -> new TopicImage("t" + i, TopicIds.text(new UUID(1, i)), 3, 1, Map.of(), 0))
                        .collect(Collectors.toMap(TopicImage::name, topic -> topic)),
                0);
        disk.takeForced();

        owner.submit(() -> registry.apply(NONE, many)).syncUninterruptibly();

        String data = path.getFileName().toString();
        assertThat(registry.partitions()).hasSize(60);
        assertThat(disk.takeForced())
                .as(
                        "the topic ids, their file's name, the new folders, and once for each data folder its first checkpoint")
                .containsExactly("topic-id-checkpoint.tmp", data, data, "recovery-point-offset-checkpoint.tmp", data);
        logs.checkpoint();
        assertThat(disk.takeForced())
                .as("logs without records have nothing to lose")
                .containsExactly("recovery-point-offset-checkpoint.tmp", data);
        owner.submit(() -> registry.apply(many, NONE)).syncUninterruptibly();
        assertThat(disk.takeForced())
                .as("here, each folder is deleted before the next one is renamed, and leaves the checkpoint")
                .containsOnly(data, "recovery-point-offset-checkpoint.tmp");
    }

    @Test
    void onlyItsOwnerChangesWhatIsServed() {
        assertThatThrownBy(() -> registry.apply(NONE, ORDERS)).isInstanceOf(AssertionError.class);
        assertThat(registry.partitionCount("orders")).isZero();

        owner.submit(() -> registry.apply(NONE, ORDERS)).syncUninterruptibly();

        Partition partition = registry.partition(Access.BROKER, AclOperation.READ, "orders", 0);
        TopicConfig config = TopicConfig.of("orders", Map.of(), TopicConfig.defaults(Map.of()));
        assertThatThrownBy(() -> partition.reconfigure(config)).isInstanceOf(AssertionError.class);
    }

    /** When a broker ends, another one may have to lead hundreds of partitions, and clients wait for each. */
    @Test
    void aNewLeaderServesItsPartitionWhileOthersStillGetTheirRoles() {
        MetadataImage before = ordersInEpoch(0);
        MetadataImage after = ordersInEpoch(1);
        NewLeader roles = new NewLeader();
        TopicRegistry member = new TopicRegistry(
                logs,
                new TopicDefaults(1, TopicConfig.defaults(Map.of())),
                new InternalConfigs(Map.of()),
                owner,
                roles,
                new BucketFeature());
        member.open(before);
        List<TopicPartition> served = new ArrayList<>();
        roles.beforeSecond = () -> served.add(
                member.partition(Access.BROKER, AclOperation.WRITE, "orders", 0).id());

        owner.submit(() -> member.apply(before, after)).syncUninterruptibly();

        assertThat(served).containsExactly(new TopicPartition("orders", 0));
    }

    private static MetadataImage ordersInEpoch(int epoch) {
        PartitionImage partition = new PartitionImage(
                List.of(1, 2),
                List.of(),
                List.of(),
                List.of(1, 2),
                List.of(),
                List.of(),
                2 - epoch,
                epoch,
                epoch,
                -1,
                PartitionImage.AS_TOPIC);
        TopicImage topic = ORDERS.existing("orders").withReplicas(List.of(partition, partition));
        return new MetadataImage(Map.of("orders", topic), 0);
    }

    /** Leads all partitions from epoch 1 on. */
    private static final class NewLeader implements ReplicaRoles {
        private final Set<Partition> led = new HashSet<>();
        private Runnable beforeSecond = () -> {};

        @Override
        public void apply(MetadataImage image) {}

        @Override
        public boolean isReplica(PartitionImage partition) {
            return true;
        }

        @Override
        public boolean assign(Partition replica, TopicImage topic) {
            int number = replica.id().partition();
            if (topic.replicas().get(number).leaderEpoch() == 0) {
                return false;
            }
            if (number == 1) {
                beforeSecond.run();
            }
            return led.add(replica);
        }

        @Override
        public boolean leads(Partition replica) {
            return led.contains(replica);
        }

        @Override
        public void onDelayed(Consumer<String> listener) {}

        @Override
        public void remove(Partition replica) {}

        @Override
        public OptionalInt replicaIn(String rack, PartitionImage partition) {
            return OptionalInt.empty();
        }

        @Override
        public BrokerException refusal(TopicPartition id, PartitionImage partition) {
            return BrokerException.ofElement(ErrorCode.NOT_LEADER_OR_FOLLOWER, id + " is led by another broker");
        }
    }
}
