package io.minikafka.broker.simulation.brokers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Faults in which machines lose what they have not synced. */
final class PowerCuts {
    private static final int MAX_ROUNDS = 4;

    private PowerCuts() {}

    static void cutOne(Incident incident) {
        cut(incident, List.of(incident.victim()), incident::pause);
        incident.victim().start();
    }

    /**
     * Cuts the power of all brokers or of some, and often again while they recover. Now and then they are only killed, so that the next cut
     * meets what a start has found in the page cache. Without syncs, the brokers promise to survive only that.
     */
    static void blackOut(Incident incident) {
        SimulatedCluster cluster = incident.cluster();
        for (int rounds = incident.random().nextInt(MAX_ROUNDS); rounds >= 0; rounds--) {
            List<Machine> victims = new ArrayList<>(cluster.members());
            Collections.shuffle(victims, incident.random());
            if (incident.random().nextInt(3) == 0) {
                victims.subList(1 + incident.random().nextInt(victims.size()), victims.size())
                        .clear();
            }
            if (cluster.setup().syncsCommits() && incident.random().nextInt(4) > 0) {
                cut(incident, victims, () -> {});
            } else {
                victims.get(0).haltAtAnyMoment();
                victims.forEach(Machine::kill);
            }
            for (Machine machine : victims) {
                cluster.scheduler().sleep(incident.random().nextInt(1_000));
                machine.start();
            }
        }
    }

    /** One broker falls behind, one loses power, and the others are killed. Those that surely have all records return last. */
    static void returnInWorstOrder(Incident incident) {
        Machine behind = incident.anotherBroker();
        List<Machine> complete = new ArrayList<>(incident.cluster().members());
        complete.removeAll(List.of(behind, incident.victim()));
        behind.kill();
        incident.pause();
        incident.victim().cutPower();
        complete.forEach(Machine::kill);
        behind.start();
        incident.victim().start();
        incident.staysUnnoticed();
        complete.forEach(Machine::start);
    }

    /** The peers get no reset while the power is off. It may fail while the brokers stop, or right after that. */
    private static void cut(Incident incident, List<Machine> victims, Runnable whileOff) {
        if (incident.random().nextInt(6) == 0) {
            victims.forEach(Machine::beginToStop);
        }
        victims.get(0).haltAtAnyMoment();
        Runnable cut = () -> {
            victims.forEach(Machine::cutPower);
            whileOff.run();
        };
        for (Machine victim : victims) {
            Runnable inner = cut;
            cut = () -> victim.cutFrom(other -> true, inner);
        }
        cut.run();
    }
}
