package io.minikafka.common;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A set of offsets that stores each run of them as one range. It is not thread-safe. */
public final class OffsetRanges {
    /** From the first offset of each range to the offset after its last one. No two ranges touch. */
    private final NavigableMap<Long, Long> ends = new TreeMap<>();

    public void add(long offset) {
        add(offset, offset + 1);
    }

    /** Adds the offsets from {@code from} up to, but without, {@code end}. */
    public void add(long from, long end) {
        if (from >= end) {
            return;
        }
        Map.Entry<Long, Long> before = ends.floorEntry(from);
        long first = before != null && before.getValue() >= from ? before.getKey() : from;
        Map<Long, Long> touched = ends.subMap(first, true, end, true);
        long joinedEnd = touched.values().stream().reduce(end, Math::max);
        touched.clear();
        ends.put(first, joinedEnd);
    }

    public boolean contains(long offset) {
        return firstAbsent(offset) > offset;
    }

    public boolean isEmpty() {
        return ends.isEmpty();
    }

    public long size() {
        return ends.entrySet().stream()
                .mapToLong(range -> range.getValue() - range.getKey())
                .sum();
    }

    /** The offsets in ascending order. */
    public LongStream stream() {
        return ends.entrySet().stream().flatMapToLong(range -> LongStream.range(range.getKey(), range.getValue()));
    }

    /** The lowest offset of the set that is at least {@code from}. */
    public OptionalLong first(long from) {
        Long found = contains(from) ? Long.valueOf(from) : ends.ceilingKey(from);
        return found == null ? OptionalLong.empty() : OptionalLong.of(found);
    }

    /** The lowest offset that is at least {@code from} and not in the set. */
    long firstAbsent(long from) {
        Map.Entry<Long, Long> range = ends.floorEntry(from);
        return range == null ? from : Math.max(from, range.getValue());
    }

    /** A copy with the offsets from {@code from} up to, but without, {@code end}. */
    public OffsetRanges between(long from, long end) {
        OffsetRanges part = new OffsetRanges();
        ends.forEach((first, rangeEnd) -> {
            if (Math.max(first, from) < Math.min(rangeEnd, end)) {
                part.add(Math.max(first, from), Math.min(rangeEnd, end));
            }
        });
        return part;
    }

    /** The first offset of each range, and the offset after its last one. The map cannot be changed. */
    public NavigableMap<Long, Long> ranges() {
        return Collections.unmodifiableNavigableMap(ends);
    }
}
