package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReassignmentsTest {
    @ParameterizedTest
    @ValueSource(ints = {3, Placement.FOLLOWS_CLUSTER})
    void aTopicRegainsItsReplicasEvenIfItWasReorderedMeanwhile(int factor) {
        OperatedCluster cluster = new OperatedCluster(3, factor, 1, 2, 3);
        cluster.kill(3);
        cluster.remove(3);
        cluster.move(0, 2, 1);

        cluster.start(4);

        assertThat(cluster.replicas(0)).containsExactlyInAnyOrder(1, 2, 4);
        assertThat(cluster.replicas(1)).containsExactlyInAnyOrder(1, 2, 4);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, Placement.FOLLOWS_CLUSTER})
    void aChosenNumberOfReplicasStaysAndChangesNoOtherPartition(int factor) {
        OperatedCluster cluster = new OperatedCluster(4, factor, 1, 2, 3);

        cluster.move(0, 1, 2, 3, 4);
        cluster.catchUp();
        assertThat(cluster.replicas(0)).containsExactly(1, 2, 3, 4);
        cluster.move(0, 1, 2);

        assertThat(cluster.replicas(0)).containsExactly(1, 2);
        assertThat(cluster.replicas(1)).containsExactly(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, Placement.FOLLOWS_CLUSTER, 2}) // with 2, an earlier release has added the third replicas
    void shrinkingOnePartitionLetsTheOthersRegainTheirReplicas(int factor) {
        OperatedCluster cluster = new OperatedCluster(3, factor, 1, 2, 3);
        cluster.move(0, 1);
        cluster.kill(3);
        cluster.remove(3);

        cluster.start(4);

        assertThat(cluster.replicas(0)).containsExactly(1);
        assertThat(cluster.replicas(1)).containsExactlyInAnyOrder(1, 2, 4);
        assertThat(cluster.image.existing("orders").replicationFactor()).isEqualTo(factor);
    }

    @Test
    void theFactorFallsWithTheLastPartition() {
        OperatedCluster cluster = new OperatedCluster(3, 3, 1, 2, 3);
        cluster.move(0, 1);
        cluster.move(0, 1, 2, 3);
        cluster.move(0);

        cluster.move(1, 2);

        assertThat(cluster.replicas(0)).containsExactly(1);
        assertThat(cluster.image.existing("orders").replicationFactor()).isEqualTo(1);
    }

    @Test
    void theFactorRisesWithTheLastPartitionAndSurvivesACancelledMove() {
        OperatedCluster cluster = new OperatedCluster(4, 2, 1, 2);
        cluster.move(0, 1, 2, 3);
        cluster.move(1, 1, 2, 3);
        cluster.catchUp();
        assertThat(cluster.image.existing("orders").replicationFactor()).isEqualTo(3);

        cluster.move(0, 4);
        cluster.move(0);

        assertThat(cluster.image.existing("orders").replicationFactor()).isEqualTo(3);
    }

    @Test
    void theOldReplicaStaysWhileTheNewOneIsDown() {
        OperatedCluster cluster = new OperatedCluster(3, 2, 1, 2);
        cluster.move(0, 1, 3);
        cluster.kill(3);
        cluster.move(1, 1, 3);
        assertThat(List.of(cluster.replicas(0), cluster.replicas(1))).containsOnly(List.of(1, 3, 2));

        cluster.start(3);
        cluster.catchUp();

        assertThat(List.of(cluster.replicas(0), cluster.replicas(1))).containsOnly(List.of(1, 3));
    }

    @Test
    void aReplicaInSyncIsNotGivenUpForOneThatIsDown() {
        OperatedCluster cluster = new OperatedCluster(3, 3, 1, 2, 3);
        cluster.kill(1);

        cluster.move(0, 1, 2);

        assertThat(cluster.replicas(0)).contains(3);
    }

    @Test
    void aMoveToARemovedBrokerKeepsTheOldReplica() {
        OperatedCluster cluster = new OperatedCluster(4, 2, 1, 2);
        cluster.kill(3);
        cluster.move(0, 1, 3);

        cluster.remove(3);

        assertThat(cluster.replicas(0)).containsExactly(1, 2);
        assertThat(cluster.image.brokers()).containsOnlyKeys(1, 2, 4);
    }
}
