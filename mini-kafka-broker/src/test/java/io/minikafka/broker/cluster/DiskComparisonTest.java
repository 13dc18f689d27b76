package io.minikafka.broker.cluster;

import static io.minikafka.broker.cluster.DiskComparison.Answer.HEALTHY;
import static io.minikafka.broker.cluster.DiskComparison.Answer.SLOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.DiskComparison.Answer;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.common.api.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The disk of broker 1 hangs. */
final class DiskComparisonTest {
    private static BrokerImage node(int id, State state, NodeRole role) {
        return new BrokerImage(id, "folder", 1, "host", 9092, "", 1, state, false, List.of(), role);
    }

    private static BrokerImage broker(int id) {
        return node(id, State.ACTIVE, NodeRole.COMBINED);
    }

    private static boolean canOthersLead(Map<Integer, Answer> answers, BrokerImage... nodes) {
        return new DiskComparison(1, answers).canOthersLead(List.of(nodes));
    }

    @Test
    void halfOfTheRunningBrokersMustHaveAnsweredThatTheyAreHealthy() {
        assertThat(canOthersLead(Map.of(), broker(1))).isFalse();
        assertThat(canOthersLead(Map.of(2, HEALTHY), broker(1), broker(2))).isTrue();
        assertThat(canOthersLead(Map.of(2, HEALTHY, 3, HEALTHY), broker(1), broker(2), broker(3)))
                .isTrue();
        assertThat(canOthersLead(Map.of(2, HEALTHY, 3, SLOW), broker(1), broker(2), broker(3)))
                .isFalse();
        assertThat(canOthersLead(Map.of(2, HEALTHY), broker(1), broker(2), broker(3)))
                .isFalse();
        assertThat(canOthersLead(Map.of(2, HEALTHY), broker(1), broker(2), node(3, State.FENCED, NodeRole.COMBINED)))
                .isTrue();
    }

    @Test
    void theDisksOfControllersDoNotCountForPartitions() {
        assertThat(canOthersLead(Map.of(2, HEALTHY), broker(1), node(2, State.ACTIVE, NodeRole.CONTROLLER)))
                .isFalse();
    }

    @Test
    void aControllerResignsOnlyToAHealthyMajority() {
        DiskComparison others = new DiskComparison(1, Map.of(2, HEALTHY, 3, HEALTHY, 4, SLOW));

        assertThat(others.canOthersControl(Set.of(1, 2, 3))).isTrue();
        assertThat(others.canOthersControl(Set.of(1, 2, 4))).isFalse();
        assertThat(others.canOthersControl(Set.of(1))).isFalse();
    }
}
