package io.minikafka.broker.simulation.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leaves out the fsyncs of one of a single broker's {@link SyncSites} at a time. Power cuts must reveal each. */
@Tag("mutant")
final class SyncMutantsTest {
    /** The journal, the segments, and the files whose content takes the place of another file's. */
    private static final String SITES = System.getProperty(
            "minikafka.syncs",
            "JournalWriter.*\\.journal|FileSupply.clear:journal/|ReplayedLog.*log|SegmentSync.*(log|partition/)|"
                    + ".*\\.log\\.cleaned|.*:(topics\\.json|meta\\.json|compaction-swap|.*-checkpoint)\\.tmp");

    private static final int SEEDS = 20;

    @Test
    void theSimulationFindsEachFsyncThatIsLeftOut(@TempDir Path folder) throws IOException, InterruptedException {
        SimulationJvm jvm = new SimulationJvm(folder, "power-cut,blackout", System.getProperty("java.class.path"));
        Set<String> found = new TreeSet<>();
        Set<String> missed = new TreeSet<>();

        for (int round = 0; round == 0 || (round < SEEDS && !missed.isEmpty()); round++) {
            long seed = Setup.SINGLE.seed(round);
            String others = found.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?!(?:", ")$)"));
            Map<String, String> failures = jvm.runWithoutEachSync(seed, others + "(?:" + SITES + ")");
            failures.forEach((site, failure) -> {
                System.out.println(
                        "seed " + seed + " without " + site + ": " + (failure.isEmpty() ? "passes" : failure));
                (failure.isEmpty() ? missed : found).add(site);
            });
            missed.removeAll(found);
        }

        assertThat(missed).as("the fsyncs that can be left out unnoticed").isEmpty();
        assertThat(found).as("the fsyncs that match %s", SITES).isNotEmpty();
    }
}
