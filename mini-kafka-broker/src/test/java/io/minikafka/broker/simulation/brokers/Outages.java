package io.minikafka.broker.simulation.brokers;

/** Faults that make a broker unavailable, and destroy no acknowledged data. */
final class Outages {
    private Outages() {}

    static void kill(Incident incident) {
        if (incident.random().nextBoolean()) {
            incident.victim().haltAtAnyMoment();
        }
        incident.victim().kill();
        incident.restartLater();
    }

    /** The others have to go on for as long as a killed broker stays away. */
    static void stayAway(Incident incident) {
        incident.victim().kill();
        incident.recovery().awaitWithout(incident.victim());
        incident.pause();
        incident.recovery().awaitWithout(incident.victim());
        incident.victim().start();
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
