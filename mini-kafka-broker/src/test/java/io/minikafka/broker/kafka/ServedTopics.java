package io.minikafka.broker.kafka;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.LogContext;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.DiskThreads;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TestTopicRegistry;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

/** Topics with logs in a folder, without a broker around them. Everything happens on the thread of the test, so no log is synced. */
final class ServedTopics implements AutoCloseable {
    final FileSystem files = FileSystem.local();
    TopicRegistry registry;
    private final Path path;
    private final Executor disk;
    private DataFolder folder;
    private LogManager logs;
    private MetadataImage image = new MetadataImage(Map.of(), 0);
    private long lastId;

    ServedTopics(Path path) {
        this(path, Runnable::run);
    }

    /** With {@code disk} as the appender threads and the flush threads. */
    ServedTopics(Path path, Executor disk) {
        this.path = path;
        this.disk = disk;
        open();
    }

    private void open() {
        folder = DataFolder.open(path, 1, FileSystem.local());
        FlushThreads flush = new FlushThreads() {
            @Override
            public void execute(Runnable task) {
                disk.execute(task);
            }

            @Override
            public Future<?> schedule(Runnable task, long delayMs) {
                return FlushThreads.NONE.schedule(task, delayMs);
            }
        };
        BrokerClock clock = BrokerClock.system();
        logs = LogManager.open(
                folder,
                new LogContext(files, clock, Runnable::run, Duration.ofDays(1), flush)
                        .forBroker(clock, new DiskThreads(Runnable::run), new DiskThreads(disk)));
        registry = TestTopicRegistry.ofSingleBroker(
                logs,
                TopicConfig.defaults(Map.of("log.flush.policy", "os")),
                new InternalConfigs(Map.of()),
                ImmediateEventExecutor.INSTANCE);
        registry.open(image);
    }

    /** As a broker that is started again. */
    void reopen() {
        close();
        open();
    }

    /** Creates a topic, or gives it so many partitions. Returns its id. */
    UUID create(String name, int partitions) {
        return create(name, partitions, Map.of());
    }

    UUID create(String name, int partitions, Map<String, String> configs) {
        Optional<TopicImage> topic = image.topic(name);
        lastId++;
        String id = topic.map(TopicImage::topicId).orElseGet(() -> TopicIds.text(new UUID(1, lastId)));
        change(name, Optional.of(new TopicImage(name, id, partitions, 1, configs, 0)));
        return TopicIds.uuid(id);
    }

    void delete(String name) {
        change(name, Optional.empty());
    }

    private void change(String name, Optional<TopicImage> topic) {
        Map<String, TopicImage> topics = new HashMap<>(image.topics());
        topics.remove(name);
        topic.ifPresent(image -> topics.put(name, image));
        MetadataImage next = new MetadataImage(topics, 0);
        registry.apply(image, next);
        image = next;
    }

    /** Appends a batch of so many records. */
    static void append(Partition partition, int records) {
        partition.append(
                Batches.batch(1000, Collections.nCopies(records, "value").toArray(String[]::new)));
    }

    @Override
    public void close() {
        logs.closeAll();
        folder.close();
    }
}
