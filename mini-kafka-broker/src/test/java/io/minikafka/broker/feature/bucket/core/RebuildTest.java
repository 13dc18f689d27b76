package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster whose tiered records have left the disks, and whose bucket loses restore points. */
final class RebuildTest {
    private final QuietCluster quiet = new QuietCluster();
    private final SimPartition archive = quiet.cluster.tiering.topic();

    /** Restore points 1, 3, 5 and 6 each add a remote segment. 2 and 4 concern only another topic. */
    @BeforeEach
    void offloadFourSegments() {
        quiet.cluster.tiering.isEnabled = true;
        archive.elect(1);
        for (int number = 1; number <= 6; number++) {
            if (number == 2 || number == 4) {
                quiet.topic(SimCluster.ORDERS).appendAndCommit(new SimBatch.Data(-1, 0));
            } else {
                archive.appendAndCommit(new SimBatch.Data(-1, 0));
                archive.log().roll();
            }
            assertThat(quiet.round().catalog().head().number()).isEqualTo(number);
        }
        quiet.round();
        quiet.cluster.tiering.applyLocalRetention();
        archive.commit();
        assertThat(archive.log().batches).isEmpty();
        assertThat(quiet.round().catalog().head()).matches(head -> head.full() == 1 && head.number() == 6);
        quiet.cluster.restartAll();
        archive.elect(1);
    }

    @ParameterizedTest
    @CsvSource({"2,2", "3,3", "1,1", "1,5"})
    void theBrokersFindAllRemoteSegmentsAgain(long first, long last) {
        losePoints(first, last);

        assertThat(quiet.round().notices())
                .singleElement()
                .asString()
                .contains(ObjectKeys.point(first) + " is missing");

        assertEverythingIsRestored();
    }

    @Test
    void aGapWaitsForTheOperatorAndIsNeverSkipped() {
        losePoints(3, 3);
        String key =
                quiet.store.content.keysBelow(ObjectKeys.SEGMENTS + archive.id).get(1);
        quiet.objects.put(key, Arrays.copyOf(quiet.objects.get(key), 34));
        String offsets = "offsets " + archive.log().lineage.get(1).offset + " to ";

        assertThatThrownBy(quiet::round)
                .hasMessageContainingAll(ObjectKeys.point(3), offsets, "of archive", "--begin-anew");
        assertThat(quiet.bucket.newestNumber()).isEqualTo(6);

        quiet.driver().mayBeginAnew(true);
        quiet.round();
        assertThat(quiet.round().unreadable()).singleElement().asString().startsWith(offsets);
    }

    @Test
    void theRemoteSegmentOfTheLostNewestRestorePointComesBackOnRequest() {
        losePoints(6, 6);
        assertThat(quiet.round().catalog().head().unsaved().get(SimCluster.ARCHIVE))
                .contains("--begin-anew");

        quiet.driver().mayBeginAnew(true);
        quiet.round();

        assertEverythingIsRestored();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void soDoThoseOfABucketThatEndsBeforeWhatTheBrokersKnow(int firstLost) {
        quiet.round();
        losePoints(firstLost, 10);
        quiet.driver().checkNewest();
        assertThatThrownBy(quiet::round).hasMessageContainingAll("which had restore-points/", "--begin-anew");

        quiet.driver().mayBeginAnew(true);
        quiet.round();

        assertEverythingIsRestored();
    }

    @Test
    void aFullStoreKeepsAnAdoptedRemoteSegmentThatHasTheNextNumber() {
        quiet.round();
        losePoints(4, 10);
        quiet.driver().checkNewest();
        assertThatThrownBy(quiet::round).hasMessageContaining("--begin-anew");
        quiet.driver().mayBeginAnew(true);
        Catalog catalog = quiet.round().catalog();
        assertThat(catalog.head().number()).isEqualTo(5);
        for (MemoryOwnerFile owner : quiet.cluster.owners.values()) { // as if the lost round were long ago
            LongStream.range(0, 16)
                    .forEach(tag -> owner.claim(catalog.head().id().tag(), tag));
        }

        new FullStore(
                        quiet.bucket,
                        quiet.cluster.brokers.get(1),
                        () -> SimWorld.HISTORY_MS,
                        quiet.world.clock,
                        quiet.world.random)
                .free(catalog);

        assertEverythingIsRestored();
    }

    private void losePoints(long first, long last) {
        LongStream.rangeClosed(first, last).mapToObj(ObjectKeys::point).forEach(quiet.objects::remove);
    }

    private void assertEverythingIsRestored() {
        assertThat(quiet.restore().topics.get(SimCluster.ARCHIVE).batches).isEqualTo(archive.log().lineage);
    }
}
