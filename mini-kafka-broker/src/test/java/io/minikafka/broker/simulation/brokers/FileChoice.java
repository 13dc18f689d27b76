package io.minikafka.broker.simulation.brokers;

import static io.minikafka.broker.disk.SyncSite.kind;

import io.minikafka.broker.disk.MachineDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The files that a fault hits. They are chosen from the directory listing, so a new kind of file needs no change here.
 *
 * @param includes may also be true for files that do not exist yet
 */
record FileChoice(String description, Predicate<Path> includes) {
    static final FileChoice ALL = new FileChoice("all files", file -> true);

    private static final int WEIGHT_BYTES = 512;
    private static final int MAX_WEIGHT = 64;

    static FileChoice draw(Incident incident) {
        MachineDisk disk = incident.victim().disk();
        List<MachineDisk.Entry> listing = disk.listing(Machine.DATA);
        if (listing.isEmpty()) {
            return ALL;
        }
        MachineDisk.Entry example =
                incident.random().nextBoolean() ? byKind(incident, listing) : bySize(incident, listing);
        Path folder = incident.random().nextInt(3) == 0
                ? Machine.DATA
                : example.path().getParent();
        FileChoice choice = like(example, listing, incident.random());
        return new FileChoice(
                choice.description + " in " + folder, choice.includes.and(file -> file.startsWith(folder)));
    }

    @Override
    public String toString() {
        return description;
    }

    private static FileChoice like(MachineDisk.Entry example, List<MachineDisk.Entry> listing, Random random) {
        Path path = example.path();
        return switch (random.nextInt(10)) {
            case 0 -> ALL;
            case 1 -> among("some files", listing, entry -> random.nextInt(4) == 0);
            case 2, 3 ->
                among(
                        "the files that are not newer than " + path,
                        listing,
                        entry -> entry.modifiedMs() <= example.modifiedMs());
            case 4, 5, 6 ->
                new FileChoice("the files " + kind(path), file -> kind(file).equals(kind(path)));
            default -> new FileChoice(path.toString(), path::equals);
        };
    }

    private static FileChoice among(
            String description, List<MachineDisk.Entry> listing, Predicate<MachineDisk.Entry> which) {
        Set<Path> files =
                listing.stream().filter(which).map(MachineDisk.Entry::path).collect(Collectors.toSet());
        return new FileChoice(description, files::contains);
    }

    /** Each kind is equally likely, also one that has a single small file. */
    private static MachineDisk.Entry byKind(Incident incident, List<MachineDisk.Entry> listing) {
        String kind = incident.oneOf(
                listing.stream().map(entry -> kind(entry.path())).distinct().toList());
        return incident.oneOf(listing.stream()
                .filter(entry -> kind(entry.path()).equals(kind))
                .toList());
    }

    /** Prefers the files that hold the most data. */
    private static MachineDisk.Entry bySize(Incident incident, List<MachineDisk.Entry> listing) {
        List<MachineDisk.Entry> weighted = new ArrayList<>();
        for (MachineDisk.Entry entry : listing) {
            int weight = (int) Math.min(MAX_WEIGHT, (entry.size() + WEIGHT_BYTES - 1) / WEIGHT_BYTES);
            weighted.addAll(Collections.nCopies(weight, entry));
        }
        return incident.oneOf(weighted.isEmpty() ? listing : weighted);
    }
}
