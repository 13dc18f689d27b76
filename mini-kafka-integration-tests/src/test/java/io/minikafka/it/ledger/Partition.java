package io.minikafka.it.ledger;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The entries of a partition, including the deleted ones, and the offsets that the auditor saw last. */
final class Partition {
    final Topic topic;
    final int number;
    final NavigableMap<Long, Entry> entries = new TreeMap<>();

    long start;
    long stableEnd;
    long end;
    long lastWriteMs;
    long trimmedBefore;

    Partition(Topic topic, int number) {
        this.topic = topic;
        this.number = number;
    }

    Entry add(long offset, String key, String value) {
        Entry entry = new Entry(this, offset, key, value);
        Violation.unless(entries.putIfAbsent(offset, entry) == null, "an offset was given twice", entry);
        return entry;
    }

    List<Entry> readable() {
        return entries.values().stream().filter(Entry::isReadable).toList();
    }

    boolean hasOpenTransaction() {
        return stableEnd < end;
    }

    @Override
    public String toString() {
        return topic.name + "-" + number;
    }
}
