package io.minikafka.broker.simulation.brokers;

import java.util.List;

/** Faults that make a broker unavailable, and destroy no acknowledged data. */
final class Outages {
    private Outages() {}

    static void kill(Incident incident) {
        if (incident.random().nextBoolean()) {
            incident.victim().haltWhileWriting();
        }
        incident.victim().kill();
        incident.restartLater();
    }

    /** Kills all brokers at once. They also lose power if their flush policy promises to survive that. */
    static void blackOut(Incident incident) {
        List<Machine> machines = incident.cluster().members();
        machines.forEach(Machine::kill);
        for (Machine machine : machines) {
            if (incident.cluster().syncsCommits()) {
                machine.disk().cutPower();
            }
            incident.cluster().scheduler().sleep(incident.random().nextInt(1_000));
            machine.start();
        }
    }

    static void stop(Incident incident) {
        incident.victim().stop();
        incident.restartLater();
    }

    static void freeze(Incident incident) {
        incident.victim().freeze(incident::pause);
    }

    static void isolate(Incident incident) {
        incident.victim().isolate(incident::pause);
    }

    static void resetConnections(Incident incident) {
        for (int i = 0; i < 5; i++) {
            incident.cluster().network().resetConnections(incident.victim().id());
            incident.cluster().scheduler().sleep(incident.random().nextInt(500));
        }
    }

    /** Spares a starting broker, which may refuse to start without any space. */
    static void fillDisk(Incident incident) {
        if (incident.victim().isUp()) {
            incident.victim().disk().fill(incident::pause);
        }
    }
}
