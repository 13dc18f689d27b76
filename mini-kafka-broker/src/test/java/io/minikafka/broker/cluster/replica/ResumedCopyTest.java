package io.minikafka.broker.cluster.replica;

import static io.minikafka.broker.cluster.replica.ReplicaCluster.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.record.RecordBatch;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
                path,
                Duration.ofSeconds(30),
                Map.of("cleanup.policy", "compact", "min.insync.replicas", "1", "delete.retention.ms", "0"),
                1,
                2,
                3);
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
    void theEarlierLogIsKeptAndTheNewOneSurvivesARestart() throws Exception {
        copyFromFirstLeader(1);
        copyFromSecondLeader(2);
        cluster.kill(2);
        cluster.kill(3);

        assertThat(cluster.start(3).lostTails()).isEmpty();

        assertThat(Keyed.texts(log(3))).isEqualTo(COPIED_AGAIN);
        assertThat(path.resolve("broker-3/orders-0/partition.metadata")).exists();
        assertThat(strays())
                .singleElement()
                .satisfies(stray -> assertThat(stray.toPath().resolve("00000000000000000000.log"))
                        .hasSameBinaryContentAs(path.resolve("broker-1/orders-0/00000000000000000000.log")));
    }

    @ParameterizedTest
    @CsvSource({"1, -1, 1", "3, -1, 2", "1, 1, 2"})
    void aCopyBecomesAnotherStrayOnlyIfItIsFinishedOrAnElectionWasUnclean(long lastCopied, int lossyEpoch, int strays)
            throws Exception {
        writeToFollower();
        sendGap(0, 0);
        write(3, lastCopied, "kept=1");
        cluster.change(now -> new PartitionImage(
                now.replicas(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                now.leader(),
                now.leaderEpoch(),
                now.partitionEpoch() + 1,
                lossyEpoch,
                PartitionImage.AS_TOPIC));
        cluster.kill(3);
        cluster.start(3);

        sendGap(0, 4);

        assertThat(log(3).logEndOffset()).isZero();
        assertThat(strays()).hasSize(strays);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders-0", "copy-goal"})
    void aFailedRenameOnlyDelaysTheNewCopy(String failing) throws Exception {
        copyFromFirstLeader(1);
        AtomicBoolean failed = new AtomicBoolean();
        cluster.broker(3)
                .disk
                .failRename(file -> file.getFileName().toString().contains(failing) && !failed.getAndSet(true));

        assertThat(copyFromSecondLeader(2)).isEqualTo(COPIED_AGAIN);
        assertThat(failed).isTrue();
        assertThat(strays()).hasSize(1);
    }

    @Test
    void aReassignmentLeavesNoStray() throws Exception {
        copyFromFirstLeader(1);
        cluster.kill(1);
        cluster.start(2);

        cluster.change(now -> new PartitionImage(
                now.replicas(),
                List.of(3),
                List.of(),
                List.of(2),
                List.of(),
                List.of(),
                2,
                now.leaderEpoch() + 1,
                now.partitionEpoch() + 1,
                -1,
                PartitionImage.AS_TOPIC));

        awaitCommitted(4);
        assertThat(Keyed.texts(log(3))).isEqualTo(COPIED_AGAIN);
        assertThat(strays()).isEmpty();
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
    void soDoesAReplicaThatWasInSyncLongAgo() throws Exception {
        copyFromFirstLeader(1, 3);
        cluster.kill(3);
        cluster.start(3);

        assertThat(copyFromSecondLeader(2)).isEqualTo(COPIED_AGAIN);
    }

    @Test
    void anInitialCopyContinuesWhereNoRecordIsMissing() throws Exception {
        write(1, 2, "deleted");
        copyFromFirstLeader(1);

        assertThat(copyFromSecondLeader(2)).containsExactly("0:deleted=1", "1:kept=1", "2:deleted", "3:later=1");
    }

    /** Then the gap can only stand for superseded records. */
    @Test
    void aFollowerKeepsItsLogIfTheLeaderHasRemovedNoTombstoneAfterItsEnd() throws Exception {
        writeToFollower();
        log(2).replica().removed().expireBefore(2);

        assertThat(copyFromSecondLeader(2)).isEqualTo(RESUMED);
    }

    /** The leader of a mirrored topic appends the gaps of its source. */
    @Test
    void aMemberOfTheIsrKeepsItsLog() throws Exception {
        copyFromFirstLeader(1, 3);

        assertThat(copyFromSecondLeader(2, 3)).isEqualTo(RESUMED);
    }

    @Test
    void anEligibleLeaderKeepsItsLog() throws Exception {
        copyFromFirstLeader(1, 3);
        cluster.kill(1);
        cluster.start(2);

        cluster.change(now -> new PartitionImage(
                now.replicas(),
                List.of(),
                List.of(),
                List.of(1, 2),
                List.of(3),
                List.of(),
                2,
                now.leaderEpoch() + 1,
                now.partitionEpoch() + 1,
                -1,
                PartitionImage.AS_TOPIC));

        await().until(() -> log(3).logEndOffset() == 4);
        assertThat(Keyed.texts(log(3))).isEqualTo(RESUMED);
    }

    @Test
    void aReplicaWarnsItsOwnFollowersOfTheGapsThatItHasCopied() throws Exception {
        log(2).replica().removed().expireBefore(4);
        copyFromSecondLeader(2);
        cluster.elect(3, 3);

        cluster.start(1);

        await().until(() -> log(1).logEndOffset() == 4);
        assertThat(Keyed.texts(log(1))).isEqualTo(COPIED_AGAIN);
    }

    @ParameterizedTest
    @CsvSource({"2, 4", "3, 0"})
    void aGapInTheLeadersOwnEpochCountsOnceItIsCommitted(long highWatermark, long endAfterwards) {
        writeToFollower();

        sendGap(cluster.partition().leaderEpoch(), highWatermark);

        assertThat(log(3).logEndOffset()).isEqualTo(endAfterwards);
    }

    @Test
    void aCopyFromOneLeaderMayTakeAnyTime() {
        copyFromFirstLeader(1);
        cluster.kill(1);

        sendGap(0, 4);

        assertThat(Keyed.texts(log(3))).isEqualTo(RESUMED);
    }

    @Test
    void aDamagedAnswerDeletesNothing() {
        writeToFollower();
        ByteBuffer batch = Keyed.batch(0, "later=1");
        RecordBatch.at(batch, 0).assign(3, 0);
        batch.put(batch.limit() - 2, (byte) '2');
        Fetch.Records answer = Fetch.Records.ofReplica(PARTITION, new Fetch.Offsets(4, 4, 0), batch.limit(), true);

        assertThatThrownBy(() -> follower().appendSlowly(batch, answer)).hasMessageContaining("CRC is wrong");

        assertThat(Keyed.texts(log(3))).containsExactly("0:deleted=1", "1:kept=1");
    }

    @Test
    void aLateDeletionDoesNotMoveTheStartOfTheNewLogBeyondItsEnd() {
        follower().deleteBefore(1);

        assertThat(log(3).logStartOffset()).isZero();
    }

    /** Gives broker 3 a leader's answer that skips one offset. */
    private void sendGap(int leaderEpoch, long highWatermark) {
        ByteBuffer batch = Keyed.batch(0, "later=1");
        RecordBatch.at(batch, 0).assign(log(3).logEndOffset() + 1, leaderEpoch);
        Fetch.Offsets offsets = new Fetch.Offsets(highWatermark, highWatermark, 0);
        follower().appendSlowly(batch, Fetch.Records.ofReplica(PARTITION, offsets, batch.limit(), true));
    }

    private File[] strays() {
        return path.resolve("broker-3").toFile().listFiles((folder, name) -> name.endsWith("-stray"));
    }

    private FollowerRole follower() {
        return (FollowerRole) cluster.broker(3).replica(PARTITION).role();
    }

    private void write(int broker, long offset, String record) {
        ByteBuffer batch = Keyed.batch(0, record);
        RecordBatch.at(batch, 0).assign(offset, 0);
        log(broker).replica().append(batch);
    }

    /** Broker 2 is down meanwhile, so that its log stays as it is, and it forgets why it has gaps. */
    private void copyFromFirstLeader(Integer... isr) {
        cluster.kill(2);
        cluster.elect(1, isr);
        awaitCommitted(log(1).logEndOffset());
    }

    /** Gives broker 3 the records of broker 1, without a restart of broker 2. */
    private void writeToFollower() {
        write(3, 0, "deleted=1");
        write(3, 1, "kept=1");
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
