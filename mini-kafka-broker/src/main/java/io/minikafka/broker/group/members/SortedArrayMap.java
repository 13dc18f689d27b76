package io.minikafka.broker.group.members;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/** An immutable map in a sorted array. A change copies only references, so two versions share their other entries. */
final class SortedArrayMap<K extends Comparable<K>, V> {
    private final List<Map.Entry<K, V>> entries;

    SortedArrayMap() {
        this(new ArrayList<>());
    }

    private SortedArrayMap(List<Map.Entry<K, V>> entries) {
        this.entries = entries;
    }

    Optional<V> get(K key) {
        int index = indexOf(key);
        return index < 0 ? Optional.empty() : Optional.of(entries.get(index).getValue());
    }

    /** In the order of their keys. */
    List<V> values() {
        return new AbstractList<>() {
            @Override
            public V get(int index) {
                return entries.get(index).getValue();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }

    /** An empty value removes its key. */
    SortedArrayMap<K, V> with(SortedMap<K, Optional<V>> changes) {
        if (changes.isEmpty()) {
            return this;
        }
        List<Map.Entry<K, V>> merged = new ArrayList<>(entries.size() + changes.size());
        int next = 0;
        for (Map.Entry<K, Optional<V>> change : changes.entrySet()) {
            int index = indexOf(change.getKey());
            merged.addAll(entries.subList(next, index < 0 ? -index - 1 : index));
            change.getValue().ifPresent(value -> merged.add(Map.entry(change.getKey(), value)));
            next = Math.abs(index + 1);
        }
        merged.addAll(entries.subList(next, entries.size()));
        return new SortedArrayMap<>(merged);
    }

    /** Passes on the old and the new value of each key for which they differ. */
    @SuppressWarnings("ReferenceEquality") // a shared entry needs no comparison
    void forEachChangeSince(SortedArrayMap<K, V> before, BiConsumer<Optional<V>, Optional<V>> action) {
        if (before == this) {
            return;
        }
        Object[] olds = before.entries.toArray();
        Object[] news = entries.toArray();
        for (int i = 0, j = 0; i < olds.length || j < news.length; ) {
            int order = 0;
            if (i == olds.length || j == news.length || olds[i] != news[j]) {
                Map.Entry<K, V> old = i < olds.length ? before.entries.get(i) : null;
                Map.Entry<K, V> now = j < news.length ? entries.get(j) : null;
                order = compare(old, now);
                if (order != 0 || !old.equals(now)) {
                    action.accept(
                            order <= 0 ? Optional.of(old.getValue()) : Optional.empty(),
                            order >= 0 ? Optional.of(now.getValue()) : Optional.empty());
                }
            }
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
    }

    /** Null stands for the end of a map, and comes last. */
    private int compare(Map.Entry<K, V> one, Map.Entry<K, V> other) {
        if (one == null || other == null) {
            return one == null ? 1 : -1;
        }
        return one.getKey().compareTo(other.getKey());
    }

    private int indexOf(K key) {
        return Collections.<Map.Entry<K, ?>>binarySearch(
                entries, Map.entry(key, key), (one, other) -> one.getKey().compareTo(other.getKey()));
    }
}
