package io.minikafka.broker.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HighWatermarksTest {
    @TempDir
    Path data;

    @Test
    void replicasWithoutCommittedRecordsAreLeftOut() throws Exception {
        HighWatermark known = new HighWatermark(7, 3);
        try (DataFolder folder = DataFolder.open(data, 1, FileSystem.local())) {
            new HighWatermarks(folder)
                    .store(Map.of(
                            new TopicPartition("orders", 0),
                            known,
                            new TopicPartition("orders", 1),
                            HighWatermark.NONE));

            assertThat(new HighWatermarks(folder).load()).isEqualTo(Map.of(new TopicPartition("orders", 0), known));
        }
        assertThat(Files.readString(data.resolve("replication-offset-checkpoint")))
                .isEqualTo("0\n1\norders 0 7\n");
        assertThat(Files.readString(data.resolve("replication-epoch-checkpoint")))
                .isEqualTo("0\n1\norders 0 3\n");
    }
}
