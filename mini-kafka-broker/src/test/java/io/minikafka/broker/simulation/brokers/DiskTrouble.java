package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.disk.MachineDisk.Access;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.simulation.runtime.Scheduler;
import io.minikafka.broker.simulation.workload.CompactedWrites;
import io.minikafka.broker.simulation.workload.ExpiringWrites;
import io.minikafka.broker.simulation.workload.IdempotentWrites;
import io.minikafka.common.TopicPartition;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Faults in which reads, writes or syncs fail or hang for a while. */
final class DiskTrouble {
    /** After this time, the partitions of a hanging disk must be written through the other brokers. */
    private static final long TAKEOVER_MS = 20_000;

    private static final long AFTERMATH_MS = 5_000;
    private static final int MAX_DELAY_MS = 300;
    private static final List<Set<Access>> ACCESSES = List.of(
            EnumSet.of(Access.READ),
            EnumSet.of(Access.WRITE),
            EnumSet.of(Access.SYNC),
            EnumSet.of(Access.WRITE, Access.SYNC),
            EnumSet.allOf(Access.class));

    private DiskTrouble() {}

    /** What a failed sync has dropped stays readable until the power fails, which may be long after a restart. */
    static void fail(Incident incident) {
        Machine victim = incident.victim();
        Operations.perhapsPreferAsLeader(incident);
        Target target = Target.draw(incident);
        int oneIn = incident.oneOf(List.of(1, 1, 10));
        victim.intercept(
                (access, file) ->
                        target.includes(access, file) && incident.random().nextInt(oneIn) == 0,
                () -> pauseOrRestart(incident));
        Manual.restartIfOutOfService(incident.cluster(), victim);
        if (incident.random().nextBoolean()) {
            incident.pause();
            PowerCuts.cutOne(incident);
        }
    }

    /** Some accesses hang or are slow. Other faults go on meanwhile, so no time is promised. */
    static void delay(Incident incident) {
        Scheduler scheduler = incident.cluster().scheduler();
        Target target = Target.draw(incident);
        Hang hang = new Hang(scheduler, target);
        MachineDisk.Interceptor slow = (access, file) -> {
            if (target.includes(access, file)) {
                scheduler.sleep(incident.random().nextInt(MAX_DELAY_MS));
            }
            return false;
        };
        incident.victim().intercept(incident.random().nextBoolean() ? hang : slow, incident::pause);
        if (incident.random().nextInt(4) == 0) {
            incident.victim().kill();
            incident.restartLater();
        }
        hang.end();
    }

    /** One disk hangs. The other brokers must take over in time, and stay in sync. */
    static void hangOne(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        Machine victim = incident.victim();
        Operations.perhapsPreferAsLeader(incident);
        Hang hang = new Hang(cluster.scheduler(), Target.wholeDisk(incident));
        cluster.observe((id, before, after) -> checkOnlyVictimLeaves(victim, id, before, after), () -> {
            victim.intercept(hang, () -> {
                if (hang.awaitFirstAccess()) {
                    cluster.scheduler().sleep(TAKEOVER_MS);
                    checkTakenOver(incident);
                }
            });
            hang.end();
            cluster.scheduler().sleep(AFTERMATH_MS);
        });
    }

    /** All disks hang, or all machines sleep. No broker is better than another then, so leadership has to stay calm. */
    static void hangAll(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        boolean sleeps = incident.random().nextInt(4) == 0;
        Hang hang = new Hang(cluster.scheduler(), Target.wholeDisk(incident));
        Runnable everywhere = () -> cluster.scheduler().sleep(TAKEOVER_MS + AFTERMATH_MS);
        for (Machine machine : cluster.members()) {
            Runnable others = everywhere;
            everywhere = sleeps ? () -> machine.sleep(others) : () -> machine.intercept(hang, others);
        }
        cluster.note(sleeps ? "all machines sleep" : "all disks hang");
        Runnable fault = everywhere;
        Set<TopicPartition> moved = new HashSet<>();
        cluster.observe((id, before, after) -> checkCalm(cluster, moved, id, before, after), () -> {
            fault.run();
            hang.end();
            cluster.scheduler().sleep(AFTERMATH_MS);
        });
    }

    private static void pauseOrRestart(Incident incident) {
        if (incident.random().nextInt(3) == 0) {
            incident.oneOf(List.of(Fault.KILL, Fault.STOP)).action.accept(incident);
        }
        incident.pause();
    }

    private static void checkTakenOver(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        for (TopicPartition id : cluster.partitions()) {
            int leader = cluster.partition(id).leader();
            check(
                    leader != incident.victim().id() && leader != PartitionImage.NO_LEADER,
                    "no healthy broker leads",
                    id,
                    TAKEOVER_MS,
                    "ms after the disk of",
                    incident.victim(),
                    "began to hang");
        }
        for (TopicPartition id :
                List.of(IdempotentWrites.PARTITION, ExpiringWrites.PARTITION, CompactedWrites.PARTITION)) {
            cluster.clients().requireWrite(id, cluster.partition(id).leader());
        }
    }

    private static void checkOnlyVictimLeaves(
            Machine victim, TopicPartition id, PartitionImage before, PartitionImage after) {
        for (int replica : before.isr()) {
            check(
                    replica == victim.id() || after.isr().contains(replica),
                    "the healthy broker",
                    replica,
                    "leaves the ISR of",
                    id,
                    "because of the disk of",
                    victim);
        }
    }

    /** One move is allowed, because the brokers do not notice the hang at the same moment. */
    private static void checkCalm(
            SimulatedCluster cluster,
            Set<TopicPartition> moved,
            TopicPartition id,
            PartitionImage before,
            PartitionImage after) {
        int leader = after.leader();
        if (leader != before.leader()
                && leader != after.replicas().get(0)
                && !cluster.machine(before.leader()).isDamaged()) {
            check(leader != PartitionImage.NO_LEADER, id, "goes offline, although all brokers are equally slow");
            check(moved.add(id), "the leadership of", id, "flaps, although all brokers are equally slow");
        }
    }

    private record Target(Set<Access> accesses, FileChoice files) {
        static Target draw(Incident incident) {
            return of(incident, incident.random().nextInt(3) == 0 ? FileChoice.ALL : FileChoice.draw(incident));
        }

        static Target wholeDisk(Incident incident) {
            return of(incident, FileChoice.ALL);
        }

        private static Target of(Incident incident, FileChoice files) {
            Set<Access> accesses = incident.oneOf(ACCESSES);
            incident.cluster().note("the fault hits " + accesses + " of " + files);
            return new Target(accesses, files);
        }

        boolean includes(Access access, Path file) {
            return accesses.contains(access) && files.includes().test(file);
        }
    }

    /** Blocks each access to its target until {@link #end}. */
    private static final class Hang implements MachineDisk.Interceptor {
        private final Scheduler scheduler;
        private final Target target;
        private boolean hasBegun;
        private boolean hasEnded;

        Hang(Scheduler scheduler, Target target) {
            this.scheduler = scheduler;
            this.target = target;
        }

        @Override
        public boolean fails(Access access, Path file) {
            if (target.includes(access, file)) {
                hasBegun = true;
                scheduler.await(() -> hasEnded);
            }
            return false;
        }

        boolean awaitFirstAccess() {
            return scheduler.await(() -> hasBegun, AFTERMATH_MS, TimeUnit.MILLISECONDS);
        }

        void end() {
            hasEnded = true;
        }
    }
}
