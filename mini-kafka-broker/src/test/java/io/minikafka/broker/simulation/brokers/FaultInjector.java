package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.simulation.runtime.Scheduler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Starts random faults, which overlap as far as their {@link Fault.Scope} allows. */
final class FaultInjector {
    private static final int FIRST_SECONDS_MS = 3_000;

    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private final Recovery recovery;
    private final List<Fault> faults;
    private final Machine badBroker;
    private final Map<Machine, Fault> underWay = new LinkedHashMap<>();
    private boolean hasRecovered;

    FaultInjector(Recovery recovery, Set<Fault> selected) {
        this.cluster = recovery.cluster();
        this.scheduler = cluster.scheduler();
        this.recovery = recovery;
        this.faults = cluster.setup().faults(selected);
        this.badBroker = scheduler.oneOf(cluster.members());
    }

    /** In some runs, a broker ends while the cluster is founded or the clients begin. Returns at once. */
    void disturbFirstSeconds() {
        Fault fault = scheduler.oneOf(List.of(Fault.KILL, Fault.POWER_CUT));
        if (cluster.syncSites().isAimed()) {
            begin(Fault.POWER_CUT, 0); // some sites are reached only by the first start
        } else if (faults.contains(fault) && scheduler.random().nextInt(3) == 0) {
            begin(fault, scheduler.random().nextInt(FIRST_SECONDS_MS));
        }
    }

    /** Returns when the last fault is over, and the cluster has recovered. */
    void run(long durationMs) {
        int maxGapMs = scheduler.oneOf(List.of(2_000, 4_000, 6_000));
        boolean checksEachFault = scheduler.random().nextBoolean(); // otherwise faults also meet a recovery
        long endMs = scheduler.nowMs() + durationMs;
        if (faults.contains(Fault.ABSENCE) && scheduler.random().nextInt(6) == 0) {
            runAlone(Fault.ABSENCE);
        }
        while (!faults.isEmpty() && scheduler.nowMs() < endMs) {
            scheduler.sleep(scheduler.random().nextInt(maxGapMs));
            Fault fault = scheduler.oneOf(faults);
            if (fault.scope == Fault.Scope.ALONE || fault.scope == Fault.Scope.BAD_BROKER_ALONE) {
                runAlone(fault);
            } else {
                if (checksEachFault && underWay.isEmpty()) {
                    awaitRecovery();
                }
                begin(fault, 0);
            }
        }
        awaitRecovery();
        if (cluster.setup().syncsCommits() && faults.contains(Fault.BLACKOUT)) { // it shows what is still unsynced
            scheduler.sleep(scheduler.random().nextInt(maxGapMs));
            runAlone(Fault.BLACKOUT);
        }
    }

    private void runAlone(Fault fault) {
        awaitRecovery();
        begin(fault, 0);
        awaitRecovery();
    }

    private void begin(Fault fault, long delayMs) {
        boolean isBad = fault.scope == Fault.Scope.BAD_BROKER || fault.scope == Fault.Scope.BAD_BROKER_ALONE;
        Machine victim = isBad && cluster.setup().hasBadBroker() ? badBroker : scheduler.oneOf(cluster.members());
        if (cluster.members().contains(victim) && underWay.putIfAbsent(victim, fault) == null) {
            hasRecovered = false;
            cluster.spawn(() -> {
                scheduler.sleep(delayMs);
                cluster.note(fault + " of " + victim + " begins");
                fault.action.accept(
                        new Incident(cluster, victim, cluster.clients().newClient(), recovery));
                cluster.note(fault + " of " + victim + " is over");
                underWay.remove(victim);
            });
        }
    }

    private void awaitRecovery() {
        check(scheduler.await(underWay::isEmpty, 5, TimeUnit.MINUTES), "these faults do not end:", underWay);
        if (!hasRecovered) {
            recovery.await();
            hasRecovered = true;
        }
    }
}
