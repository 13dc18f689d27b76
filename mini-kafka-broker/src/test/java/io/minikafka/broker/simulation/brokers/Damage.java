package io.minikafka.broker.simulation.brokers;

import io.minikafka.broker.disk.MachineDisk;
import io.minikafka.broker.simulation.workload.IdempotentWrites;
import io.minikafka.broker.simulation.workload.StoredLog;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Faults that destroy data on one broker, or mislead it into deleting data. */
final class Damage {
    /** Long enough for a restarted broker to lead its partitions again, and to apply retention. */
    private static final long UNNOTICED_MS = 15_000;

    private static final List<List<String>> FAILING_FILES =
            List.of(List.of(".log"), List.of(".journal"), List.of(".log", ".journal"));

    private Damage() {}

    /** The peers get no reset until the machine is back. */
    static void cutPower(Incident incident) {
        Machine victim = incident.victim();
        victim.haltWhileWriting();
        incident.cluster().network().cut(victim.id(), other -> true, () -> {
            victim.kill();
            victim.disk().cutPower();
            incident.pause();
        });
        victim.start();
    }

    static void failSync(Incident incident) {
        if (incident.victim().isUp()) {
            incident.victim().disk().breakSyncOf(incident.oneOf(FAILING_FILES));
            incident.pause();
            cutPower(incident);
        }
    }

    static void loseDisk(Incident incident) {
        incident.victim().kill();
        incident.victim().replaceDisk();
        incident.cluster().quorum().loseDisk(incident.victim().id());
        incident.restartLater();
    }

    /** Any bit of a closed segment can change, also in the fields of a batch that its checksum does not cover. */
    static void changeBit(Incident incident) {
        List<Path> segments = closedSegments(incident);
        if (segments.isEmpty()) {
            return;
        }
        MachineDisk disk = incident.victim().disk();
        Path segment = incident.oneOf(segments);
        try {
            if (disk.size(segment) > 0) {
                long position = incident.random().nextLong(disk.size(segment));
                incident.cluster().note("byte " + position + " of " + segment + " changes");
                disk.flipBit(segment, position, incident.random().nextInt(Byte.SIZE));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (incident.random().nextBoolean()) {
            Outages.stop(incident);
        }
    }

    /** Deletes the two oldest segments of a partition, or any one, and leaves the indexes. */
    static void deleteSegments(Incident incident) {
        incident.victim().stop();
        List<Path> segments = closedSegments(incident);
        if (segments.size() > 1) {
            segments = incident.random().nextBoolean() ? segments.subList(0, 2) : List.of(incident.oneOf(segments));
        }
        try {
            for (Path segment : segments) {
                incident.cluster().note(segment + " is deleted");
                incident.victim().disk().delete(segment);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        incident.restartLater();
        incident.cluster().scheduler().sleep(UNNOTICED_MS);
    }

    static void shortenRetention(Incident incident) {
        Machine victim = incident.victim();
        Map<String, String> wrong = Map.of(incident.oneOf(List.of("log.retention.ms", "log.retention.bytes")), "2000");
        incident.cluster().note(victim + " gets " + wrong);
        restart(victim, () -> victim.configure(wrong));
        incident.cluster().scheduler().sleep(UNNOTICED_MS);
        restart(victim, () -> victim.configure(Map.of()));
    }

    static void shiftClock(Incident incident) {
        int days = incident.oneOf(List.of(30, 30, 3, -30));
        setClock(incident, days);
        incident.cluster().scheduler().sleep(UNNOTICED_MS);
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

    /** Those of one partition. It prefers the partition that keeps all its records, where no cleanup can hide the damage. */
    private static List<Path> closedSegments(Incident incident) {
        TopicPartition partition = incident.random().nextBoolean()
                ? IdempotentWrites.PARTITION
                : incident.oneOf(incident.cluster().partitions());
        List<Path> segments = StoredLog.segments(incident.victim().disk(), Machine.folder(partition));
        return segments.subList(0, Math.max(0, segments.size() - 1));
    }
}
