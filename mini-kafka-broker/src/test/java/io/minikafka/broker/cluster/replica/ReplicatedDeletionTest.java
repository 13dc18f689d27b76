package io.minikafka.broker.cluster.replica;

import static io.minikafka.broker.cluster.replica.ReplicaCluster.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.topic.Partition;
import io.minikafka.common.error.BrokerException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Followers adopt the leader's log start offset. */
@Timeout(60)
@Tag("slow")
final class ReplicatedDeletionTest {
    private static final Duration LAG = Duration.ofSeconds(5);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path path;

    @Test
    void deletedRecordsAreDeletedOnFollowers() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2)) {
            cluster.append(1, "a", "b", "c");
            cluster.awaitCommitted(3, 1, 2);

            cluster.broker(1).replica(PARTITION).log().deleteRecordsBefore(2);

            await().until(() -> cluster.broker(2).replica(PARTITION).logStartOffset() == 2);
        }
    }

    @Test
    void aDeletionWaitsUntilAFailedFollowerHasLeftTheIsrOrTheLeaderChanges() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            cluster.append(1, "a", "b", "c");
            cluster.awaitCommitted(3, 1, 2, 3);
            cluster.altersIsr = false;
            cluster.kill(3);

            CompletableFuture<Void> interrupted = deleteBefore(cluster.broker(1).replica(PARTITION), 2);
            cluster.elect(2, 1, 2, 3);
            CompletableFuture<Void> repeated = deleteBefore(cluster.broker(2).replica(PARTITION), 2);

            assertThat(interrupted).isCompletedExceptionally();
            assertThat(repeated).isNotDone();
            cluster.altersIsr = true;
            assertThat(repeated).succeedsWithin(LIMIT);

            cluster.start(3);
            await().until(() -> cluster.partition().isr().contains(3));
            assertThat(cluster.broker(3).replica(PARTITION).logStartOffset()).isEqualTo(2);
        }
    }

    @Test
    void aFollowerWhoseLaterStartIsNotStoredStillConfirmsADeletion() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2)) {
            cluster.append(1, "a", "b", "c");
            cluster.awaitCommitted(3, 1, 2);
            Partition follower = cluster.broker(2).replica(PARTITION);
            cluster.broker(2).disk.failWrite(file -> file.toString().contains("log-start-offset-checkpoint"));
            assertThatThrownBy(() -> follower.log().deleteRecordsBefore(2)).isInstanceOf(BrokerException.class);
            assertThat(follower.log().storedStartOffset()).isZero();
            cluster.broker(2).disk.failWrite(file -> false);

            assertThat(deleteBefore(cluster.broker(1).replica(PARTITION), 1)).succeedsWithin(LIMIT);
        }
    }

    private static CompletableFuture<Void> deleteBefore(Partition leader, long offset) {
        leader.log().deleteRecordsBefore(offset);
        return leader.role().whenDeleted(offset);
    }

    @Test
    void aFollowerRepeatsADeletionThatItsDiskHasRefused() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2)) {
            cluster.append(1, "a", "b", "c");
            cluster.awaitCommitted(3, 1, 2);
            Path start = cluster.broker(2).replica(PARTITION).log().folder().resolve("log-start-offset-checkpoint");
            AtomicBoolean isFirst = new AtomicBoolean(true);
            cluster.broker(2)
                    .disk
                    .failWrite(file -> file.toString().startsWith(start.toString()) && isFirst.getAndSet(false));

            cluster.broker(1).replica(PARTITION).log().deleteRecordsBefore(2);

            await().atMost(LIMIT).until(() -> Files.exists(start));
            assertThat(isFirst).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 2}) // the second one is inside a batch
    void aReplicaThatIsFarBehindBeginsAgainWhereItsLeadersLogBegins(long start) throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2)) {
            cluster.append(1, "a");
            cluster.awaitCommitted(1, 1, 2);
            cluster.kill(2);
            await().until(() -> cluster.partition().isr().size() == 1);
            cluster.append(1, "b", "c");
            cluster.append(1, "d");
            cluster.broker(1).replica(PARTITION).log().deleteRecordsBefore(start);

            cluster.start(2);

            cluster.awaitCommitted(4, 1, 2);
            assertThat(cluster.broker(2).replica(PARTITION).logStartOffset()).isEqualTo(start);
        }
    }
}
