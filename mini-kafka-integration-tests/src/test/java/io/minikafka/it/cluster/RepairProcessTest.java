package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.ProcessCluster;
import io.minikafka.doubles.RawClient;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes with the default settings. The files of the preferred leader are damaged while it is stopped. */
@Timeout(300)
@Tag("process")
@Tag("black-box")
final class RepairProcessTest {
    @TempDir
    private Path folder;

    private ProcessCluster cluster;

    @BeforeEach
    void start() {
        cluster = new ProcessCluster(folder, FreePorts.choose(3));
        cluster.start(1, 2, 3);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void itCopiesTheRecordsAgainAndThenLeads() throws IOException {
        try (RawClient client = cluster.process(2).connect()) {
            DamagedTopic oldest = new DamagedTopic(folder, "oldest").write(client);
            DamagedTopic traceless = new DamagedTopic(folder, "traceless").write(client);
            DamagedTopic middle = new DamagedTopic(folder, "middle").write(client);
            DamagedTopic bit = new DamagedTopic(folder, "bit").write(client);
            cluster.stop(1);
            Files.delete(oldest.segment(1, 0));
            Files.delete(oldest.segment(1, 20));
            traceless.deleteWithIndexes(1, 0);
            Files.delete(middle.segment(1, 40));
            bit.flip(1, 20, 100);

            cluster.start(1);

            for (DamagedTopic topic : List.of(oldest, traceless, middle, bit)) {
                await().atMost(DamagedTopic.LIMIT)
                        .until(() -> client.call("metadata", "{topics:['" + topic.name() + "']}")
                                        .result()
                                        .at("/topics/0/partitions/0/leader")
                                        .asInt()
                                == 1);
                topic.awaitEqualReplicas();
                assertThat(topic.read(client)).isEqualTo(DamagedTopic.VALUES);
            }
        }
    }
}
