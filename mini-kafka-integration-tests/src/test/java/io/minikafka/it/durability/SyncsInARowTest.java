package io.minikafka.it.durability;

import io.minikafka.it.durability.Simulation.Series;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link SyncsInARow}. {@link EveryChangeHasACaseTest} makes sure that no method is left out. */
@Timeout(3_600)
final class SyncsInARowTest {
    @TempDir
    private Path folder;

    @Test
    void routinesOfOneBroker() throws IOException, InterruptedException {
        new Simulation(folder, 1, 1).requireSuccess(Series.SYNCS_OF_ROUTINES);
    }

    @Tag("disk")
    @Test
    void routinesOfThreeBrokers() throws IOException, InterruptedException {
        new Simulation(folder, 1, 3).requireSuccess(Series.SYNCS_OF_ROUTINES);
    }

    @Tag("disk")
    @Test
    void changesOnOneBroker() throws IOException, InterruptedException {
        new Simulation(folder, 1, 1).requireSuccess(Series.SYNCS_OF_CHANGES);
    }

    @Tag("disk")
    @Test
    void changesOnThreeBrokers() throws IOException, InterruptedException {
        new Simulation(folder, 1, 3).requireSuccess(Series.SYNCS_OF_CHANGES);
    }
}
