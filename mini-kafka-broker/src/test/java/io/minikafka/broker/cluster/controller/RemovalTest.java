package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.api.CheckRemoval;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemovalTest {
    private static CheckRemoval.Result preview(OperatedCluster cluster, int id) {
        return Removal.preview(cluster.image, cluster.controller.damage(), new CheckRemoval.Request(id, false));
    }

    private static void assertRefused(OperatedCluster cluster, int id, String... words) {
        assertThatThrownBy(() -> preview(cluster, id)).hasMessageContainingAll(words);
        assertThatThrownBy(() -> cluster.remove(id)).hasMessageContainingAll(words);
        assertThat(cluster.image.brokers().get(id).leaving()).isFalse();
    }

    @Test
    void aRunningMajorityMustStay() {
        OperatedCluster cluster = new OperatedCluster(3, 1, 2);
        cluster.kill(1);

        assertRefused(cluster, 3, "no majority", "down: [1]");
    }

    @Test
    void aRunningReplicaNeedsARunningSuccessor() {
        OperatedCluster cluster = new OperatedCluster(4, 3, 2, 3, 4);
        cluster.kill(1);
        assertRefused(cluster, 3, "too few replicas of orders-0, orders-1", "down: [1]");

        cluster.start(5);

        assertThat(preview(cluster, 3).movedReplicas).isEqualTo(2);
    }

    @Test
    void theLastCompleteReplicaIsGivenUpOnlyOnRequest() {
        OperatedCluster cluster = new OperatedCluster(3, 1, 3);
        cluster.kill(3);
        assertRefused(cluster, 3, "only complete replica of orders-0", "--lose-data");

        cluster.ask(new ControllerRequest.RemoveBroker(3, DataLoss.ACCEPTED));

        assertThat(cluster.image.brokers().get(3).leaving()).isTrue();
    }

    @Test
    void theRequestOfAnEarlierReleaseStartsTheRemovalAndKeepsTheLastReplica() {
        OperatedCluster cluster = new OperatedCluster(3, 1, 3);
        cluster.kill(3);

        cluster.ask(new ControllerRequest.RemoveBroker(3, DataLoss.UNSTATED));

        assertThat(cluster.replicas(0)).hasSize(2).contains(3);
    }

    @Test
    void aRemovalThatWaitsForARepairEndsOnRequest() {
        OperatedCluster cluster = new OperatedCluster(4, 3, 1, 2, 3);
        cluster.kill(3);
        cluster.remove(3);
        cluster.damage(1, 2);
        assertThatThrownBy(() -> cluster.ask(new ControllerRequest.RemoveBroker(3, DataLoss.UNSTATED)))
                .hasMessageContaining("--lose-data");

        cluster.ask(new ControllerRequest.RemoveBroker(3, DataLoss.ACCEPTED));
        cluster.catchUp();

        assertThat(cluster.replicas(0)).containsExactlyInAnyOrder(1, 2, 4);
        assertThat(cluster.image.brokers()).containsOnlyKeys(1, 2, 4);
    }

    @Test
    void theLastIntactReplicaHasToComeBack() {
        OperatedCluster cluster = new OperatedCluster(4, 3, 1, 2, 3);
        cluster.kill(3);
        cluster.damage(1);
        assertThat(preview(cluster, 3).movedReplicas).isEqualTo(2);

        cluster.damage(2);

        assertRefused(cluster, 3, "orders-0 wait for a repair");
    }

    @ParameterizedTest
    @CsvSource({"3, 0, 2", "4, 2, 0"})
    void theDryRunCountsWhatTheRemovalDoes(int brokers, int moved, int dropped) {
        OperatedCluster cluster = new OperatedCluster(brokers, 3, 1, 2, 3);

        CheckRemoval.Result plan = preview(cluster, 3);
        cluster.remove(3);
        cluster.catchUp();

        assertThat(List.of(plan.movedReplicas, plan.droppedReplicas)).containsExactly(moved, dropped);
        assertThat(plan.warnings.isEmpty()).isEqualTo(dropped == 0);
        assertThat(cluster.replicas(0).size() + cluster.replicas(1).size()).isEqualTo(6 - dropped);
    }

    @Test
    void twoBrokersThatAreDownLeaveOneAfterTheOther() {
        OperatedCluster cluster = new OperatedCluster(5, 3, 1, 4, 5);
        cluster.kill(4);
        cluster.kill(5);

        cluster.remove(5);
        cluster.remove(4);
        cluster.catchUp();

        assertThat(cluster.replicas(0)).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(cluster.image.brokers()).containsOnlyKeys(1, 2, 3);
    }

    @Test
    void aRunningVoterStaysUntilItIsReplaced() {
        OperatedCluster cluster = new OperatedCluster(2, 1, 2);
        cluster.controller.setVoters(Set.of(1));
        cluster.remove(1);
        assertThat(cluster.image.brokers()).containsOnlyKeys(1, 2);

        cluster.controller.setVoters(Set.of(2));
        cluster.settle();

        assertThat(cluster.image.brokers()).containsOnlyKeys(2);
    }

    /** After a restart of all brokers, those that leave would end their processes before they have voted for their removal. */
    @Test
    void aVoterThatIsDownStaysWhileTheOthersNeedItsVote() {
        OperatedCluster cluster = new OperatedCluster(3, 1, 1);
        cluster.controller.setVoters(Set.of(1, 2, 3));
        cluster.remove(2);
        cluster.remove(3);
        cluster.kill(2);
        cluster.kill(3);
        assertThat(cluster.image.brokers()).containsOnlyKeys(1, 2, 3);

        cluster.controller.setVoters(Set.of(1, 2));
        cluster.settle();

        assertThat(cluster.image.brokers()).containsOnlyKeys(1, 2);
    }
}
