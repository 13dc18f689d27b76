package io.minikafka.broker.simulation.brokers;

import io.minikafka.broker.disk.MachineDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Faults that harm any {@link FileChoice} of one broker, while it runs or after it was stopped or killed. */
final class FileDamage {
    private static final int SECTOR_BYTES = 512;
    private static final int MAX_CHOICES = 3;

    private FileDamage() {}

    private interface Harm {
        /** Returns what it has done. */
        String apply(MachineDisk disk, MachineDisk.Entry file, Random random) throws IOException;
    }

    /** Mostly one bit of each file changes, which can be in a field that no checksum covers. */
    static void change(Incident incident) {
        harm(incident, ifNotEmpty((disk, file, random) -> {
            byte[] content = disk.content(file.path());
            int position = random.nextInt(content.length);
            if (random.nextInt(5) == 0) {
                int sector = position - position % SECTOR_BYTES;
                disk.overwrite(file.path(), sector, new byte[Math.min(SECTOR_BYTES, content.length - sector)]);
                return "has zeros from byte " + sector;
            }
            int mask = 1 << random.nextInt(Byte.SIZE);
            disk.overwrite(file.path(), position, new byte[] {(byte) (content[position] ^ mask)});
            return "has byte " + position + " XOR " + mask;
        }));
    }

    static void cut(Incident incident) {
        harm(incident, ifNotEmpty((disk, file, random) -> {
            long size = random.nextInt(3) == 0 ? 0 : random.nextLong(file.size());
            disk.cut(file.path(), size);
            return "is cut from " + file.size() + " to " + size + " bytes";
        }));
    }

    static void makeUnreadable(Incident incident) {
        harm(incident, ifNotEmpty((disk, file, random) -> {
            long sector = random.nextLong(file.size()) / SECTOR_BYTES * SECTOR_BYTES;
            disk.makeUnreadable(file.path(), sector, Math.min(file.size(), sector + SECTOR_BYTES));
            return "has a bad sector at byte " + sector;
        }));
    }

    /** Like {@code find -delete}, it sometimes also removes the folders that are empty then. */
    static void delete(Incident incident) {
        boolean withFolders = incident.random().nextBoolean();
        harm(incident, (disk, file, random) -> {
            Path folder = file.path().getParent();
            disk.remove(file.path());
            if (withFolders && !folder.equals(Machine.DATA) && disk.list(folder).isEmpty()) {
                disk.remove(folder);
                return "is deleted with its folder";
            }
            return "is deleted";
        });
    }

    private static Harm ifNotEmpty(Harm harm) {
        return (disk, file, random) -> file.size() == 0 ? "is empty, and stays so" : harm.apply(disk, file, random);
    }

    private static void harm(Incident incident, Harm harm) {
        Machine victim = incident.victim();
        Operations.perhapsPreferAsLeader(incident);
        boolean keepsRunning = incident.random().nextInt(5) < 2;
        if (!keepsRunning) {
            incident.<Runnable>oneOf(List.of(victim::stop, victim::stop, victim::kill))
                    .run();
        }
        for (int i = incident.random().nextInt(MAX_CHOICES); i >= 0; i--) {
            apply(incident, harm, FileChoice.draw(incident));
        }
        if (!keepsRunning) {
            incident.restartLater();
        }
        incident.staysUnnoticed();
        Manual.restartIfOutOfService(incident.cluster(), victim);
    }

    private static void apply(Incident incident, Harm harm, FileChoice choice) {
        Machine victim = incident.victim();
        List<MachineDisk.Entry> files = victim.disk().listing(Machine.DATA).stream()
                .filter(file -> choice.includes().test(file.path()))
                .toList();
        incident.cluster().note("the fault hits " + choice);
        try {
            for (MachineDisk.Entry file : files) {
                String effect = harm.apply(victim.disk(), file, incident.random());
                victim.damaged(file.path());
                incident.cluster().note(file.path() + " " + effect);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
