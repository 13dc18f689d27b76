package io.minikafka.broker.log;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.disk.SyncSite;
import io.minikafka.broker.log.PowerCutRun.Event;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaves out the fsyncs of one {@link SyncSite} of the logs at a time. A {@link PowerCutRun} must reveal that, or there is a reason why none can. */
@Tag("mutant")
final class LogSyncMutantsTest {
    private static final int SEEDS = 50;

    private static final Map<String, Event> REVEALED_BY = Map.ofEntries(
            entry("CleanedSegment.finish:*.log.cleaned", Event.COMPACTION_OF_OLD_SEGMENTS),
            entry("DataFolder.createFolder:disk/", Event.CHECKPOINT),
            entry("DataFolder.open:data/", Event.CLEAN_START),
            entry("EpochsFile.write:rename", Event.NEW_EPOCH),
            entry("FileSupply.clear:journal/", Event.LARGE_APPEND),
            entry("FileSupply.create:data/", Event.FIRST_START),
            entry("FileSupply.delete:journal/", Event.TRUNCATION_WITHOUT_JOURNAL),
            entry("FolderLock.acquire:meta.json.tmp", Event.FIRST_START),
            entry("FolderLock.replaceMeta:meta.json.tmp", Event.CHECKPOINT),
            entry("FolderLock.replaceMeta:rename", Event.LARGE_APPEND),
            entry("FolderTopicIds.store:rename", Event.NEW_PARTITIONS),
            entry("FolderTopicIds.store:topic-id-checkpoint.tmp", Event.NEW_PARTITIONS),
            entry("JournalMark.renew:partition/", Event.NEW_MARK),
            entry("JournalReplay.run:journal/", Event.TRUNCATION_AFTER_REPLAY),
            entry("JournalReplay.run:partition/", Event.REPLAY),
            entry("JournalWriter.write:*.journal", Event.CHECKPOINT),
            entry("LogCut.cut:*.log", Event.TRUNCATION_OF_SEGMENTS),
            entry("LogFolders.syncNames:data/", Event.NEW_PARTITIONS),
            entry("LogStart.store:log-start-offset-checkpoint.tmp", Event.DELETION_IN_A_SEGMENT),
            entry("LogStart.store:rename", Event.DELETION_IN_A_SEGMENT),
            entry("LogTrim.removeBeforeStart:partition/", Event.RETENTION),
            entry("OffsetCheckpoint.store:recovery-point-offset-checkpoint.tmp", Event.UNSYNCED_ROLLS),
            entry("OffsetCheckpoint.store:rename", Event.TRUNCATION_OF_SEGMENTS),
            entry("PartitionMetadata.store:partition.metadata.tmp", Event.LARGE_APPEND),
            entry("PartitionMetadata.store:rename", Event.FIRST_START),
            entry("RepairedSegment.finish:repair.tmp", Event.REPAIR),
            entry("ReplayedLog.force:*.log", Event.REPLAY),
            entry("SegmentRecovery.cut:*.log", Event.TORN_END),
            entry("SegmentSwap.decide:compaction-swap.tmp", Event.COMPACTION_OF_OLD_SEGMENTS),
            entry("SegmentSwap.decide:partition/", Event.MERGE),
            entry("SegmentSwap.decide:rename", Event.COMPACTION_OF_OLD_SEGMENTS),
            entry("SegmentSwap.end:partition/", Event.COMPACTION_OF_OLD_SEGMENTS),
            entry("SegmentSwap.moveIn:partition/", Event.COMPACTION_OF_OLD_SEGMENTS),
            entry("SegmentSync.force:*.log", Event.LARGE_APPEND),
            entry("SegmentSync.syncChanges:partition/", Event.UNSYNCED_ROLLS),
            entry("StartMark.set:partition/", Event.RETENTION_OF_A_REPLICA),
            entry("SyncedOffsets.store:rename", Event.TRUNCATION_AFTER_CHECKPOINT),
            entry("SyncedOffsets.store:data/", Event.TRUNCATION_AFTER_CHECKPOINT));

    /** Patterns of the sites whose omission loses no record, returns none, and reports no loss. */
    private static final List<String> HARMLESS = List.of(
            "CopyGoal.store:.*", // a follower without the file keeps its unfinished copy as one more stray
            "FolderState.markClean:.*", // speed: without the mark, the next start checks the logs
            "EpochsFile.write:.*tmp", // derived: it has a checksum, and is read from the batches again
            "FileSupply.clear:.*journal", // speed: otherwise the fsync of the first frame writes the zeros
            "FileSupply.end:journal/", // only an unused file can return, and it has no frames
            "FolderLock.acquire:rename", // DataFolder.open syncs the same folder before anything is stored
            "FolderOrigin.store:.*", // a missing or torn origin only makes schema ids jump
            "IndexFile.force:.*index(.cleaned)?", // derived: a wrong index is rebuilt
            "LogCut.deleteAfter:partition/", // recovery drops what follows a gap, and the reopened log syncs its folder
            "LogFolders.replace:data/", // LogFolders.syncNames syncs the same folder before anything is stored
            "PowerCutRun.*", // not the broker's
            "ProducerSnapshots.writeFile:.*", // derived: an earlier snapshot and the batches take its place
            "RepairedSegment.moveIn:partition/", // the first orders derived files, and the reopened log repeats the
            // second
            "SyncedOffsets.store:.*tmp"); // without the file, a start only notices less damage

    @TempDir
    private Path temporary;

    static Set<String> revealed() {
        Set<String> sites = new TreeSet<>(REVEALED_BY.keySet());
        sites.removeIf(site -> !site.matches(System.getProperty("minikafka.syncs", ".*")));
        return sites;
    }

    @ParameterizedTest
    @MethodSource("revealed")
    void aPowerCutRevealsTheMissingFsync(String site) {
        Event event = REVEALED_BY.get(site);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                new PowerCutRun(temporary, site::equals).cutEverywhere(event, seed);
            } catch (AssertionError found) {
                System.out.println("seed " + seed + " without " + site + ": "
                        + found.getMessage().lines().findFirst().orElse(""));
                if (seed > 0) { // JournalPowerCutTest runs seed 0
                    new PowerCutRun(temporary, null).cutEverywhere(event, seed);
                }
                return;
            }
        }
        throw new AssertionError(site + " can be left out unnoticed in " + event);
    }

    /** By default, the response to a write waits for one of these. */
    @ParameterizedTest
    @Tag("representative")
    @ValueSource(strings = {"JournalWriter.write:*.journal", "SegmentSync.force:*.log"})
    void aPowerCutRevealsAResponseWithoutItsFsync(String site) {
        aPowerCutRevealsTheMissingFsync(site);
    }

    @Test
    void eachFsyncHasAMutantOrAReason() {
        Set<String> reached = new TreeSet<>();
        PowerCutRun run = new PowerCutRun(temporary, site -> {
            reached.add(site);
            return false;
        });

        List.of(Event.values()).forEach(run::cutAtTheEnd);

        reached.removeIf(site -> HARMLESS.stream().anyMatch(site::matches));
        assertThat(reached).containsExactlyInAnyOrderElementsOf(REVEALED_BY.keySet());
    }
}
