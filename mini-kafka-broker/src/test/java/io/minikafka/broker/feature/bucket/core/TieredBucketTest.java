package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage and rare orders of events in a bucket that has the only copy of some records. */
final class TieredBucketTest {
    private final QuietCluster quiet = new QuietCluster();
    private final SimTiering tiering = quiet.cluster.tiering;
    private final SimPartition archive = tiering.topic();

    /** Restore point 2 is the first with a remote segment. */
    @BeforeEach
    void moveOneBatchToTheBucket() {
        tiering.isEnabled = true;
        archive.elect(1);
        quiet.round();
        writeSegment(1);
        offload();
        archive.commit();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBucketThatWasEmptiedOrRolledBackIsRefusedUntilItsObjectsAreBack(boolean isEmptied) {
        Map<String, byte[]> all = Map.copyOf(quiet.objects);
        quiet.objects.keySet().removeIf(key -> isEmptied || key.equals(ObjectKeys.point(2)));
        quiet.driver().checkNewest();
        writeSegment(1);

        assertRefused(isEmptied ? "is empty" : "has missing or damaged restore points");
        assertThat(quiet.bucket.newestNumber()).isEqualTo(isEmptied ? 0 : 1);
        quiet.objects.putAll(all);
        quiet.round();

        assertEverythingIsRestored();
    }

    @Test
    void aDriverThatHasWrittenToAnEmptiedBucketBeginsNoNewChain() {
        Map<String, byte[]> all = Map.copyOf(quiet.objects);
        quiet.objects.clear();
        writeSegment(1);

        assertThatThrownBy(quiet::round).hasMessage("the predecessor of restore point 3 was deleted");
        assertRefused("is empty");
        quiet.objects.putAll(all);
        quiet.round();

        assertEverythingIsRestored();
    }

    @Test
    void turningTieringOffGivesUpTheRecordsOfAnEmptiedBucket() {
        quiet.objects.clear();
        quiet.driver().checkNewest();
        assertRefused("is empty");

        tiering.disable();
        quiet.driver().mayBeginAnew(true);
        quiet.round();
        tiering.isEnabled = true;
        writeSegment(1);
        quiet.round();

        assertThat(restored()).hasSize(1).isEqualTo(archive.log().batches);
    }

    @Test
    void aLostRemoteSegmentIsAFaultUntilItIsBack() {
        String key = quiet.firstKey(ObjectKeys.SEGMENTS);
        byte[] object = quiet.objects.remove(key);
        quiet.driver().checkChain();
        assertThat(quiet.round().unreadable()).singleElement().asString().contains("of archive", key + " is missing");

        quiet.driver().checkChain();
        Driver.Outcome again = quiet.round();
        assertThat(again.hasWritten()).isFalse();
        assertThat(again.unreadable()).hasSize(1);

        quiet.objects.put(key, object);
        assertThat(quiet.round().unreadable()).isEmpty();
        assertEverythingIsRestored();
    }

    @Test
    void aLostRemoteSegmentIsAFaultUntilItsRecordsAreDeleted() {
        quiet.objects.remove(quiet.firstKey(ObjectKeys.SEGMENTS));
        quiet.driver().repair(quiet.sweep());
        assertThat(quiet.round().unreadable()).hasSize(1);

        tiering.deleteBefore(archive.log().start);

        assertThat(quiet.round().unreadable()).isEmpty();
    }

    @Test
    void aLostRemoteSegmentStaysOnDiskUntilItIsSavedAgain() {
        writeSegment(1);
        quiet.objects.remove(segmentsAfterRound().get(1).object(archive.id).key());
        quiet.driver().repair(quiet.sweep());

        assertThat(quiet.round().unreadable()).isEmpty();
        tiering.applyLocalRetention();

        assertThat(archive.log().batches).hasSize(1);
        assertEverythingIsRestored();
    }

    @Test
    void onlyTheLostRemoteSegmentIsUploadedAgain() {
        writeSegment(1);
        writeSegment(1);
        List<RemoteSegment> before = segmentsAfterRound();
        quiet.objects.remove(before.get(1).object(archive.id).key());

        quiet.driver().repair(quiet.sweep());

        assertThat(segmentsAfterRound())
                .hasSize(3)
                .contains(before.get(0), before.get(2))
                .doesNotContain(before.get(1));
        assertEverythingIsRestored();
    }

    @Test
    void aRemoteSegmentIsRestoredOnlyUpToTheRecordsThatReplaceIt() {
        long commonEnd = loseSecondHalfOfRemoteSegment();
        writeSegment(2);

        assertThat(segmentsAfterRound().get(1))
                .matches(one -> one.round().number() == 3 && one.endOffset() == commonEnd);
        assertEverythingIsRestored();
    }

    @Test
    void aRemoteSegmentKeepsWhatAnUncleanLeaderHasInCommonWithIt() {
        long commonEnd = loseSecondHalfOfRemoteSegment();
        assertThat(quiet.round().cutBack()).containsOnlyKeys(SimCluster.ARCHIVE);

        archive.catchUp(3);
        archive.replicas.get(3).trim(commonEnd); // as if it had applied local retention as an earlier leader
        archive.elect(3);

        assertThat(quiet.round().cutBack()).isEmpty();
        assertEverythingIsRestored();
    }

    @Test
    void aLogThatBeginsInsideABatchDoesNotContinueOtherRecords() {
        long inside = loseSecondHalfOfRemoteSegment() + 1;
        archive.log().append(quiet.world.newBatch(new SimBatch.Data(-1, 0), inside - 1, 2, archive.epoch));
        archive.commit();
        archive.trim(inside); // by a process that has ended

        assertThat(quiet.round().catalog().head().unsaved().get(SimCluster.ARCHIVE))
                .contains("delete its records before " + inside);
        tiering.trimIfAdvised();
        quiet.round();

        assertThat(restored()).singleElement().matches(batch -> batch.epoch == archive.epoch);
    }

    @Test
    void aLogDoesNotContinueTheRecordsOfAnotherHistory() {
        loseSecondHalfOfRemoteSegment();
        SimLog first = archive.replicas.get(1);
        first.trim(first.end()); // as if it had applied local retention as the earlier leader
        writeSegment(4);
        quiet.round();
        quiet.world.nowMs++;

        archive.elect(1);
        quiet.world.nowMs++;

        assertThat(quiet.round().catalog().head().unsaved().get(SimCluster.ARCHIVE))
                .contains("unclean election", "delete its records before " + first.start);
        tiering.trimIfAdvised();
        assertThat(quiet.round().catalog().head().unsaved()).isEmpty();
    }

    @Test
    void aLogThatBeginsInsideALostObjectWaitsUntilItCanBeCompared() {
        SimLog behind = archive.replicas.get(2);
        archive.appendAndCommit(new SimBatch.Data(-1, 0));
        archive.inSync.remove(2);
        archive.elect(1);
        writeSegment(1);
        quiet.round();
        String key = quiet.store.content.keysBelow(ObjectKeys.SEGMENTS).get(1);
        byte[] lost = quiet.objects.remove(key);
        behind.trim(behind.end());
        quiet.world.nowMs++;
        archive.elect(2);
        quiet.world.nowMs++;

        assertThat(quiet.round().catalog().head().unsaved().get(SimCluster.ARCHIVE))
                .contains("lost object");
        quiet.objects.put(key, lost);

        assertThat(segmentsAfterRound().get(1).lastEpoch()).isEqualTo(behind.lineage.get(1).epoch);
    }

    @Test
    void anUncleanLeaderReplacesARemoteSegmentThatItCannotCompare() {
        loseSecondHalfOfRemoteSegment();
        quiet.objects.remove(quiet.store.content.keysBelow(ObjectKeys.SEGMENTS).get(1));

        quiet.round();

        assertEverythingIsRestored();
    }

    @Test
    void noRecordLeavesTheDiskWhileARestorePointWithoutTieringMayLand() {
        writeSegment(1);
        quiet.round();
        tiering.disable();
        quiet.round();
        byte[] late = quiet.objects.remove(ObjectKeys.point(4));
        quiet.driver().resign();
        tiering.isEnabled = true;
        offload();

        quiet.objects.putIfAbsent(ObjectKeys.point(4), late);
        quiet.driver().checkNewest();
        quiet.round();

        assertThat(restored()).endsWith(archive.log().lineage.get(1));
    }

    @Test
    void aRoundThatFindsTieringOffEndsLocalRetentionAtOnce() {
        writeSegment(1);
        quiet.round();
        quiet.round();
        tiering.disable();

        Round.askAll(quiet.cluster.brokers.get(1), Set.of(1), Step.of(Step.Kind.HOLD, new PointId(4, 0)));
        tiering.isEnabled = true;
        tiering.applyLocalRetention();

        assertThat(archive.log().batches).hasSize(1);
    }

    /** The halves have different leader epochs. Returns the offset between them, at which the log of the new leader ends. */
    private long loseSecondHalfOfRemoteSegment() {
        archive.append(new SimBatch.Data(-1, 0));
        archive.replicas.get(2).follow(archive.log());
        archive.inSync.remove(2);
        archive.elect(1);
        writeSegment(1);
        quiet.round();
        quiet.world.nowMs++;
        archive.elect(2);
        quiet.world.nowMs++;
        return archive.log().end();
    }

    private void writeSegment(int batches) {
        for (int i = 0; i < batches; i++) {
            archive.append(new SimBatch.Data(-1, 0));
        }
        archive.commit();
        archive.log().roll();
    }

    private void offload() {
        quiet.round();
        quiet.round();
        tiering.applyLocalRetention();
        assertThat(archive.log().batches).isEmpty();
    }

    private List<RemoteSegment> segmentsAfterRound() {
        return quiet.round().catalog().partition(archive.id).segments();
    }

    private void assertRefused(String state) {
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(quiet::round).hasMessageStartingWith("the bucket " + state + ", but tiered topics");
        }
    }

    private List<SimBatch> restored() {
        return quiet.restore().topics.get(SimCluster.ARCHIVE).batches;
    }

    private void assertEverythingIsRestored() {
        assertThat(restored()).isEqualTo(archive.log().lineage);
    }
}
