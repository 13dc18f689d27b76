package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import ch.qos.logback.classic.Level;
import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.simulation.Disks;
import io.minikafka.broker.simulation.runtime.Network;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.runtime.SimulatedProcess;
import io.minikafka.broker.simulation.workload.Clients;
import io.minikafka.broker.simulation.workload.CompactedWrites;
import io.minikafka.broker.simulation.workload.ExpiringWrites;
import io.minikafka.broker.simulation.workload.GroupMembers;
import io.minikafka.broker.simulation.workload.IdempotentWrites;
import io.minikafka.broker.simulation.workload.QueueWorker;
import io.minikafka.broker.simulation.workload.StoredLog;
import io.minikafka.broker.simulation.workload.Transfers;
import io.minikafka.broker.simulation.workload.Workload;
import io.minikafka.common.TopicPartition;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One run: it starts a cluster and its clients, injects faults, and checks that everything has recovered. */
final class BrokerSimulation {
    private static final long WARM_UP_MS = 3_000;
    private static final long FAULTS_MS = 30_000;

    private final Scheduler scheduler;
    private final SimulatedProcess outside;
    private final Journal journal;
    private final Set<Fault> faults;
    private final Path folder;
    private final boolean syncsCommits;

    private BrokerSimulation(long seed, Set<Fault> faults, Path folder, Level logLevel) {
        this.scheduler = new Scheduler(seed);
        this.outside = new SimulatedProcess(scheduler, new Network(scheduler), Network.OUTSIDE, "");
        this.journal = new Journal(scheduler, logLevel);
        this.faults = faults;
        this.folder = folder;
        this.syncsCommits = Math.floorMod(seed, 2) == 1;
    }

    /** For {@link SimulationJvm}. The arguments are an empty folder, the faults, the log level and the seeds. It ends at the first failure. */
    public static void main(String[] args) {
        for (int i = 3; i < args.length; i++) {
            long seed = Long.parseLong(args[i]);
            Path folder = Path.of(args[0], "run-" + i);
            BrokerSimulation simulation =
                    new BrokerSimulation(seed, Fault.parse(args[1]), folder, Level.valueOf(args[2]));
            if (!simulation.passes()) {
                System.exit(1);
            }
            Disks.delete(folder);
            System.out.println(SimulationJvm.PASSED + Long.toHexString(simulation.scheduler.trace()));
        }
    }

    private boolean passes() {
        journal.install();
        Optional<Throwable> failure = Scheduler.run(outside, this::script);
        failure.ifPresent(cause -> {
            journal.note(SimulationJvm.FAILED + cause.getMessage());
            cause.printStackTrace(System.out);
        });
        return failure.isEmpty();
    }

    private void script() {
        try (MemoryQuorum quorum = new MemoryQuorum()) {
            SimulatedCluster cluster = new SimulatedCluster(outside, quorum, folder, journal, syncsCommits);
            cluster.found();
            quorum.onDecision((before, after) -> cluster.spawn(() -> Operations.checkMovesKeepCopies(before, after)));
            Clients clients = cluster.clients();
            List<Workload> workloads = List.of(
                    new IdempotentWrites(clients),
                    new ExpiringWrites(clients, syncsCommits ? List.of("commit") : List.of("os", "interval", "commit")),
                    new CompactedWrites(clients),
                    new Transfers(clients),
                    new GroupMembers(clients),
                    new QueueWorker(clients));
            workloads.forEach(Workload::start);
            scheduler.sleep(WARM_UP_MS);

            new FaultInjector(cluster).run(List.copyOf(faults), FAULTS_MS);

            awaitProgress(cluster, workloads);
            cluster.eventually(() -> workloads.forEach(Workload::readAgain));
            workloads.forEach(Workload::stop);
            cluster.eventually(() -> {
                followManual(cluster);
                verify(cluster, workloads);
            });
            journal.note("verified; progress "
                    + workloads.stream().map(Workload::progress).toList());
            cluster.closeFiles();
        }
    }

    private static void awaitProgress(SimulatedCluster cluster, List<Workload> workloads) {
        Map<Workload, Long> before = new LinkedHashMap<>();
        workloads.forEach(workload -> before.put(workload, workload.progress()));
        cluster.eventually(() -> before.forEach((workload, progress) -> check(
                workload.progress() > progress + 1,
                workload.getClass().getSimpleName(),
                "makes no progress after the faults")));
    }

    private static void followManual(SimulatedCluster cluster) {
        for (Machine machine : cluster.members()) {
            Manual.restartIfOutOfService(cluster, machine);
            if (machine.isDamaged() && !cluster.checksOften()) {
                Manual.checkLogs(cluster, machine);
            }
        }
    }

    private static void verify(SimulatedCluster cluster, List<Workload> workloads) {
        cluster.checkHealthy();
        workloads.forEach(workload -> workload.verify(cluster::readReplicas));
        for (TopicPartition partition : cluster.partitions()) {
            List<StoredLog> replicas = cluster.readReplicas(partition);
            for (int i = 0; i < replicas.size(); i++) {
                StoredLog one = replicas.get(i);
                StoredLog next = replicas.get((i + 1) % replicas.size());
                one.checkAgreesWith(next);
                check(
                        !TopicNames.isInternal(partition.topic()) || one.table().equals(next.table()),
                        one.name(),
                        "and",
                        next.name(),
                        "hold different states");
            }
        }
    }
}
