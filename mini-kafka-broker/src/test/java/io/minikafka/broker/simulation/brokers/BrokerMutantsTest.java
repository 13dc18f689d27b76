package io.minikafka.broker.simulation.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.minikafka.broker.simulation.Mutant;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes that the simulation of whole brokers must find. */
@Tag("mutant")
final class BrokerMutantsTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String FETCHER = "cluster/replica/ReplicaFetcher.java";
    private static final String LEADER = "cluster/replica/LeaderRole.java";

    /** Fewer kinds of faults reach the mutants in fewer seeds. */
    private static final String FAULTS = "kill,isolation,power-cut";

    /** Nearly every change to the broker changes what a seed does, so a search may need far more seeds than it does now. */
    private static final int SEEDS = 200;

    private static final Map<String, Set<Long>> FAILED_SEEDS = new TreeMap<>(); // by faults

    @TempDir
    private static Path folder;

    static Stream<Mutant> mutants() {
        return Stream.of(
                new Mutant(
                        "a replica misses a tombstone",
                        List.of(
                                new Mutant.Edit(
                                        "cluster/ClusterCompaction.java", "return obstacle.isEmpty();", "return true;"),
                                new Mutant.Edit(
                                        "cluster/replica/TombstoneGuard.java",
                                        "&& !hasOnlyLeadersRecords",
                                        "&& false")),
                        1,
                        1),
                new Mutant(
                        "a write is acknowledged before it is committed",
                        LEADER,
                        "highWatermark.offset() >= offset",
                        "true",
                        2),
                new Mutant(
                        "a deposed leader acknowledges its waiting writes",
                        LEADER,
                        "write.completeExceptionally(why)",
                        "write.complete(null)",
                        25),
                new Mutant(
                        "a follower does not truncate",
                        FETCHER,
                        "copy.role.truncate(new EpochEnd(diverging.epoch, diverging.endOffset))",
                        "{}",
                        0),
                new Mutant(
                        "a follower stays behind the leader's start",
                        FETCHER,
                        "error.code == ErrorCode.OFFSET_OUT_OF_RANGE",
                        "false",
                        0),
                new Mutant(
                        "a follower deletes up to its high watermark",
                        FETCHER,
                        "Math.min(leadersStart, copy.role.highWatermark())",
                        "copy.role.highWatermark()",
                        0),
                new Mutant(
                        "a follower does not reconnect",
                        FETCHER,
                        "loop.schedule(this::fetch, RETRY_MS, TimeUnit.MILLISECONDS);",
                        "closed = true;",
                        0),
                new Mutant(
                        "a failed marker is not written again",
                        "transaction/MarkerRun.java",
                        "failed.add(partition);",
                        "",
                        15),
                new Mutant(
                        "a new leader does not load its groups",
                        "start/CoordinatorElections.java",
                        "groups.elected(id.partition(), leaderEpoch, new SubscribedTopics(metadata.image()));",
                        "",
                        0));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void theSimulationFinds(Mutant mutant) throws IOException {
        assertFound(mutant, FAULTS);
    }

    @ParameterizedTest
    @MethodSource("io.minikafka.broker.simulation.brokers.ReplicationMutants#inOutages")
    void outagesAndMovesReveal(Mutant mutant) throws IOException {
        assertFound(mutant, "kill,isolation,power-cut,freeze,move,stop,blackout");
    }

    @ParameterizedTest
    @MethodSource("io.minikafka.broker.simulation.brokers.ReplicationMutants#inChurn")
    void churnReveals(Mutant mutant) throws IOException {
        assertFound(mutant, "churn");
    }

    @ParameterizedTest
    @MethodSource("io.minikafka.broker.simulation.brokers.ReplicationMutants#inWorstReturns")
    void theWorstOrderOfReturnsReveals(Mutant mutant) throws IOException {
        assertFound(mutant, "worst-return");
    }

    @Test
    void theSimulationFindsDeletedRecordsThatReturn() throws IOException {
        assertFound(
                new Mutant(
                        "a deletion is acknowledged before the followers have it",
                        "topic/RetentionManager.java",
                        "partition.role().whenDeleted(offset)",
                        "CompletableFuture.completedFuture(null)",
                        61),
                FAULTS);
    }

    /** After a power cut of all machines, the first load has to write while too few replicas are in sync. */
    @Test
    void theSimulationFindsALoadThatIsNotRetried() throws IOException {
        assertFound(
                new Mutant(
                        "a coordinator does not retry its load",
                        "coordinator/CoordinatorRuntime.java",
                        "() -> retry(partition, failure)",
                        "() -> {}",
                        3),
                "blackout");
    }

    @Test
    void theSimulationFindsAReplayThatWritesNothing() throws IOException {
        assertFound(
                new Mutant(
                        "a replay writes nothing",
                        "log/recovery/ReplayedLog.java",
                        "files.freeRoom(() -> FileSystem.writeFully(segment, batches.rewind(), copy.to()));",
                        "",
                        2),
                "blackout");
    }

    @ParameterizedTest
    @ValueSource(strings = {"new Thread().start();", "new java.net.Socket().close();"})
    void aRealThreadOrSocketFailsTheRun(String statement) throws IOException {
        String start = "Teardown teardown = new Teardown();";

        SimulationJvm.Finding finding =
                search(new Mutant(statement, "Broker.java", start, start + statement, 0), FAULTS, 1);

        assertThat(finding)
                .hasMessageContaining("escaped the simulation")
                .hasMessageContaining("-Dminikafka.seed=0 -Dminikafka.seeds=1 -Dminikafka.faults=" + FAULTS);
    }

    @AfterAll
    static void theSameSeedsPassWithoutAMutant() throws IOException, InterruptedException {
        for (Map.Entry<String, Set<Long>> failed : FAILED_SEEDS.entrySet()) {
            new SimulationJvm(folder, failed.getKey(), CLASS_PATH)
                    .run(failed.getValue().stream().mapToLong(seed -> seed));
        }
    }

    private static void assertFound(Mutant mutant, String faults) throws IOException {
        SimulationJvm.Finding finding = search(mutant, faults, SEEDS);

        assertThat(finding).as(mutant.name()).hasMessageContaining(SimulationJvm.FAILED);
        System.out.println(
                mutant + ": " + finding.getMessage().lines().findFirst().orElseThrow());
        FAILED_SEEDS.computeIfAbsent(faults, absent -> new TreeSet<>()).add(finding.seed);
    }

    private static SimulationJvm.Finding search(Mutant mutant, String faults, int seeds) throws IOException {
        Path classes = Files.createTempDirectory(folder, "mutant");
        mutant.compileInto(classes);
        SimulationJvm jvm = new SimulationJvm(folder, faults, classes + File.pathSeparator + CLASS_PATH);
        return catchThrowableOfType(
                SimulationJvm.Finding.class, () -> jvm.run(LongStream.range(mutant.first(), mutant.first() + seeds)));
    }
}
