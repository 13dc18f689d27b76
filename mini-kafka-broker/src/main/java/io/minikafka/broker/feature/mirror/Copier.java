package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.feature.mirror.source.SourceConfig;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.LeadershipListener;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Copies the mirrored partitions that this broker leads, and stores the reason if a copy stops. When a mirror ends, it seals the
 * partitions: it aborts their open transactions and flushes their logs.
 *
 * <p>Threads: {@code loop} owns the state, and may wait for the disk. The metadata thread tells it what to copy.
 */
final class Copier implements AutoCloseable {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final EventLoop loop;
    private final TopicRegistry registry;
    private final Bookkeeping bookkeeping;
    private final OpenJobs openJobs;
    private final Function<MirrorImage, Source> sources;
    private final FetchBudget budget = new FetchBudget();
    private final Map<Settings, SourceFetcher> fetchers = new HashMap<>();
    private Map<TopicPartition, PartitionCopy> copies = new LinkedHashMap<>();
    private boolean isRetryDue;
    private volatile boolean isClosed;
    private MetadataImage applied; // owned by the metadata thread; null before the first image

    /** A mirror gets a new fetcher when one of these changes. */
    private record Settings(String mirror, String source, Map<String, String> config, long bytesPerSecond) {
        @Override
        public String toString() {
            return mirror; // the config is secret
        }
    }

    Copier(TargetCluster cluster) {
        this(
                cluster.loop(),
                cluster.registry(),
                cluster.metadata(),
                OpenJobs.of(cluster),
                mirror -> Source.open(SourceConfig.of(mirror.source(), mirror.sourceConfig()), cluster.loop()));
    }

    Copier(
            EventLoop loop,
            TopicRegistry registry,
            MetadataStore metadata,
            OpenJobs openJobs,
            Function<MirrorImage, Source> sources) {
        this.openJobs = openJobs;
        this.loop = loop;
        this.registry = registry;
        this.bookkeeping = new Bookkeeping(metadata, loop, this::finishSoon);
        this.sources = sources;
    }

    /** To be called on the metadata thread, after the registry has got the same image. */
    public void apply(MetadataImage image) {
        if (applied == null) {
            registry.onLeadership(new LateElections());
        }
        applied = image;
        List<PartitionCopy> led = new ArrayList<>();
        for (TopicImage topic : image.topics().values()) {
            for (int i = 0; topic.mirror().isPresent() && i < topic.partitionCount(); i++) {
                registry.find(Access.BROKER, AclOperation.READ, topic.name(), i)
                        .ifPresent(partition -> led.add(copyOf(partition, topic)));
            }
        }
        post(() -> {
            Map<TopicPartition, PartitionCopy> before = copies;
            copies = new LinkedHashMap<>();
            led.forEach(copy -> put(copy, before));
            arrange();
        });
    }

    private PartitionCopy copyOf(Partition partition, TopicImage topic) {
        return new PartitionCopy(
                partition, applied.existingMirror(topic.mirror().orElseThrow().mirror()), topic, openJobs);
    }

    /** Starts the copy of a partition whose replica became leader only after {@link #apply}, because it had to wait for its disk. */
    private final class LateElections implements LeadershipListener {
        @Override
        public void elected(Partition partition, int leaderEpoch) {
            int number = partition.id().partition();
            Optional.ofNullable(applied)
                    .flatMap(image -> image.topic(partition.id().topic()))
                    .filter(topic ->
                            topic.mirror().isPresent() && topic.topicId().equals(partition.topicId()))
                    .filter(topic -> number < topic.partitionCount()
                            && topic.replicas().get(number).leaderEpoch() == leaderEpoch)
                    .map(topic -> copyOf(partition, topic))
                    .ifPresent(copy -> post(() -> {
                        put(copy, copies);
                        arrange();
                    }));
        }

        @Override
        public void deposed(TopicPartition partition) {} // the next image removes the copy
    }

    private void post(Runnable task) {
        if (!isClosed) {
            loop.execute(task);
        }
    }

    /** Keeps the state of a partition whose leadership and mirror are the same as before. */
    private void put(PartitionCopy next, Map<TopicPartition, PartitionCopy> before) {
        PartitionCopy old = before.get(next.partition.id());
        copies.put(next.partition.id(), old != null && old.continuesAs(next) ? old : next);
    }

    /** Gives each fetcher its partitions. */
    private void arrange() {
        assert loop.inEventLoop();
        Map<Settings, List<PartitionCopy>> active = new HashMap<>();
        for (PartitionCopy copy : copies.values()) {
            if (copy.isActive() && !isClosed) {
                MirrorImage mirror = copy.mirror;
                Settings settings =
                        new Settings(mirror.name(), mirror.source(), mirror.sourceConfig(), mirror.bytesPerSecond());
                active.computeIfAbsent(settings, any -> new ArrayList<>()).add(copy);
            }
        }
        List.copyOf(fetchers.keySet()).stream()
                .filter(settings -> !active.containsKey(settings))
                .forEach(settings -> fetchers.remove(settings).close());
        active.forEach((settings, its) -> {
            MirrorImage mirror = its.get(0).mirror;
            fetchers.computeIfAbsent(
                            settings,
                            any -> new SourceFetcher(
                                    loop,
                                    () -> sources.apply(mirror),
                                    budget,
                                    settings.bytesPerSecond,
                                    this::finishSoon))
                    .assign(its);
        });
        finish();
    }

    private void finish() {
        assert loop.inEventLoop();
        if (!isClosed) {
            bookkeeping.run(copies.values());
        }
    }

    private void finishSoon() {
        if (!isRetryDue) {
            isRetryDue = true;
            PeriodicTasks.once(
                    "ending the copies of partitions",
                    () -> {
                        isRetryDue = false;
                        finish();
                    },
                    loop,
                    RETRY_NANOS);
        }
    }

    /** All mirrored partitions that this broker leads, also those that are not confirmed, paused or stopped. */
    public CompletableFuture<List<CopyStatus>> status() {
        return CompletableFuture.supplyAsync(
                () -> copies.values().stream().map(PartitionCopy::status).toList(), loop);
    }

    /** Ends all copying. The caller then stops the loop, before the logs are closed. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            loop.execute(this::arrange);
        }
    }
}
