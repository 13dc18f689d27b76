package io.minikafka.broker.cluster.replica;

import static io.minikafka.broker.cluster.replica.ReplicaCluster.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.RetentionManager;
import io.minikafka.broker.topic.Safety;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Tag("slow")
final class ReplicationTest {
    private static final Duration LAG = Duration.ofSeconds(5);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path path;

    @Test
    void aFollowerCopiesItsLeadersLogByteForByte() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            for (int i = 0; i < 100; i++) {
                cluster.append(1, "a", "b".repeat(i));
            }

            cluster.awaitCommitted(200, 1, 2, 3);
            assertThat(log(2)).isEqualTo(log(1));
            assertThat(log(3)).isEqualTo(log(1));
        }
    }

    @Test
    void tieredRecordsCountInAnUncleanElectionAfterTheyHaveLeftTheDisk() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of("remote.storage.enable", "true"), 1, 2)) {
            cluster.append(1, "a");
            cluster.awaitCommitted(1, 1, 2);
            Partition follower = cluster.broker(2).replica(PARTITION);

            follower.log().deleteRecordsBefore(1);

            assertThat(((FollowerRole) follower.role()).logEnd()).isEqualTo(new EpochEnd(0, 1));
        }
    }

    @Test
    void aBrokerThatIsStoppingStillAppliesImages() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            cluster.broker(2).stopCopying();

            cluster.elect(3, 1, 3);
            cluster.kill(1);
            cluster.elect(3, 3);

            assertThat(cluster.broker(2).replica(PARTITION).leaderEpoch())
                    .isEqualTo(cluster.partition().leaderEpoch());
        }
    }

    @Test
    void aFormerLeaderTruncatesWhatNobodyElseHas() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            cluster.append(1, "committed");
            cluster.awaitCommitted(1, 1, 2, 3);
            cluster.kill(2);
            cluster.kill(3);
            cluster.append(1, "only on the first");
            cluster.append(1, "this one, too");
            cluster.kill(1);

            cluster.start(2);
            cluster.start(3);
            cluster.elect(2, 2, 3);
            cluster.append(2, "of the new leader");
            cluster.awaitCommitted(2, 2, 3);
            cluster.start(1);

            cluster.awaitCommitted(2, 1);
            assertThat(log(1)).isEqualTo(log(2));
            await().untilAsserted(() -> assertThat(cluster.partition().isr()).containsExactly(1, 2, 3));
        }
    }

    /** Connections that nobody used have ended with the broker. Its followers should not wait before they open others. */
    @Test
    void aBrokerThatHasStartedAgainIsCopiedAtOnceWhenItLeads() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            cluster.append(1, "a");
            cluster.awaitCommitted(1, 1, 2, 3);
            cluster.elect(2, 1, 2, 3);
            cluster.append(2, "b");
            cluster.awaitCommitted(2, 1, 2, 3);
            cluster.kill(1);
            cluster.start(1);
            cluster.awaitCommitted(2, 1);

            try (CapturedLog said = new CapturedLog()) {
                cluster.elect(1, 1, 2, 3);
                cluster.append(1, "c");
                cluster.awaitCommitted(3, 1, 2, 3);

                assertThat(said.warnings()).noneMatch(line -> line.contains("Nothing can be copied from broker 1"));
            }
        }
    }

    @Test
    void theMetadataDoNotWaitForATruncationAndTheReplicaThenFollowsTheNextLeader() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            cluster.append(1, "committed");
            cluster.awaitCommitted(1, 1, 2, 3);
            cluster.altersIsr = false;
            cluster.kill(2);
            cluster.kill(3);
            cluster.append(1, "only on the first");
            cluster.elect(2, 2, 3);
            FaultyDisk disk = cluster.broker(1).disk;
            CountDownLatch truncates = new CountDownLatch(1);
            disk.onForce(file -> truncates.countDown());
            disk.holdForce(file -> true);
            try {
                cluster.start(2);
                cluster.start(3);
                assertThat(truncates.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

                assertThat(CompletableFuture.runAsync(() -> cluster.elect(3, 2, 3)))
                        .succeedsWithin(LIMIT);
            } finally {
                disk.holdForce(file -> false);
            }

            cluster.append(3, "of the new leader");
            cluster.awaitCommitted(2, 1, 2, 3);
            assertThat(log(1)).isEqualTo(log(3));
        }
    }

    /** Returns when the truncation of broker 1 has failed, and has left its log closed. */
    private static void failTruncation(ReplicaCluster cluster) throws Exception {
        cluster.append(1, "committed");
        cluster.awaitCommitted(1, 1, 2, 3);
        cluster.altersIsr = false;
        cluster.kill(2);
        cluster.kill(3);
        cluster.append(1, "only on the first");
        cluster.elect(2, 2, 3);
        cluster.broker(1).disk.failTruncate(true);
        cluster.start(2);
        cluster.start(3);
        await().until(() -> cluster.broker(1).replica(PARTITION).log().isClosed());
    }

    @Test
    void aReplicaWhoseTruncationKeepsFailingNeedsANewCopyUntilItSucceeds() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            failTruncation(cluster);
            await().atMost(LIMIT).until(() -> cluster.broker(1).needsNewCopy(PARTITION));

            cluster.broker(1).disk.failTruncate(false);

            await().atMost(LIMIT).until(() -> !cluster.broker(1).needsNewCopy(PARTITION));
        }
    }

    @Test
    void aReplicaThatLosesItsLogInAFailedTruncationKeepsAStrayAndCopiesTheRecordsAgain() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            failTruncation(cluster);
            Files.writeString(path.resolve("broker-1/orders-0/partition.metadata"), "version: 0\ntopic_id: other\n");
            await().atMost(LIMIT).until(() -> cluster.broker(1).lostTails().contains(PARTITION));
            cluster.broker(1).disk.failTruncate(false);

            cluster.append(2, "of the new leader");

            cluster.awaitCommitted(2, 1);
            assertThat(log(1)).isEqualTo(log(2));
            assertThat(path.resolve("broker-1/orders-0.0-stray")).isNotEmptyDirectory();
        }
    }

    @Test
    void aReplicaGoesOfflineRatherThanTruncateCommittedRecords() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of("min.insync.replicas", "1"), 1, 2, 3)) {
            cluster.append(1, "a");
            cluster.awaitCommitted(1, 1, 2, 3);
            cluster.kill(2);
            await().until(() -> cluster.partition().isr().size() == 2);
            cluster.append(1, "b");
            cluster.awaitCommitted(2, 1, 3);
            cluster.altersIsr = false;
            cluster.kill(3);
            cluster.kill(1);

            cluster.start(2);
            cluster.elect(2, 2); // which a controller would never do
            cluster.append(2, "another b");
            cluster.start(1);

            await().until(() -> cluster.broker(1).replica(PARTITION).isOffline());
            assertThat(cluster.broker(1).registry.offlineReplicas()).containsExactly(PARTITION);

            cluster.start(3);
            cluster.elect(3, 3);
            cluster.awaitCommitted(2, 1);
            assertThat(cluster.broker(1).registry.offlineReplicas()).isEmpty();
        }
    }

    /** Without that it would be in sync with a hole: the set aside segments had told how far the log goes. */
    @Test
    void aReplicaFetchesAgainWhatRecoveryCouldNotKeep() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of("segment.bytes", "4096"), 1, 2)) {
            for (int i = 0; i < 12; i++) {
                cluster.append(1, Integer.toString(i).repeat(1000));
            }
            cluster.awaitCommitted(12, 1, 2);
            cluster.altersIsr = false;
            cluster.kill(2);
            Path second = path.resolve("broker-2");
            Files.deleteIfExists(second.resolve("recovery-point-offset-checkpoint"));
            Files.delete(segments(2).get(1));
            cluster.kill(1);

            assertThat(cluster.start(2).lostTails()).containsExactly(PARTITION);
            cluster.kill(2); // before it could tell anybody
            assertThat(cluster.start(2).lostTails()).containsExactly(PARTITION);
            cluster.start(1);

            cluster.awaitCommitted(12, 1, 2);
            for (int i = 0; i < segments(1).size(); i++) {
                assertThat(segments(2).get(i))
                        .hasSameBinaryContentAs(segments(1).get(i));
            }
        }
    }

    /** The log was shortened above the last high watermark that was stored, so only a mark shows it from then on. */
    @Test
    void aLossIsNotForgottenBeforeTheControllerKnows() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2)) {
            cluster.append(1, "a");
            cluster.append(1, "b");
            cluster.awaitCommitted(2, 1, 2);
            cluster.altersIsr = false;
            cluster.kill(2);
            cluster.kill(1);
            Path segment = segments(2).get(0);
            byte[] content = Files.readAllBytes(segment);
            content[content.length - 1] ^= 1;
            Files.write(segment, content);

            for (int start = 0; start < 2; start++) {
                Files.deleteIfExists(path.resolve("broker-2/replication-offset-checkpoint"));
                assertThat(cluster.start(2).lostTails()).containsExactly(PARTITION);
                cluster.kill(2);
            }
            cluster.start(2).lostTails().clear(); // as when the controller has answered
            cluster.kill(2);
            Files.deleteIfExists(path.resolve("broker-2/replication-offset-checkpoint"));
            assertThat(cluster.start(2).lostTails()).isEmpty();
        }
    }

    @Test
    void theHighWatermarkOfADeletedTopicDoesNotApplyToANewOneOfItsName() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2)) {
            cluster.append(1, "a", "b");
            cluster.awaitCommitted(2, 1, 2);
            cluster.kill(2);
            assertThat(path.resolve("broker-2/replication-offset-checkpoint"))
                    .content()
                    .contains("orders 0 2");
            cluster.recreate();

            assertThat(cluster.start(2).lostTails()).isEmpty();
        }
    }

    private List<Path> segments(int broker) throws IOException {
        try (Stream<Path> files = Files.list(path.resolve("broker-" + broker + "/orders-0"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void aDeposedLeaderAcceptsNoWritesAndFailsThoseThatWait() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            Partition old = cluster.broker(1).replica(PARTITION);
            cluster.kill(2);
            cluster.kill(3);
            cluster.append(1, "never committed");
            CompletableFuture<Void> waiting = old.whenSafe(old.role(), 1, Safety.REPLICAS);

            cluster.elect(2, 2, 3);

            assertThat(waiting).failsWithin(LIMIT).withThrowableThat().withMessageContaining("NOT_LEADER_OR_FOLLOWER");
            assertThatThrownBy(() -> old.append(Batches.batch(1, "late"))).satisfies(this::isNotLeader);
            assertThatThrownBy(() -> old.role().requireWritable(true)).satisfies(this::isNotLeader);
        }
    }

    @Test
    void aWriteOfAnEarlierLeadershipIsNotTakenForCommitted() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            PartitionRole atWrite = cluster.broker(1).replica(PARTITION).role();

            cluster.elect(2, 1, 2, 3);
            cluster.elect(1, 1, 2, 3);
            cluster.append(1, "another record at its offset");
            cluster.awaitCommitted(1, 1, 2, 3);

            assertThat(cluster.broker(1).replica(PARTITION).whenSafe(atWrite, 1, Safety.REPLICAS))
                    .failsWithin(LIMIT)
                    .withThrowableThat()
                    .withMessageContaining("NOT_LEADER_OR_FOLLOWER");
        }
    }

    private void isNotLeader(Throwable failure) {
        assertThat(((BrokerException) failure).code()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aClientLearnsTheLeaderFromAFollower() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2);
                ReplicaClient client = new ReplicaClient(cluster.broker(2).port)) {
            RpcError refusal = client.produce(Produce.ACKS_ALL, 1000, "x").error.orElseThrow();

            CurrentLeader leader = refusal.leader.orElseThrow();
            assertThat(refusal.code).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            assertThat(leader.id).isEqualTo(1);
            assertThat(leader.port).isEqualTo(cluster.broker(1).port);
            assertThat(client.fetch(0).error.orElseThrow().leader).isPresent();
        }
    }

    @Test
    void acksAllWaitsForTheIsrAndNoLongerThanItsTimeout() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3);
                ReplicaClient client = new ReplicaClient(cluster.broker(1).port)) {
            assertThat(client.produce(Produce.ACKS_ALL, 30_000, "a").error).isEmpty();
            assertThat(cluster.broker(2).replica(PARTITION).log().logEndOffset())
                    .isEqualTo(1);
            cluster.altersIsr = false;
            cluster.kill(3); // as if it was frozen: it stays in the ISR

            assertThat(client.produce(Produce.ACKS_ALL, 200, "b").error.orElseThrow().code)
                    .isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
            assertThat(client.produce(1, 200, "c").error.orElseThrow().code).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
            assertThat(client.fetch(0).offsets.highWatermark).isEqualTo(1);
            assertThat(client.fetch(1).size).isZero(); // consumers do not see it yet

            cluster.altersIsr = true;
            assertThat(client.produce(Produce.ACKS_ALL, 30_000, "d").error).isEmpty();
            assertThat(client.fetch(0).offsets.highWatermark).isEqualTo(4);
            assertThat(cluster.partition().isr()).containsExactly(1, 2);
        }
    }

    @Test
    void acksAllIsRefusedBeforeTheAppendIfTooFewReplicasAreInSync() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of("min.insync.replicas", "2"), 1, 2);
                ReplicaClient client = new ReplicaClient(cluster.broker(1).port)) {
            cluster.kill(2);
            await().until(() -> cluster.partition().isr().size() == 1);

            assertThat(client.produce(Produce.ACKS_ALL, 1000, "x").error.orElseThrow().code)
                    .isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
            assertThat(cluster.broker(1).replica(PARTITION).log().logEndOffset())
                    .isZero();

            cluster.start(2);
            await().until(() -> cluster.partition().isr().size() == 2);
            assertThat(client.produce(Produce.ACKS_ALL, 30_000, "x").error).isEmpty();
        }
    }

    @Test
    void aNewLeaderDoesNotSayWhereThePartitionEndsBeforeItKnows() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            cluster.append(1, "a");
            cluster.awaitCommitted(1, 1, 2, 3);
            cluster.altersIsr = false;
            cluster.kill(3);
            cluster.append(1, "b"); // the second broker has it; whether it is committed, only the first one knows
            await().until(() -> cluster.broker(2).replica(PARTITION).log().logEndOffset() == 2);
            cluster.kill(1);
            cluster.elect(2, 2, 3);
            Partition partition = cluster.broker(2).replica(PARTITION);

            assertThatThrownBy(() -> partition.latestOffset(IsolationLevel.READ_UNCOMMITTED))
                    .satisfies(failure ->
                            assertThat(((BrokerException) failure).code()).isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE));
            RetentionManager retention = new RetentionManager(
                    cluster.broker(2).registry, null, ImmediateEventExecutor.INSTANCE); // a request ignores holds
            for (long offset : new long[] {2, DeleteRecords.HIGH_WATERMARK}) {
                assertThatThrownBy(retention.deleteRecords(Access.BROKER, PARTITION, Optional.empty(), offset)::join)
                        .satisfies(failure -> assertThat(
                                        BrokerException.of(failure).code())
                                .isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE));
            }
            cluster.start(3);

            await().until(() -> partition.highWatermark() == 2);
            assertThat(partition.latestOffset(IsolationLevel.READ_UNCOMMITTED)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @CsvSource({"flush.policy, commit, 0", "flush.messages, 1, 0", "flush.messages, 4, 3"})
    void aRecordIsCommittedWhenAllHaveSyncedWhatTheTopicDemands(String config, String value, int unsynced)
            throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(config, value), 1, 2);
                ReplicaClient client = new ReplicaClient(cluster.broker(1).port)) {
            for (int i = 1; i <= 20; i++) {
                assertThat(client.produce(Produce.ACKS_ALL, 30_000, "x").error).isEmpty();
                assertThat(cluster.broker(1)
                                .replica(PARTITION)
                                .log()
                                .durability()
                                .durableOffset())
                        .isGreaterThanOrEqualTo(i - unsynced);
                assertThat(cluster.broker(2)
                                .replica(PARTITION)
                                .log()
                                .durability()
                                .durableOffset())
                        .isGreaterThanOrEqualTo(i - unsynced);
            }
        }
    }

    @Test
    void aTransactionEndsForConsumersWhenItsMarkerIsCommitted() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            Partition partition = cluster.broker(1).replica(PARTITION);
            List<TransactionGuard> guard =
                    partition.transactions().guard(7, (short) 0, 2).stream().toList();
            partition.append(Batches.transactional(7, 0, 0, "a"), Runnable::run, guard);
            cluster.awaitCommitted(1, 1, 2, 3);
            cluster.altersIsr = false;
            cluster.kill(2);
            cluster.kill(3);

            partition.appendMarker(new TransactionMarker(7, (short) 1, true, 0, 2));
            cluster.append(1, "b");

            assertThat(partition.highWatermark()).isEqualTo(1);
            assertThat(partition.lastStableOffset()).isZero();
            cluster.start(2);
            cluster.start(3);
            await().untilAsserted(() -> assertThat(partition.lastStableOffset()).isEqualTo(3));
        }
    }

    @Test
    void aReplacedLeaderDoesNotConfirmTheEndOfATransactionThatItLacks() throws Exception {
        try (ReplicaCluster cluster = new ReplicaCluster(path, LAG, Map.of(), 1, 2, 3)) {
            cluster.append(1, "a");
            cluster.awaitCommitted(1, 1, 2, 3);
            Partition replaced = cluster.broker(1).replica(PARTITION);
            PartitionRole role = replaced.role();
            cluster.altersIsr = false;
            cluster.kill(2); // as a successor, it would not fetch either

            CompletableFuture<Void> ended = replaced.whenSafe(
                    role, replaced.appendMarker(new TransactionMarker(7, (short) 1, true, 0, 2)), Safety.REPLICAS);
            cluster.elect(3, 1, 3);

            assertThat(ended)
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withMessageContaining("NOT_LEADER_OR_FOLLOWER");
        }
    }

    private byte[] log(int broker) throws Exception {
        return Files.readAllBytes(path.resolve("broker-" + broker + "/orders-0/00000000000000000000.log"));
    }
}
