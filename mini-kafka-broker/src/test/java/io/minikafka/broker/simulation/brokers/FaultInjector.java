package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.simulation.runtime.Scheduler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Starts random faults, which overlap as far as their {@link Fault.Scope} allows. */
final class FaultInjector {
    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private final Map<Machine, Fault> underWay = new LinkedHashMap<>();

    FaultInjector(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
    }

    /** Returns when the last fault is over. */
    void run(List<Fault> faults, long durationMs) {
        Machine badBroker = scheduler.oneOf(cluster.members());
        int maxGapMs = scheduler.oneOf(List.of(2_000, 4_000, 6_000));
        long endMs = scheduler.nowMs() + durationMs;
        while (scheduler.nowMs() < endMs) {
            Fault fault = scheduler.oneOf(faults);
            switch (fault.scope) {
                case ANY_BROKER -> begin(fault, scheduler.oneOf(cluster.members()));
                case BAD_BROKER -> begin(fault, badBroker);
                case ALONE, BAD_BROKER_ALONE -> {
                    awaitRecovery();
                    begin(fault, fault.scope == Fault.Scope.ALONE ? scheduler.oneOf(cluster.members()) : badBroker);
                    awaitRecovery();
                }
            }
            scheduler.sleep(scheduler.random().nextInt(maxGapMs));
        }
        awaitRecovery();
        if (cluster.syncsCommits() && faults.contains(Fault.BLACKOUT)) { // only then a record depends on the journal
            scheduler.sleep(scheduler.random().nextInt(maxGapMs));
            begin(Fault.BLACKOUT, scheduler.oneOf(cluster.members()));
            awaitRecovery();
        }
    }

    private void begin(Fault fault, Machine victim) {
        if (cluster.members().contains(victim) && underWay.putIfAbsent(victim, fault) == null) {
            cluster.spawn(() -> {
                cluster.note(fault + " of " + victim + " begins");
                fault.action.accept(
                        new Incident(cluster, victim, cluster.clients().newClient()));
                cluster.note(fault + " of " + victim + " is over");
                underWay.remove(victim);
            });
        }
    }

    private void awaitRecovery() {
        check(scheduler.await(underWay::isEmpty, 5, TimeUnit.MINUTES), "these faults do not end:", underWay);
        cluster.eventually(() -> {
            cluster.members().forEach(machine -> Manual.restartIfOutOfService(cluster, machine));
            cluster.checkHealthy();
        });
    }
}
