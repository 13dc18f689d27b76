package io.minikafka.broker.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.feature.bucket.BucketFeature;
import io.minikafka.broker.log.LogContext;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MirrorCommand;
import io.minikafka.broker.metadata.MirrorHistory;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.ReplicaRoles;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real logs and metadata, and a source whose answers the test gives. */
@Timeout(60)
abstract class CopierTestBase {
    @TempDir
    Path path;

    final EventExecutor owner = new DefaultEventExecutor();
    final EventLoop loop = new DefaultEventLoop();
    final FakeSource source = new FakeSource();
    final Roles roles = new Roles();
    private DataFolder folder;
    private LogManager logs;
    private TopicRegistry registry;
    LocalMetadata metadata;
    volatile Copier copier;
    volatile CompletableFuture<Long> firstOpenJob = CompletableFuture.completedFuture(Long.MAX_VALUE);
    long createdMs; // of the topic

    @BeforeEach
    void open() {
        FileSystem files = FileSystem.local();
        folder = DataFolder.open(path, 1, files);
        logs = LogManager.open(
                folder,
                new LogContext(files, BrokerClock.system(), Runnable::run, Duration.ofDays(1), FlushThreads.of(owner)));
        registry = new TopicRegistry(
                logs,
                new TopicDefaults(1, TopicConfig.defaults(Map.of())),
                new InternalConfigs(Map.of()),
                owner,
                roles,
                new BucketFeature());
        registry.open(MetadataImage.EMPTY);
        metadata = new LocalMetadata(files, path.resolve("topics.json"), owner);
        copier = newCopier();
        metadata.onChange(registry::apply);
        metadata.onChange((before, after) -> copier.apply(after));
    }

    @AfterEach
    void close() {
        copier.close();
        owner.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        loop.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        logs.closeAll();
        folder.close();
        assertThat(source.unreleased).hasValue(0);
    }

    private Copier newCopier() {
        return new Copier(loop, registry, metadata, (mirror, partition) -> firstOpenJob, mirror -> source);
    }

    /** As after a restart, or a new election here: all that was only in memory is gone. */
    void restartCopier() throws InterruptedException {
        copier.close();
        loop.submit(source.fetches::clear).sync();
        owner.submit(() -> {
                    copier = newCopier();
                    copier.apply(metadata.image());
                })
                .sync();
    }

    void mirror(int partitions, long bytesPerSecond, long sinceMs) {
        mirror(partitions, bytesPerSecond, sinceMs, Map.of());
    }

    void mirror(int partitions, long bytesPerSecond, long sinceMs, Map<String, String> configs) {
        MirrorImage mirror = new MirrorImage(
                "move",
                "source:9092",
                Map.of(),
                "there",
                "",
                sinceMs,
                bytesPerSecond,
                "",
                false,
                MirrorState.RUNNING,
                false,
                false,
                false,
                1,
                1,
                MirrorHistory.EMPTY);
        metadata.submit(new MirrorCommand.Create(mirror, 1L << 40)).join();
        TopicImage topic = new TopicImage("orders", TopicIds.text(new UUID(1, 1)), partitions, 1, configs, createdMs)
                .withMirror(Optional.of(new TopicMirror("move", "first", true, Map.of())));
        metadata.submit(new MetadataCommand.CreateTopic(topic)).join();
    }

    void change(MirrorState next) {
        metadata.decide(image -> new MirrorCommand.ChangeState(image.existingMirror("move"), next, false, false, 2))
                .join();
    }

    Partition partition(int number) {
        return registry.replica(new TopicPartition("orders", number)).orElseThrow();
    }

    CopyStatus status(int partition) {
        return copier.status().join().get(partition);
    }

    String storedStop(int partition) {
        until(() -> stops().containsKey(partition));
        return stops().get(partition);
    }

    Map<Integer, String> stops() {
        return metadata.image().existing("orders").mirror().orElseThrow().stopped();
    }

    static void until(BooleanSupplier condition) {
        await().pollInterval(Duration.ofMillis(5)).until(condition::getAsBoolean);
    }

    static void fail(FakeSource.Fetch fetch) {
        fetch.result.completeExceptionally(new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "another one leads"));
    }

    static RecordBatchBuilder builder(String... values) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[values[0].length() + 256], Compression.NONE);
        for (String value : values) {
            builder.append(1_000, null, value.getBytes(StandardCharsets.UTF_8), List.of());
        }
        return builder;
    }

    static ByteBuffer batch(long offset, String... values) {
        return builder(values).build(-1, (short) -1, -1).putLong(RecordBatch.BASE_OFFSET_AT, offset);
    }

    static ByteBuffer join(ByteBuffer first, ByteBuffer second) {
        return ByteBuffer.allocate(first.remaining() + second.remaining())
                .put(first.duplicate())
                .put(second.duplicate())
                .flip();
    }

    static final class Roles implements ReplicaRoles {
        volatile boolean leads = true;
        volatile Consumer<String> onDelayed;

        @Override
        public void apply(MetadataImage image) {}

        @Override
        public boolean isReplica(PartitionImage partition) {
            return true;
        }

        @Override
        public boolean assign(Partition replica, TopicImage topic) {
            return leads;
        }

        @Override
        public boolean leads(Partition replica) {
            return leads;
        }

        @Override
        public void onDelayed(Consumer<String> listener) {
            onDelayed = listener;
        }

        @Override
        public void remove(Partition replica) {}

        @Override
        public OptionalInt replicaIn(String rack, PartitionImage partition) {
            return OptionalInt.empty();
        }

        @Override
        public BrokerException refusal(TopicPartition id, PartitionImage partition) {
            return ALONE.refusal(id, partition);
        }
    }
}
