package io.minikafka.broker.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.TestLogs;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.acl.AclOperation;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What readers and retention see of transactions. */
final class PartitionTransactionsTest {
    private static final Map<String, String> CONFIGS =
            Map.of("segment.bytes", "1024", "retention.bytes", "1", "flush.policy", "os");
    private static final MetadataImage ORDERS = new MetadataImage(
            Map.of("orders", new TopicImage("orders", TopicIds.text(new UUID(1, 1)), 1, 1, CONFIGS, 0)), 0);

    @TempDir
    private Path data;

    private final EventExecutor owner = new DefaultEventExecutor();
    private final AtomicInteger woken = new AtomicInteger();
    private DataFolder folder;
    private LogManager logs;
    private Partition partition;

    @BeforeEach
    void open() {
        folder = DataFolder.open(data, 1, FileSystem.local());
        logs = LogManager.open(folder, TestLogs.context(FileSystem.local(), BrokerClock.system(), Runnable::run));
        TopicRegistry registry = TestTopicRegistry.ofSingleBroker(
                logs, TopicConfig.defaults(Map.of()), new InternalConfigs(Map.of()), owner);
        registry.open(ORDERS);
        partition = registry.partition(Access.BROKER, AclOperation.READ, "orders", 0);
    }

    @AfterEach
    void close() {
        owner.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
        logs.closeAll();
        folder.close();
    }

    private void begin(long producerId) {
        List<TransactionGuard> guards = partition.transactions().guard(producerId, (short) 0, 2).stream()
                .toList();
        partition.append(Batches.transactional(producerId, 0, 0, "v"), Runnable::run, guards);
    }

    private void end(long producerId) {
        partition.appendMarker(new TransactionMarker(producerId, (short) 1, true, 0, 2));
    }

    @Test
    void committedReadersAreWokenWhenTheStableOffsetMovesAndNotByEachAppend() {
        partition.addWaiter(woken::incrementAndGet, IsolationLevel.READ_COMMITTED);
        begin(7);
        partition.addWaiter(woken::incrementAndGet, IsolationLevel.READ_COMMITTED);
        woken.set(0);

        partition.append(Batches.batch(5, "plain"));
        begin(8);
        end(8);
        assertThat(woken).hasValue(0);

        end(7);
        assertThat(woken).hasPositiveValue();
        assertThat(partition.lastStableOffset()).isEqualTo(partition.highWatermark());
    }

    @Test
    void otherReadersAreWokenByEachAppend() {
        begin(7);
        partition.addWaiter(woken::incrementAndGet);

        partition.append(Batches.batch(5, "plain"));

        assertThat(woken).hasValue(1);
    }

    @Test
    void retentionStopsAtAnOpenTransaction() {
        partition.append(Batches.batch(5, "x".repeat(900)));
        begin(7);
        for (int i = 0; i < 5; i++) {
            partition.append(Batches.batch(5, "x".repeat(900)));
        }
        partition.log().applyRetention(partition.lastStableOffset());
        assertThat(partition.logStartOffset()).isEqualTo(1);

        end(7);
        partition.log().applyRetention(partition.lastStableOffset());
        assertThat(partition.logStartOffset()).isGreaterThan(1);
    }
}
