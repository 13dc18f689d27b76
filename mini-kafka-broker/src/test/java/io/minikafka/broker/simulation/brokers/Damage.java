package io.minikafka.broker.simulation.brokers;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Faults that destroy data on one broker, or mislead it into deleting data. */
final class Damage {
    private Damage() {}

    static void loseDisk(Incident incident) {
        incident.victim().kill();
        incident.victim().loseDisk();
        incident.restartLater();
    }

    static void shortenRetention(Incident incident) {
        Machine victim = incident.victim();
        Map<String, String> wrong = Map.of(incident.oneOf(List.of("log.retention.ms", "log.retention.bytes")), "2000");
        incident.cluster().note(victim + " gets " + wrong);
        restart(victim, () -> victim.configure(wrong));
        incident.staysUnnoticed();
        restart(victim, () -> victim.configure(Map.of()));
    }

    static void shiftClock(Incident incident) {
        int days = incident.oneOf(List.of(30, 30, 3, -30));
        setClock(incident, days);
        incident.staysUnnoticed();
        setClock(incident, 0);
    }

    private static void setClock(Incident incident, int errorDays) {
        Runnable change = () -> incident.victim().setClockError(Duration.ofDays(errorDays));
        incident.cluster().note("the clock of " + incident.victim() + " is off by " + errorDays + " days");
        if (incident.random().nextInt(4) == 0) {
            change.run();
        } else {
            restart(incident.victim(), change);
        }
    }

    private static void restart(Machine machine, Runnable whileStopped) {
        machine.stop();
        whileStopped.run();
        machine.start();
    }
}
