package io.minikafka.broker.simulation.brokers;

import io.minikafka.broker.simulation.workload.Clients;
import io.minikafka.broker.simulation.workload.RpcClient;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.file.Path;
import java.util.Set;

/** What the manual tells an operator to do after a fault of a disk. The cluster has to do everything else by itself. */
final class Manual {
    private Manual() {}

    /**
     * Whether a broker refuses to start because its identity or metadata is damaged, and says so. Those are the files directly in the data
     * directory. The operator then replaces the disk.
     */
    static boolean advisesNewDisk(Exception refusal, Set<Path> damagedFiles) {
        String message = String.valueOf(refusal.getMessage());
        boolean blamesDirectory = refusal instanceof BrokerException failure
                && (failure.code() == ErrorCode.INCONSISTENT_CLUSTER_ID || message.contains(Machine.DATA + " "));
        return damagedFiles.stream()
                .filter(file -> file.getParent().equals(Machine.DATA))
                .anyMatch(file -> blamesDirectory || message.contains(file.toString()));
    }

    /** A partition may go out of service if its files fail under the running broker. What a start finds is no reason for another one. */
    static void restartIfOutOfService(SimulatedCluster cluster, Machine machine) {
        if (machine.isUp() && machine.hasFailedSinceStart() && machine.asksForRestart()) {
            cluster.note(machine + " has a partition out of service, and is restarted");
            machine.stop();
            machine.start();
        }
    }

    /** Does what {@code topics check} does. */
    static void checkLogs(SimulatedCluster cluster, Machine machine) {
        try (RpcClient operator = cluster.clients().newClientOf(machine.id())) {
            for (TopicPartition id : cluster.partitions()) {
                long offset = -1;
                for (long next = 0; next > offset; ) {
                    offset = next;
                    RpcClient.Response response =
                            operator.ask("checkLog", "{%s,'offset':%d}".formatted(Clients.fields(id), offset));
                    next = response.succeeded() ? response.result().int64("nextOffset") : offset;
                }
            }
        }
    }
}
