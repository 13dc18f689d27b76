package io.minikafka.broker.start;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.cluster.ClusterMode;
import io.minikafka.broker.cluster.retention.ClockBehindFile;
import io.minikafka.broker.cluster.retention.ClusterClock;
import io.minikafka.broker.cluster.retention.ReportExchange;
import io.minikafka.broker.cluster.retention.RetentionAgreement;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.cleaner.OtherReplicas;
import io.minikafka.broker.metrics.RetentionMetrics;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.SharedRetention;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeRetention;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Builds what keeps a broker of a cluster from deleting data that the other brokers would keep.
 *
 * <p>Threads: the one that starts the broker.
 */
final class RetentionStart {
    private static final Duration ROUNDS = Duration.ofSeconds(2);
    private static final Duration UPDATES = Duration.ofMillis(500);

    private final PeriodicTasks periodic;
    private final EventExecutor loop;
    private final ClusterClock clock;
    private final ClockBehindFile behind;
    private final ReportExchange exchange;

    /** The broker answers the others from now on, because they may start at the same time. */
    RetentionStart(StartContext start, DataFolder folder, ClusterMode mode, EventExecutor loop) throws IOException {
        this.periodic = start.threads.periodic();
        this.loop = loop;
        this.clock = (ClusterClock) start.clock;
        this.behind = ClockBehindFile.load(folder.files(), folder.path());
        RetentionAgreement agreement = new RetentionAgreement(clock, start.ageClock, behind);
        ReportExchange.Self self =
                new ReportExchange.Self(start.config.brokerId(), folder::clusterId, settings(start.config));
        this.exchange = new ReportExchange(self, clock, mode.metadata()::image, mode.newPeers(), agreement);
        start.dispatcher.with(
                ApiMethod.DESCRIBE_RETENTION,
                Handler.<DescribeRetention.Request, DescribeRetention.Result>of(
                        (access, request) -> CompletableFuture.supplyAsync(exchange::answer, loop)));
        start.metrics.with(new RetentionMetrics(self.settings().keySet(), agreement));
    }

    private static Map<String, String> settings(BrokerConfig config) {
        Map<Lifetime, Duration> lifetimes = new EnumMap<>(Lifetime.class);
        lifetimes.put(Lifetime.COMMITTED_OFFSETS, config.groups().expiry().retention());
        lifetimes.put(
                Lifetime.TRANSACTIONAL_IDS, config.transactions().coordinator().expiration());
        lifetimes.put(Lifetime.PRODUCER_IDS, config.producerIdExpiration());
        config.bucket().ifPresent(bucket -> lifetimes.put(Lifetime.RESTORE_POINTS, bucket.history()));
        Map<String, String> settings = SharedRetention.settingsOf(config.topicDefaults());
        lifetimes.forEach((kind, time) -> settings.put(kind.setting, Long.toString(time.toMillis() / kind.unitMs)));
        return settings;
    }

    /** Returns after the first comparison, so that the logs are opened with the time and the retention of the cluster. */
    void compare(TopicRegistry unopened, EventExecutor storage) {
        periodic.schedule("comparison of retention", exchange::beginRound, loop, Duration.ZERO, ROUNDS);
        exchange.awaitFirst();
        periodic.schedule("file clock-behind", behind::store, storage, Duration.ZERO, ROUNDS);
        unopened.retain(clock.retention());
    }

    /** Applies the later comparisons to the open logs. */
    void update(TopicRegistry registry, EventExecutor metadataThread) {
        periodic.schedule(
                "retention of the cluster", () -> registry.retain(clock.retention()), metadataThread, UPDATES, UPDATES);
    }

    /** Keeps tombstones while this broker's time may be ahead, because their stored delete horizons have no margin. */
    OtherReplicas guard(OtherReplicas others) {
        return (partition, offset) -> clock.retention().marginMs() > 0
                ? CompletableFuture.completedFuture(false)
                : others.haveCompacted(partition, offset);
    }
}
