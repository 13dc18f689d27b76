package io.minikafka.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.TestLogs;
import io.minikafka.broker.metadata.LocalMetadata;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.TestTopicRegistry;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.error.BrokerException;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InternalTopicLogsTest {
    private static final String REFUSAL = "The state cannot be written";
    private static final List<StateRecord> RECORDS = List.of(new StateRecord(new byte[1], Optional.empty()));

    @TempDir
    private Path path;

    private final FaultyDisk disk = new FaultyDisk();

    @Test
    void eachPartitionThatCannotBeWrittenIsLoggedOnce() {
        try (DataFolder folder = DataFolder.open(path, 1, disk);
                CapturedLog log = new CapturedLog()) {
            LogManager logs = LogManager.open(folder, TestLogs.context(disk, BrokerClock.system(), Runnable::run));
            InternalTopicLogs topic = open(logs);
            disk.failWrite(file -> !file.getParent().endsWith("state-0"));

            for (int i = 0; i < 3; i++) {
                topic.log(0, 0).append(RECORDS);
                assertThatThrownBy(() -> topic.log(1, 0).append(RECORDS)).isInstanceOf(BrokerException.class);
                assertThatThrownBy(() -> topic.log(2, 0).append(RECORDS)).isInstanceOf(BrokerException.class);
            }
            logs.closeAll();

            assertThat(log.warnings())
                    .filteredOn(line -> line.startsWith(REFUSAL))
                    .satisfiesExactly(
                            first -> assertThat(first).contains("state-1"),
                            second -> assertThat(second).contains("state-2"));
        }
    }

    private InternalTopicLogs open(LogManager logs) {
        ImmediateEventExecutor owner = ImmediateEventExecutor.INSTANCE;
        TopicRegistry registry = TestTopicRegistry.ofSingleBroker(
                logs, TopicConfig.defaults(Map.of()), new InternalConfigs(Map.of()), owner);
        TopicImage state =
                new TopicImage("state", TopicIds.text(new UUID(1, 1)), 3, 1, Map.of("flush.policy", "os"), 0);
        registry.open(new MetadataImage(Map.of("state", state), 0));
        PartitionLeaders leaders = new PartitionLeaders(1, new LocalMetadata(disk, path.resolve("topics.json"), owner));
        return new InternalTopicLogs(registry, leaders, "state", BrokerClock.system(), REFUSAL);
    }
}
