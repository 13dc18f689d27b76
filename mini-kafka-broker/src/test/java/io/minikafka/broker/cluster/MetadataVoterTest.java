package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.storage.DataFolder;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MetadataVoterTest {
    private static final List<String> FILES = List.of("raft-meta", "log_1-9", "log_inprogress_10");

    private final FaultyDisk disk = new FaultyDisk();
    private final MemoryQuorum quorum = new MemoryQuorum();

    @AfterEach
    void close() {
        quorum.close();
    }

    private MetadataVoter voter(DataFolder folder) {
        ClusterContext context = new ClusterContext(
                1, null, null, null, ImmediateEventExecutor.INSTANCE, Optional.empty(), true, null, null);
        return new MetadataVoter(context, folder, quorum, null, image -> {}, reason -> {});
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void aCrashDuringTheDeletionOfTheLogLeavesAllOfItOrNothing(int changes, @TempDir Path data) throws IOException {
        try (DataFolder folder = DataFolder.open(data, 1, disk)) {
            Path log = Files.createDirectory(data.resolve("quorum"));
            for (String name : FILES) {
                Files.createFile(log.resolve(name));
            }

            disk.stopAfter(changes);
            voter(folder).removed();
            disk.goOn();
            try (MetadataVoter restarted = voter(folder)) {
                restarted.recover();

                assertThat(FILES).allMatch(name -> Files.exists(log.resolve(name)) == restarted.hasLog());
                assertThat(data.resolve("quorum.removed")).doesNotExist();
            }
        }
    }
}
