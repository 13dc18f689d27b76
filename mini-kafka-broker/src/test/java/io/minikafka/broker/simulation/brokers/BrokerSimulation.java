package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import ch.qos.logback.classic.Level;
import io.minikafka.broker.cluster.MemoryQuorum;
import io.minikafka.broker.metadata.TopicNames;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One run: it starts a cluster and its clients, injects faults, and checks that everything has recovered. */
final class BrokerSimulation {
    private static final long FAULTS_MS = 30_000;

    private final Scheduler scheduler;
    private final SimulatedProcess outside;
    private final Journal journal;
    private final Set<Fault> faults;
    private final Setup setup;
    private final SyncSites syncSites;

    private BrokerSimulation(long seed, Set<Fault> faults, Level logLevel, SyncSites.Aim aim) {
        this.scheduler = new Scheduler(seed);
        this.outside = new SimulatedProcess(scheduler);
        this.setup = Setup.of(seed);
        this.journal = new Journal(scheduler, setup, logLevel);
        this.faults = faults;
        this.syncSites = new SyncSites(scheduler, aim);
    }

    /**
     * For {@link SimulationJvm}. The arguments are the faults, the log level, a pattern and the seeds. It ends at the first seed that fails. A
     * seed that passes is repeated without each of its {@link SyncSites} that matches the pattern.
     */
    public static void main(String[] args) {
        Set<Fault> faults = Fault.parse(args[0]);
        Level logLevel = Level.valueOf(args[1]);
        for (int i = 3; i < args.length; i++) {
            long seed = Long.parseLong(args[i]);
            BrokerSimulation simulation = new BrokerSimulation(seed, faults, logLevel, SyncSites.Aim.NONE);
            simulation.runOrExit();
            for (String site : simulation.syncSites.reached()) {
                if (site.matches(args[2])) {
                    Optional<Throwable> failure =
                            new BrokerSimulation(seed, faults, logLevel, new SyncSites.Aim(site, true)).run();
                    if (failure.isPresent()) { // the aim alone must not be its cause
                        new BrokerSimulation(seed, faults, logLevel, new SyncSites.Aim(site, false)).runOrExit();
                    }
                    System.out.println(SimulationJvm.WITHOUT + site + " "
                            + failure.map(Throwable::toString).orElse(""));
                }
            }
            System.out.println(SimulationJvm.PASSED + Long.toHexString(simulation.scheduler.trace()));
        }
    }

    private void runOrExit() {
        if (run().isPresent()) {
            System.exit(1);
        }
    }

    private Optional<Throwable> run() {
        journal.install();
        journal.note("the setup is " + setup);
        Optional<Throwable> failure = Scheduler.run(outside, this::script);
        failure.ifPresent(cause -> {
            journal.note(SimulationJvm.FAILED + cause.getMessage());
            cause.printStackTrace(System.out);
        });
        return failure;
    }

    private void script() {
        try (MemoryQuorum quorum = new MemoryQuorum()) {
            SimulatedCluster cluster = new SimulatedCluster(outside, quorum, journal, setup, syncSites);
            cluster.found();
            new ReplicationRules(cluster).enforce();
            Clients clients = cluster.clients();
            List<Workload> workloads = List.of(
                    new IdempotentWrites(clients),
                    new ExpiringWrites(
                            clients, setup.syncsCommits() ? List.of("commit") : List.of("os", "interval", "commit")),
                    new CompactedWrites(clients),
                    new Transfers(clients),
                    new GroupMembers(clients),
                    new QueueWorker(clients));
            FaultInjector injector = new FaultInjector(new Recovery(cluster, workloads), faults);
            injector.disturbFirstSeconds();
            cluster.eventually(cluster::checkHealthy);
            workloads.forEach(Workload::start);

            injector.run(FAULTS_MS);

            cluster.eventually(() -> workloads.forEach(Workload::readAgain));
            workloads.forEach(Workload::stop);
            cluster.eventually(() -> {
                followManual(cluster);
                verify(cluster, workloads);
            });
            journal.note("verified; progress "
                    + workloads.stream().map(Workload::progress).toList());
        }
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
