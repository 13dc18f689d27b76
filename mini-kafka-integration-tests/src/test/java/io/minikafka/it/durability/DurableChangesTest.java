package io.minikafka.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.it.durability.Simulation.Series;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link PowerCutAtResponse} for each of the {@link Changes}, and {@link InterruptedDeletion} at each step. */
@Timeout(3_600)
final class DurableChangesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void onOneBroker(Series series) throws IOException, InterruptedException {
        run(series, 1);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void onThreeBrokers(Series series) throws IOException, InterruptedException {
        run(series, 3);
    }

    private void run(Series series, int brokers) throws IOException, InterruptedException {
        for (long seed : Seeds.range(1).stream().toArray()) {
            Path own = Files.createDirectory(folder.resolve("seed" + seed));
            if (brokers > 1 && series == Series.CHANGES) {
                ClusterKey.make(own.resolve(Simulation.CLUSTER_KEY), own.resolve("cluster.pem"));
            }

            List<String> outcomes = new Simulation(own, seed, brokers).outcomes(series);

            assertThat(outcomes).isNotEmpty();
            assertThat(outcomes.stream().filter(outcome -> !outcome.startsWith(Simulation.PASSED)))
                    .as("replay it with %s", Seeds.replay(seed))
                    .isEmpty();
        }
    }
}
