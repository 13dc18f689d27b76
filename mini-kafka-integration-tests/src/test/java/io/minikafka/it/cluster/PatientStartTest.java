package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.TestCluster;
import io.minikafka.broker.metadata.MetadataChange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker that starts waits for the controller for longer than the request of a client does. */
@Timeout(120)
final class PatientStartTest {
    private static final Duration PATIENCE_OF_A_REQUEST = Duration.ofSeconds(10);

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    void theTopicOfTheGroupsIsCreatedWhenTheControllerCanDecideAgain() {
        try (TestCluster cluster = new TestCluster(folder, 1, Map.of())) {
            AtomicLong firstNanos = new AtomicLong();
            cluster.quorum().failAppends(entry -> {
                if (entry.changes().stream().noneMatch(MetadataChange.PutTopic.class::isInstance)) {
                    return false;
                }
                firstNanos.compareAndSet(0, System.nanoTime());
                return System.nanoTime() - firstNanos.get()
                        < PATIENCE_OF_A_REQUEST.plusSeconds(1).toNanos();
            });

            cluster.start(1);

            assertThat(cluster.quorum().image().topics()).containsKey("__consumer_offsets");
        }
    }
}
