package io.minikafka.broker.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.replica.HighWatermarks.Checkpoint;
import io.minikafka.broker.disk.Checkpoints;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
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
                    .store(new Checkpoint(
                            Map.of(
                                    new TopicPartition("orders", 0),
                                    known,
                                    new TopicPartition("orders", 1),
                                    HighWatermark.NONE),
                            Set.of("a")));

            assertThat(new HighWatermarks(folder).load())
                    .isEqualTo(new Checkpoint(Map.of(new TopicPartition("orders", 0), known), Set.of("a")));
        }
        assertThat(Files.readString(data.resolve("replication-offset-checkpoint")))
                .isEqualTo(Checkpoints.of("orders 0 7"));
        assertThat(Files.readString(data.resolve("replication-epoch-checkpoint")))
                .isEqualTo(Checkpoints.of("!id:a 0 0", "orders 0 3"));
    }

    @Test
    void noChangedBitIsBelieved() throws IOException {
        Map<TopicPartition, HighWatermark> stored = Map.of(new TopicPartition("orders", 0), new HighWatermark(70, 3));
        Path file = data.resolve("replication-offset-checkpoint");
        try (DataFolder folder = DataFolder.open(data, 1, FileSystem.local());
                CapturedLog said = new CapturedLog()) {
            new HighWatermarks(folder).store(new Checkpoint(stored, Set.of()));
            byte[] intact = Files.readAllBytes(file);

            for (int bit = 0; bit < 8 * "0\n2\norders 0 70\n".length(); bit++) {
                byte[] changed = intact.clone();
                changed[bit / 8] ^= (byte) (1 << (bit % 8));
                Files.write(file, changed);

                assertThat(new HighWatermarks(folder).load().known())
                        .as("bit %s", bit)
                        .isEmpty();
            }
            assertThat(said.warnings()).anyMatch(warning -> warning.contains("its checksum is wrong"));

            // As an earlier release writes it again.
            Files.writeString(file, "0\n2\n!checksum 0 1\norders 0 70\n");
            assertThat(new HighWatermarks(folder).load().of(new TopicPartition("orders", 0), "any id"))
                    .isEqualTo(new HighWatermark(70, 3));
        }
    }
}
