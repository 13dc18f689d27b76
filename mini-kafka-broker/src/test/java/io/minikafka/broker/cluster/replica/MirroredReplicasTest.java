package io.minikafka.broker.cluster.replica;

import static io.minikafka.broker.cluster.replica.ReplicaCluster.PARTITION;
import static io.minikafka.broker.log.Batches.transactional;
import static io.minikafka.broker.log.SourceBatches.at;
import static io.minikafka.broker.log.SourceBatches.marker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A mirrored partition with a follower. The test plays the mirror. */
@Timeout(60)
final class MirroredReplicasTest {
    private static final long FAR = 9_000_000_000L;

    @TempDir
    private Path path;

    private ReplicaCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ReplicaCluster(
                path, Duration.ofSeconds(30), Map.of("segment.bytes", "1024", "retention.bytes", "1"), 1, 2);
        cluster.altersIsr = false;
        cluster.mirror(Optional.of(new TopicMirror("move", "", true, Map.of())));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Partition on(int broker) {
        return cluster.broker(broker).replica(PARTITION);
    }

    private void awaitBoth(long start, long end) {
        await().untilAsserted(() -> assertThat(List.of(on(1), on(2))).allSatisfy(replica -> {
            assertThat(replica.highWatermark()).isEqualTo(end);
            assertThat(replica.logStartOffset()).isEqualTo(start);
        }));
    }

    private void assertRefusesClients(int broker, ErrorCode code) {
        assertThatThrownBy(() -> on(broker).append(Batches.batch(5, "of a client")))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContaining("mirror move");
    }

    @Test
    void theFollowerTakesGapsRestartsAndTheStart() throws Exception {
        on(1).mirror().append(at(5, "a"));
        awaitBoth(0, 6);

        on(1).mirror().restartAt(FAR);
        awaitBoth(FAR, FAR);
        on(1).mirror().append(at(2 * FAR, "b", "c"));
        awaitBoth(FAR, 2 * FAR + 2);
        on(1).mirror().followStart(2 * FAR + 1);
        awaitBoth(2 * FAR + 1, 2 * FAR + 2);

        cluster.elect(2, 1, 2);
        assertRefusesClients(2, ErrorCode.POLICY_VIOLATION); // its log was opened again for the restart
        cluster.kill(2);
        cluster.start(2);
        assertRefusesClients(2, ErrorCode.POLICY_VIOLATION);
        assertThat(on(2).mirror().lastBatch().orElseThrow().baseOffset()).isEqualTo(2 * FAR);
    }

    @Test
    void aLeaderThatHasRestartedAloneFollowsOneThatHasNot() throws Exception {
        on(1).mirror().append(at(0, "a"));
        awaitBoth(0, 1);
        cluster.kill(2);
        on(1).mirror().restartAt(FAR);
        on(1).mirror().append(at(FAR, "only on the first"));
        cluster.kill(1);
        cluster.start(2);
        cluster.elect(2, 1, 2);

        cluster.start(1);

        await().until(() -> on(1).log().logEndOffset() == 1);
        awaitBoth(0, 1);
        assertThat(on(1).isOffline()).isFalse();
    }

    @Test
    void theStartStaysBelowWhatIsNotCommitted() {
        on(1).mirror().append(at(0, "a"));
        awaitBoth(0, 1);
        cluster.kill(2);
        on(1).mirror().append(at(1, "b"));

        on(1).mirror().followStart(100);

        assertThat(on(1).logStartOffset()).isEqualTo(1);
    }

    @Test
    void retentionWaitsUntilTheTopicIsReleased() {
        for (int i = 0; i < 4; i++) {
            on(1).mirror().append(at(i, "x".repeat(900)));
        }
        on(1).mirror().append(at(4, "last"));
        awaitBoth(0, 5);
        on(1).mirror().followStart(1);

        on(1).log().applyRetention(5);
        on(2).log().applyRetention(5);
        awaitBoth(1, 5);
        assertThat(path.resolve("broker-1/orders-0/00000000000000000000.log")).doesNotExist();

        cluster.mirror(Optional.empty());
        on(1).log().applyRetention(5);
        assertThat(on(1).logStartOffset()).isGreaterThan(1);
    }

    @Test
    void aNewLeaderDoesNotTakeOurProducerForThatOfTheSource() throws Exception {
        on(1).mirror().append(at(0, transactional(7, 9, 0, "aborted")));
        on(1).mirror().append(marker(1, 7, 9, false));
        on(1).mirror().append(at(2, transactional(7, 9, 1, "open")));
        assertThat(on(1).appendMarker(new TransactionMarker(7, (short) 10, true, 99, 2)))
                .as("one of our coordinators ends nothing of the source")
                .isZero();
        awaitBoth(0, 3);
        cluster.kill(2);

        CompletableFuture<Void> sealed = on(1).mirror().seal(true);
        on(1).log().durability().whenDurable(5).join();
        assertThat(sealed).as("until the follower has it").isNotDone();
        assertRefusesClients(1, ErrorCode.LEADER_NOT_AVAILABLE);
        cluster.start(2);
        sealed.join();
        cluster.elect(2, 1, 2);
        on(2).mirror().seal(true).join();
        cluster.mirror(Optional.empty());

        List<TransactionGuard> guards =
                on(2).transactions().guard(7, (short) 0, 2).stream().toList();
        assertThat(on(2).append(transactional(7, 0, 0, "ours"), Runnable::run, guards)
                        .baseOffset())
                .isEqualTo(5);
        on(2).appendMarker(new TransactionMarker(7, (short) 1, true, 0, 2));
        awaitBoth(0, 7);
        try (LogRegion ours = on(2).read(5, 1000, IsolationLevel.READ_COMMITTED)) {
            assertThat(ours.isEmpty()).isFalse();
            assertThat(ours.abortedTransactions()).isEmpty();
        }
    }
}
