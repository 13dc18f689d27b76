package io.minikafka.broker.simulation.brokers;

import io.minikafka.broker.simulation.workload.Clients;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The brokers of a run, and the faults that they promise to survive. The seeds take turns. */
enum Setup {
    /** A cluster with the flush policy {@code os}. Only the bad broker loses power. */
    UNSYNCED,
    /** A cluster with the default flush policy, and all faults. */
    DAMAGED,
    /** A broker without a cluster, with the default flush policy. */
    SINGLE,
    /** A cluster with the default flush policy and no bad broker. Any broker loses power at any time, also during other faults. */
    INTACT;

    private static final Set<Fault> OF_ONE_BROKER = EnumSet.of(
            Fault.KILL, Fault.STOP, Fault.FREEZE, Fault.RESET_CONNECTIONS, Fault.FULL_DISK, Fault.SLOW_FILES);
    private static final Set<Fault> OF_POWER = EnumSet.of(Fault.POWER_CUT, Fault.BLACKOUT);
    private static final Set<Fault> OF_ANY_CLUSTER = EnumSet.of(Fault.ABSENCE, Fault.CHURN, Fault.WORST_RETURN);

    static Setup of(long seed) {
        return values()[Math.floorMod(seed, values().length)];
    }

    /** One of the seeds that have this setup. */
    long seed(int number) {
        return (long) number * values().length + List.of(values()).indexOf(this);
    }

    int replicas() {
        return this == SINGLE ? 1 : Clients.REPLICAS;
    }

    boolean syncsCommits() {
        return this != UNSYNCED;
    }

    boolean hasBadBroker() {
        return this == UNSYNCED || this == DAMAGED;
    }

    /** Those of the selected faults that apply, the more likely ones several times. */
    List<Fault> faults(Set<Fault> selected) {
        List<Fault> faults = new ArrayList<>();
        selected.forEach(fault -> faults.addAll(Collections.nCopies(weight(fault), fault)));
        return faults;
    }

    private int weight(Fault fault) {
        if (hasBadBroker()) {
            return 1;
        }
        if (OF_POWER.contains(fault)) {
            return 5;
        }
        if (this == SINGLE) {
            return OF_ONE_BROKER.contains(fault) ? 1 : 0;
        }
        return fault.scope == Fault.Scope.ANY_BROKER || OF_ANY_CLUSTER.contains(fault) ? 1 : 0;
    }
}
