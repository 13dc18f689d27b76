package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.simulation.Mutant;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks one rule of the bucket at a time. The simulation must find each, by a broken promise. */
@Tag("mutant")
final class BucketMutantsTest {
    private static final int SEEDS = 500;

    static Stream<Mutant> mutants() {
        return Stream.of(snapshots(), uploads(), ownership(), tiering()).flatMap(List::stream);
    }

    private static List<Mutant> snapshots() {
        return List.of(
                mutant("no hold", "Participant", "broker.holdTransactions()", "() -> true", 56),
                mutant(
                        "committed offsets are noted after the records",
                        "Round",
                        "take(Kind.NOTE_RECORDS);",
                        "take(Kind.NOTE_RECORDS); take(Kind.NOTE_OFFSETS);",
                        32),
                mutant(
                        "the log start offset is noted after the committed offsets",
                        "Participant",
                        "now.starts.computeIfAbsent(partition.id(), id -> unnoted(partition))",
                        "partition.start()",
                        56),
                mutant(
                        "schemas are noted before the records",
                        "Participant",
                        "partition.kind() == kind",
                        "kind != Kind.SCHEMAS && (partition.kind() == Kind.RECORDS) == (kind == Kind.RECORDS)",
                        32));
    }

    private static List<Mutant> uploads() {
        return List.of(
                mutant("a damaged batch is uploaded", "Batches", " || !batch.isCrcValid()", "", 4),
                mutant(
                        "a remote segment has an open transaction",
                        "Participant",
                        "partition.stableOffset(end)",
                        "end",
                        0),
                mutant(
                        "compaction passes the remote segments",
                        "SavedPartition",
                        "? 0 : range.segmentEnd()",
                        "? 0 : range.endOffset()",
                        0),
                mutant(
                        "a log that was compacted further continues the remote segments",
                        "Continuation",
                        "!mayMixCompactions(byRecords, range, log)",
                        "true",
                        52),
                mutant("outdated remote segments stay", "PartitionUpload", "mayReplace && isTwiceTheLog()", "false", 4),
                mutant(
                        "a log is not compared after an election",
                        "Continuation",
                        "compare(unstaged, log);",
                        "new Continuation(Verdict.CONTINUES, unstaged);",
                        0),
                mutant(
                        "an empty log replaces the saved records",
                        "Uploader",
                        "!owner.acceptsLoss(partition.name())",
                        "false",
                        0));
    }

    private static List<Mutant> ownership() {
        return List.of(
                mutant("the tag of an existing restore point is not compared", "Bucket", "|| has(id)", "|| true", 0),
                mutant("the predecessor is not checked", "Driver", "!hasPredecessor(head)", "false", 208),
                mutant("a foreign restore point is continued", "Opener", "if (!isOwn)", "if (false)", 2),
                mutant("the sweep ignores the history", "Sweeper", " && nowMs - head.timeMs() >= historyMs", "", 2),
                mutant("the sweep deletes named remote segments", "Sweeper", "named.contains(key)", "false", 0),
                mutant("a stranger sweeps", "Sweeper", "!owner.tags().contains(newest.id().tag())", "false", 24),
                mutant("a sweep leaves no notice", "TakeOver", "chosen.full() < firstKept", "false", 2));
    }

    private static List<Mutant> tiering() {
        return List.of(
                mutant(
                        "local retention passes the remote segments",
                        "Uploader",
                        "leaderEpoch(), saved.range().segmentEnd()",
                        "leaderEpoch(), saved.range().endOffset()",
                        7),
                mutant(
                        "local retention trusts another leader",
                        "Uploader",
                        "&& saved.range().source() == source",
                        "",
                        59),
                mutant(
                        "a new leader never applies local retention",
                        "Uploader",
                        "old.source() != now.source()",
                        "false",
                        1),
                mutant(
                        "the start follows the local log",
                        "NotedStart",
                        "? OptionalLong.of(start)",
                        "? OptionalLong.empty()",
                        1),
                mutant(
                        "a deletion is not saved",
                        "NotedStart",
                        "range().startOffset(), deletedBefore)",
                        "range().startOffset(), 0)",
                        7),
                mutant(
                        "a gap before the local log is ignored",
                        "Uploader",
                        "localStart > saved.range().segmentEnd()",
                        "false",
                        15),
                mutant(
                        "a log replaces the records before its start",
                        "Uploader",
                        "kept = old.get();",
                        "remoteStart = OptionalLong.empty();",
                        1),
                mutant("replaced batches are restored", "Download", " && batch.nextOffset() <= upTo", "", 57));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void theSimulationFinds(Mutant mutant) throws IOException, ReflectiveOperationException {
        Optional<String> found = mutant.found(BucketSimulation.class, SEEDS);

        System.out.println(mutant + ": " + found.orElse("not found"));
        assertThat(found).as(mutant.name()).get().asString().doesNotContain("Throws");
    }

    /** Tries only seeds of the same parity, see {@link SimWorld#hasTiering}. */
    private static Mutant mutant(String name, String type, String rule, String broken, long firstSeed) {
        return new Mutant(
                name, List.of(new Mutant.Edit("feature/bucket/core/" + type + ".java", rule, broken)), firstSeed, 2);
    }
}
