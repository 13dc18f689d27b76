package io.minikafka.it.durability;

import io.minikafka.it.durability.Simulation.Series;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link PowerCutAtResponse} for each of the {@link Changes}, and {@link InterruptedDeletion} at each step. */
@Timeout(3_600)
final class DurableChangesTest {
    @TempDir
    private Path folder;

    @Test
    void onOneBroker() throws IOException, InterruptedException {
        run(Series.CHANGES, 1);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"TOPIC_DELETION_WITH_EACH_LOSS", "RECORD_DELETION_WITH_EACH_LOSS"})
    void onOneBrokerWithEachLossAtEachStep(Series series) throws IOException, InterruptedException {
        run(series, 1);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"CHANGES", "TOPIC_DELETION", "RECORD_DELETION"})
    void onThreeBrokers(Series series) throws IOException, InterruptedException {
        run(series, 3);
    }

    private void run(Series series, int brokers) throws IOException, InterruptedException {
        for (long seed : Seeds.range(1).stream().toArray()) {
            Path own = Files.createDirectory(folder.resolve("seed" + seed));
            new Simulation(own, seed, brokers).requireSuccess(series);
        }
    }
}
