package io.minikafka.quorum;

import io.minikafka.quorum.HeldChange.Change;
import io.minikafka.quorum.HeldChange.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The voters elect a controller again, at whatever step of a change of the voters they were killed. */
@Timeout(300)
@Tag("slow")
final class InterruptedChangeTest {
    private static final Change SECOND_COMES = new Change(List.of(1), List.of(1, 2), List.of());
    private static final Change SECOND_GOES = new Change(List.of(1, 2), List.of(1), List.of());
    private static final Change THIRD_COMES = new Change(List.of(1, 2), List.of(1, 2, 3), List.of());
    private static final Change THIRD_GOES = new Change(List.of(1, 2, 3), List.of(1, 2), List.of());
    private static final Change FOURTH_REPLACES = new Change(List.of(1, 2, 3), List.of(1, 2, 3, 4), List.of(3));

    /** Longer than a voter needs to give up an election, or to win it alone. */
    private static final Duration A_WHILE = Duration.ofSeconds(3);

    @TempDir
    private Path folder;

    /**
     * @param writers have the entry in their files when all are killed
     * @param early run for a while and are killed again, before all return
     */
    record Crash(Change change, Entry entry, List<Integer> writers, List<Integer> early) {}

    @BeforeAll
    static void installHooks() {
        HeldChange.installHooks();
    }

    @AfterAll
    static void removeHooks() {
        HeldChange.removeHooks();
    }

    /** One for each reason why Ratis alone would withhold the vote. */
    static Stream<Crash> crashesThatNeedTheChangingVoter() {
        return Stream.of(
                new Crash(SECOND_COMES, Entry.JOINT, List.of(1, 2), List.of(1)),
                new Crash(SECOND_COMES, Entry.JOINT, List.of(1), List.of(1)),
                new Crash(SECOND_GOES, Entry.JOINT, List.of(1, 2), List.of()),
                new Crash(SECOND_GOES, Entry.JOINT, List.of(2), List.of()),
                new Crash(FOURTH_REPLACES, Entry.JOINT, List.of(1, 2, 4), List.of()));
    }

    static Stream<Crash> allCrashes() {
        List<Crash> crashes = new ArrayList<>();
        for (Change change : List.of(SECOND_COMES, SECOND_GOES, THIRD_COMES, THIRD_GOES, FOURTH_REPLACES)) {
            for (Entry entry : Entry.values()) {
                List<Integer> recipients = change.recipients(entry);
                for (List<Integer> writers : recipients.size() == 1 ? List.of(recipients) : subsets(recipients)) {
                    subsets(change.living()).stream()
                            .filter(early -> !early.equals(change.living())) // that is the same as none
                            .forEach(early -> crashes.add(new Crash(change, entry, writers, early)));
                }
            }
        }
        return crashes.stream();
    }

    private static List<List<Integer>> subsets(List<Integer> voters) {
        return IntStream.range(0, 1 << voters.size())
                .mapToObj(bits -> voters.stream()
                        .filter(voter -> (bits >> voters.indexOf(voter) & 1) == 1)
                        .toList())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("crashesThatNeedTheChangingVoter")
    @Execution(ExecutionMode.CONCURRENT)
    void aVoterThatComesOrGoesVotes(Crash crash) throws IOException {
        survive(crash);
    }

    @ParameterizedTest
    @MethodSource("allCrashes")
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("long")
    void noCrashPreventsTheNextElection(Crash crash) throws IOException {
        survive(crash);
    }

    private void survive(Crash crash) throws IOException {
        try (HeldChange cluster = new HeldChange(folder, crash.change, crash.entry)) {
            cluster.begin();
            cluster.killAll(crash.writers);
            if (!crash.early.isEmpty()) {
                cluster.start(crash.early);
                cluster.runFor(A_WHILE, () -> true);
                cluster.kill(crash.early);
            }

            cluster.finish();
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aVoterKeepsItsLogUntilItsRemovalIsDecided() throws IOException {
        try (HeldChange cluster = new HeldChange(folder, SECOND_GOES, Entry.JOINT)) {
            cluster.begin();
            cluster.kill(List.of(1));
            cluster.release();
            var leaving = cluster.voter(2);
            cluster.runUntil(() -> leaving.isInterrupted() || leaving.isRemoved());

            cluster.finish();
        }
    }
}
