package io.minikafka.broker.simulation.brokers;

import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.simulation.runtime.Network;
import io.minikafka.broker.simulation.workload.ExpiringWrites;
import io.minikafka.broker.simulation.workload.IdempotentWrites;
import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Short outages that follow each other so quickly that they meet elections, truncations and changes of the ISR that are under way. Random faults
 * seldom hit those moments.
 */
record Churn(Incident incident, TopicPartition id) {
    private static final int STEPS = 10;
    private static final int PATIENCE_MS = 3_000;

    static void run(Incident incident) {
        Churn churn =
                new Churn(incident, incident.oneOf(List.of(IdempotentWrites.PARTITION, ExpiringWrites.PARTITION)));
        boolean ofLeaders = incident.random().nextBoolean();
        incident.cluster().quorum().delayAppends(Duration.ofMillis(ofLeaders ? 0 : incident.oneOf(List.of(300, 700))));
        for (int i = 0; i < STEPS; i++) {
            if (churn.await(churn::hasLeader)) {
                if ((incident.random().nextInt(5) > 0) == ofLeaders) {
                    churn.killLeader();
                } else {
                    churn.interruptReturn();
                }
            }
        }
        incident.cluster().quorum().delayAppends(Duration.ZERO);
    }

    /** The leader dies with records that no follower has, and so may its successor. */
    private void killLeader() {
        Machine leader = incident.cluster().machine(partition().leader());
        leader.cutFrom(other -> other != Network.OUTSIDE, () -> {
            for (int i = incident.random().nextInt(4); i > 0; i--) {
                incident.cluster().clients().tryWrite(id, leader.id());
            }
            leader.kill();
        });
        sleep(500);
        leader.start();
        sleep(incident.oneOf(List.of(1, 1_500)));
    }

    /** A follower restarts, and fails again while the leader asks for its return to the ISR. */
    private void interruptReturn() {
        int leader = partition().leader();
        Machine follower = incident.cluster()
                .machine(incident.oneOf(partition().replicas().stream()
                        .filter(other -> other != leader)
                        .toList()));
        restart(follower);
        await(follower::isUp);
        sleep(1_000);
        if (incident.random().nextBoolean()) {
            follower.cutFrom(other -> other == leader, () -> sleep(3_000));
        } else {
            restart(follower);
        }
    }

    private static void restart(Machine machine) {
        machine.kill();
        machine.start();
    }

    private boolean hasLeader() {
        int leader = partition().leader();
        return leader != PartitionImage.NO_LEADER
                && incident.cluster().machine(leader).isUp();
    }

    private PartitionImage partition() {
        return incident.cluster().partition(id);
    }

    private boolean await(BooleanSupplier condition) {
        return incident.cluster().scheduler().await(condition, PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private void sleep(int maxMs) {
        incident.cluster().scheduler().sleep(incident.random().nextInt(maxMs));
    }
}
