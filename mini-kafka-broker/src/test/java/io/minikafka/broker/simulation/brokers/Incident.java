package io.minikafka.broker.simulation.brokers;

import io.minikafka.broker.simulation.workload.RpcClient;
import java.util.List;
import java.util.Random;

/**
 * One occurrence of a fault.
 *
 * @param victim no other fault hits it meanwhile
 */
record Incident(SimulatedCluster cluster, Machine victim, RpcClient operator, Recovery recovery) {
    /** Long enough for a restarted broker to lead its partitions again, and to apply retention. */
    private static final long UNNOTICED_MS = 15_000;

    Random random() {
        return cluster.scheduler().random();
    }

    <T> T oneOf(List<T> choices) {
        return cluster.scheduler().oneOf(choices);
    }

    Machine anotherBroker() {
        return oneOf(cluster.members().stream().filter(other -> other != victim).toList());
    }

    /** Some pauses are too short for a failover, and others outlast every timeout. */
    void pause() {
        cluster.scheduler().sleep(random().nextInt(oneOf(List.of(1_000, 6_000, 14_000))));
    }

    void staysUnnoticed() {
        cluster.scheduler().sleep(UNNOTICED_MS);
    }

    void restartLater() {
        pause();
        victim.start();
    }
}
