package io.minikafka.broker.cluster.replica;

import static io.minikafka.broker.cluster.replica.ReplicaCluster.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Broker 3 copies a value from broker 1. Then broker 2 leads, whose compaction has removed that value at offset 0 and its tombstone
 * at offset 2. Broker 3 still has the value afterwards, unless it has copied the log again.
 */
@Timeout(60)
@Tag("slow")
final class ResumedCopyTest {
    private static final List<String> COPIED_AGAIN = List.of("1:kept=1", "3:later=1");
    private static final List<String> RESUMED = List.of("0:deleted=1", "1:kept=1", "3:later=1");

    @TempDir
    private Path path;

    private ReplicaCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ReplicaCluster(
                path, Duration.ofSeconds(30), Map.of("cleanup.policy", "compact", "min.insync.replicas", "1"), 1, 2, 3);
        cluster.altersIsr = false;
        cluster.elect(PartitionImage.NO_LEADER);
        write(1, 0, "deleted=1");
        write(1, 1, "kept=1");
        write(2, 1, "kept=1");
        write(2, 3, "later=1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void anInitialCopyStartsAgainAtAGapOfTheNextLeader() throws Exception {
        copyFromFirstLeader(1);

        assertThat(copyFromSecondLeader(2)).isEqualTo(COPIED_AGAIN);
    }

    @Test
    void itAlsoStartsAgainIfTheNextLeaderKnowsNoHighWatermark() throws Exception {
        copyFromFirstLeader(1);
        cluster.kill(1);
        cluster.start(2);

        cluster.elect(2, 1, 2);

        await().until(() -> log(3).logEndOffset() == 4);
        assertThat(cluster.broker(2).replica(PARTITION).highWatermark()).isZero();
        assertThat(Keyed.texts(log(3))).isEqualTo(COPIED_AGAIN);
    }

    @Test
    void aRestartDoesNotCompleteAnInitialCopy() throws Exception {
        copyFromFirstLeader(1);
        restartFollower();

        assertThat(copyFromSecondLeader(2)).isEqualTo(COPIED_AGAIN);
    }

    @Test
    void anInitialCopyContinuesWhereNoRecordIsMissing() throws Exception {
        write(3, 0, "deleted=1");
        write(3, 1, "kept=1");
        write(3, 2, "deleted");

        assertThat(copyFromSecondLeader(2)).containsExactly("0:deleted=1", "1:kept=1", "2:deleted", "3:later=1");
    }

    /** The others keep tombstones for such a replica, so a gap can only stand for superseded records. */
    @Test
    void aReplicaThatHasBeenInSyncKeepsItsLog() throws Exception {
        copyFromFirstLeader(1, 3);
        restartFollower();

        assertThat(copyFromSecondLeader(2)).isEqualTo(RESUMED);
    }

    /** The leader of a mirrored topic appends the gaps of its source. */
    @Test
    void aMemberOfTheIsrKeepsItsLog() throws Exception {
        copyFromFirstLeader(1, 3);

        assertThat(copyFromSecondLeader(2, 3)).isEqualTo(RESUMED);
    }

    @Test
    void beingInSyncWithAnOlderReleaseDoesNotCount() throws Exception {
        cluster.format = MetadataFormat.MIRRORS;
        copyFromFirstLeader(1, 3);
        restartFollower();
        cluster.format = MetadataFormat.NEWEST;

        assertThat(copyFromSecondLeader(2)).isEqualTo(COPIED_AGAIN);
    }

    @Test
    void aReplicaThatWasRemovedAndAddedWhileItWasDownStartsAgain() throws Exception {
        copyFromFirstLeader(1, 3);
        cluster.kill(3);
        cluster.change(now -> new PartitionImage(
                now.replicas(),
                List.of(3),
                List.of(),
                List.of(1),
                List.of(),
                List.of(),
                1,
                now.leaderEpoch() + 1,
                now.partitionEpoch() + 2,
                -1));
        cluster.start(3);

        assertThat(copyFromSecondLeader(2)).isEqualTo(COPIED_AGAIN);
    }

    @Test
    void aReplicaThatHasLostRecordsStartsAgain() throws Exception {
        copyFromFirstLeader(1, 3);
        cluster.kill(3);
        Files.createFile(path.resolve("broker-3/orders-0/lost-records"));
        cluster.start(3);

        assertThat(copyFromSecondLeader(2)).isEqualTo(COPIED_AGAIN);
    }

    @Test
    void anUnreadableCheckpointOnlyCostsACopy() throws Exception {
        copyFromFirstLeader(1, 3);
        cluster.kill(3);
        Files.writeString(path.resolve("broker-3/replica-sync-checkpoint"), "damaged");
        cluster.start(3);

        assertThat(copyFromSecondLeader(2)).isEqualTo(COPIED_AGAIN);
    }

    @Test
    void aLateDeletionDoesNotMoveTheStartOfTheNewLogBeyondItsEnd() {
        ((FollowerRole) cluster.broker(3).replica(PARTITION).role()).deleteBefore(1);

        assertThat(log(3).logStartOffset()).isZero();
    }

    private void write(int broker, long offset, String record) {
        ByteBuffer batch = Keyed.batch(0, record);
        RecordBatch.at(batch, 0).assign(offset, 0);
        log(broker).replica().append(batch);
    }

    /** Broker 2 is down meanwhile, so that its log stays as it is. */
    private void copyFromFirstLeader(Integer... isr) {
        cluster.kill(2);
        cluster.elect(1, isr);
        awaitCommitted(2);
    }

    private void restartFollower() throws Exception {
        cluster.kill(3);
        cluster.start(3);
    }

    private List<String> copyFromSecondLeader(Integer... isr) throws Exception {
        cluster.kill(1);
        if (cluster.broker(2) == null) {
            cluster.start(2);
        }
        cluster.elect(2, isr);
        awaitCommitted(4);
        return Keyed.texts(log(3));
    }

    private void awaitCommitted(long offset) {
        await().until(() -> cluster.broker(3).replica(PARTITION).highWatermark() == offset);
    }

    private PartitionLog log(int broker) {
        return cluster.broker(broker).replica(PARTITION).log();
    }
}
