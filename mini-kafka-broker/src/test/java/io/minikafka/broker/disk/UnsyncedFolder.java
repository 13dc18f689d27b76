package io.minikafka.broker.disk;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The names in a folder, as they are and as they are on the disk for sure. Changes of different names get to the disk in
 * any order, those of one name in theirs; a rename as a whole or not at all.
 */
final class UnsyncedFolder {
    /** One name taken away, one given to a file or folder, or both at once. */
    private record Change(String removed, String added, Object node) {
        void applyTo(SortedMap<String, Object> names) {
            if (!removed.isEmpty()) {
                names.remove(removed);
            }
            if (!added.isEmpty()) {
                names.put(added, node);
            }
        }

        boolean touches(Set<String> names) {
            return names.contains(removed) || names.contains(added);
        }
    }

    private final SortedMap<String, Object> now = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();
    private long changesDone; // that are not in the list any more
    private SortedMap<String, Object> synced = new TreeMap<>();

    /** The file or folder of that name, null where there is none. */
    Object get(String name) {
        return now.get(name);
    }

    List<String> list() {
        return List.copyOf(now.keySet());
    }

    void add(String name, Object node) {
        change(new Change("", name, node));
    }

    void remove(String name) {
        change(new Change(name, "", null));
    }

    void rename(String from, String to) {
        change(new Change(from, to, now.get(from)));
    }

    private void change(Change change) {
        change.applyTo(now);
        changes.add(change);
    }

    void sync() {
        synced = new TreeMap<>(now);
        forgetChanges();
    }

    /** How many changes there have been. */
    long changes() {
        return changesDone + changes.size();
    }

    /** An fsync that began when there had been so many changes. */
    void sync(long upTo) {
        List<Change> done = changes.subList(0, (int) Math.max(0, upTo - changesDone));
        changesDone += done.size();
        done.forEach(change -> change.applyTo(synced));
        done.clear();
    }

    void cutPower(Survival survival, Random random) {
        SortedMap<String, Object> left = survivors(survival, random);
        now.clear();
        now.putAll(left);
        sync();
    }

    private void forgetChanges() {
        changesDone += changes.size();
        changes.clear();
    }

    /** A sync that failed: some of it is on the disk, and the system counts all of it as written. */
    void halfSync(Random random) {
        synced = survivors(Survival.SOME, random);
        forgetChanges();
    }

    /** The names that a power cut leaves. */
    SortedMap<String, Object> survivors(Survival survival, Random random) {
        SortedMap<String, Object> names = new TreeMap<>(synced);
        Set<String> lost = new HashSet<>();
        for (Change change : changes) {
            if (!change.touches(lost) && survival.keeps(random)) {
                change.applyTo(names);
            } else {
                lost.add(change.removed());
                lost.add(change.added());
                lost.remove("");
            }
        }
        return names;
    }
}
