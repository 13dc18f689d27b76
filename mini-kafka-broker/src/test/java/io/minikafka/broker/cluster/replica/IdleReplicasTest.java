package io.minikafka.broker.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.LogContext;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.NodeRole;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 leads more partitions than it checks in turn. Broker 2 follows them, and fetches only when a test says so. */
final class IdleReplicasTest {
    private static final int SWEEPS = 3;
    private static final int PARTITIONS = SWEEPS * ReplicaChecks.SWEPT_LEADERS;
    private static final Duration LAG = Duration.ofSeconds(5);

    private final ScheduledExecutorService flush = Executors.newScheduledThreadPool(1);
    private final EventLoopGroup loops = ReplicaThreads.newLoops(1);
    private final Set<TopicPartition> proposed = new HashSet<>();
    private Set<Integer> slowDisks = Set.of();
    private MetadataImage image = MetadataImage.EMPTY;
    private long nowMs;
    private int checked;
    private DataFolder folder;
    private LogManager logs;
    private ReplicaManager replicas;
    private TopicRegistry registry;

    @BeforeEach
    void start(@TempDir Path path) throws IOException {
        folder = DataFolder.open(path, 1, FileSystem.local());
        logs = LogManager.open(
                folder,
                new LogContext(
                        folder.files(),
                        BrokerClock.system(),
                        Runnable::run,
                        Duration.ofDays(1),
                        FlushThreads.of(flush)));
        ReplicaContext context = new ReplicaContext(
                1,
                1,
                LAG,
                () -> nowMs,
                () -> true,
                () -> {
                    checked++; // each check of a leader asks once
                    return Set.of();
                },
                () -> 0,
                () -> slowDisks,
                (id, proposal) -> {
                    proposed.add(id);
                    return new CompletableFuture<>();
                },
                new BrokerConnections(Optional.empty()),
                new TokenBucket(Long.MAX_VALUE, 0));
        replicas = new ReplicaManager(context, folder, logs, new ReplicaThreads(loops, Runnable::run, Runnable::run));
        registry = new TopicRegistry(
                logs,
                new TopicDefaults(1, TopicConfig.defaults(Map.of())),
                new InternalConfigs(Map.of()),
                ImmediateEventExecutor.INSTANCE,
                replicas,
                new BucketFeature());
        registry.open(image);
        apply(PartitionImage.create(List.of(1, 2)), Map.of());
        checkAfter(0);
    }

    private void apply(PartitionImage each, Map<Integer, BrokerImage> brokers) {
        TopicImage topic = new TopicImage(
                "orders",
                TopicIds.text(new UUID(1, 1)),
                Collections.nCopies(PARTITIONS, each),
                2,
                Map.of("flush.policy", "os"),
                0);
        MetadataImage before = image;
        image = new MetadataImage(before.version() + 1, Map.of("orders", topic), brokers, 0, SecurityImage.EMPTY);
        registry.apply(before, image);
    }

    @AfterEach
    void stop() {
        replicas.close();
        loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        flush.shutdownNow();
        logs.closeAll();
        folder.close();
    }

    /** Returns how many leaders were checked. */
    private int checkAfter(long ms) {
        nowMs += ms;
        checked = 0;
        replicas.check();
        return checked;
    }

    private Partition partition(int number) {
        return registry.replica(new TopicPartition("orders", number)).orElseThrow();
    }

    /** More than a sweep would find. */
    private List<Partition> half() {
        return registry.partitions().subList(0, PARTITIONS / 2);
    }

    @Test
    void onlyAFewIdleLeadersAreCheckedAtATimeButAllInTurn() {
        assertThat(checkAfter(ReplicaChecks.INTERVAL_MS)).isEqualTo(ReplicaChecks.SWEPT_LEADERS);
        assertThat(proposed).isEmpty();

        for (int i = 0; i < SWEEPS; i++) {
            checkAfter(LAG.toMillis());
        }

        assertThat(proposed).hasSize(PARTITIONS);
    }

    @Test
    void allLeadersAreCheckedOnceWhenADiskBecomesSlow() {
        slowDisks = Set.of(2);

        assertThat(checkAfter(ReplicaChecks.INTERVAL_MS)).isEqualTo(PARTITIONS);
        assertThat(checkAfter(ReplicaChecks.INTERVAL_MS)).isEqualTo(ReplicaChecks.SWEPT_LEADERS);
    }

    @Test
    void aBrokerThatReturnsButDoesNotFetchIsNamedOnTimeInEachPartition() {
        PartitionImage alone = PartitionImage.create(List.of(1, 2)).without(2, 1);
        apply(alone, Map.of());
        checkAfter(ReplicaChecks.INTERVAL_MS);
        BrokerImage back = new BrokerImage(
                2,
                "folder",
                1,
                "localhost",
                9092,
                "",
                MetadataFormat.NEWEST,
                BrokerImage.State.ACTIVE,
                false,
                List.of(),
                NodeRole.COMBINED);

        apply(alone, Map.of(2, back));
        checkAfter(ReplicaChecks.INTERVAL_MS);
        checkAfter(StallWatch.LIMIT_MS);

        assertThat(registry.partitions())
                .hasSize(PARTITIONS)
                .allMatch(replica -> replica.role().stall().isPresent());
    }

    @Test
    void aWriteWaitsForASilentFollowerOnlyForTheLagTime() {
        half().forEach(replica -> replica.append(Batches.batch(1000, "a")));
        checkAfter(LAG.toMillis() - 1);
        assertThat(proposed).isEmpty();

        checkAfter(ReplicaChecks.INTERVAL_MS);

        assertThat(proposed).containsAll(half().stream().map(Partition::id).toList());
    }

    @Test
    void aDeletionWaitsForASilentFollowerOnlyForTheLagTime() {
        half().forEach(replica -> assertThat(replica.role().whenDeleted(1)).isNotDone());
        checkAfter(LAG.toMillis() - 1);

        checkAfter(ReplicaChecks.INTERVAL_MS);

        assertThat(proposed).containsAll(half().stream().map(Partition::id).toList());
    }

    @Test
    void aFollowerThatDisconnectsLeavesTheIsrBeforeTheNextRegularCheck() {
        LeaderRole leader = LeaderRole.of(partition(7));
        leader.fetched(new FollowerFetch(2, 1, 0, 0, -1, 0, 0, FollowerFetch.NO_WAIT), this);

        leader.disconnected(2, this);

        assertThat(checkAfter(Follower.PATIENCE_MS + 1)).isOne();
        assertThat(proposed).containsExactly(partition(7).id());
    }

    @Test
    void heartbeatsAndRepairsLookOnlyAtReplicasThatHaveHadTrouble() {
        assertThat(registry.troubled()).isEmpty();

        partition(7).log().durability().takeOutOfService("the test says so");

        assertThat(registry.troubled()).containsExactly(partition(7));
        assertThat(registry.offlineReplicas()).containsExactly(partition(7).id());
    }
}
