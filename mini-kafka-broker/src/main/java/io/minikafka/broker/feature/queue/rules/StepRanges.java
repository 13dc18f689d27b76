package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.OffsetRanges;
import io.minikafka.common.api.LetterPlace;
import io.minikafka.common.api.LetterRange;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a step of {@code settleDeadLetters} has to examine, and what it leaves for the next one. */
final class StepRanges {
    private static final int MAX_NAMED_PLACES = 100;

    private final LetterTopic topic;
    private final NavigableMap<Integer, OffsetRanges> ranges = new TreeMap<>(); // by partition; none is empty
    private final Optional<Map<Integer, OffsetRanges>> places;
    private final Set<String> missing = new LinkedHashSet<>();

    /** @param places empty if the selection names none */
    StepRanges(LetterTopic topic, List<LetterRange> left, Optional<List<LetterPlace>> places) {
        this.topic = topic;
        this.places = places.map(StepRanges::byPartition);
        for (LetterRange range : left) {
            if (range.from < range.to) {
                ranges.computeIfAbsent(range.partition, first -> new OffsetRanges())
                        .add(range.from, range.to);
            }
        }
        dropUnnamed();
    }

    private static Map<Integer, OffsetRanges> byPartition(List<LetterPlace> places) {
        Map<Integer, OffsetRanges> offsets = new TreeMap<>();
        places.forEach(place -> offsets.computeIfAbsent(place.partition, first -> new OffsetRanges())
                .add(place.offset));
        return offsets;
    }

    /** Drops the partitions in which no place is left. */
    private void dropUnnamed() {
        if (places.isPresent()) {
            ranges.keySet().removeIf(partition -> nextPlace(partition).isEmpty());
        }
    }

    private OptionalLong nextPlace(int partition) {
        return named(partition).first(ranges.get(partition).ranges().firstKey());
    }

    private OffsetRanges named(int partition) {
        return places.map(all -> all.get(partition)).orElseGet(OffsetRanges::new);
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** The partition of this step. */
    int partition() {
        return ranges.firstKey();
    }

    long first() {
        return ranges.firstEntry().getValue().ranges().firstKey();
    }

    long end() {
        return ranges.firstEntry().getValue().ranges().lastEntry().getValue();
    }

    boolean isWanted(long offset) {
        return ranges.firstEntry().getValue().contains(offset)
                && (places.isEmpty() || named(partition()).contains(offset));
    }

    /** For the first step, whose ranges have all pending dead letters. */
    void notePlacesOutside() {
        places.orElse(Map.of())
                .forEach((partition, offsets) -> offsets.stream()
                        .filter(offset -> !ranges.containsKey(partition)
                                || !ranges.get(partition).contains(offset))
                        .forEach(offset -> missing.add(partition + ":" + offset)));
    }

    /** Removes what a step has read. */
    void pass(LetterScan scan) {
        int partition = partition();
        named(partition).between(first(), scan.reached).stream()
                .filter(offset -> !scan.isPending(offset))
                .forEach(offset -> missing.add(partition + ":" + offset));
        // Behind a pending dead letter, reading up to the next place would not make the position much shorter.
        long next = scan.kept.isEmpty()
                ? scan.reached
                : named(partition).first(scan.reached).orElse(scan.reached);
        ranges.put(partition, ranges.get(partition).between(next, Long.MAX_VALUE));
        ranges.values().removeIf(OffsetRanges::isEmpty);
        dropUnnamed();
    }

    /** Fails if no dead letter is pending at one of the places so far. */
    void requirePlacesPending() {
        if (!missing.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "no dead letter of queue " + topic.groupId + " waits at "
                            + missing.stream().limit(MAX_NAMED_PLACES).collect(Collectors.joining(", "))
                            + " of " + topic.name);
        }
    }

    boolean continuesIn(int partition) {
        return ranges.containsKey(partition);
    }

    List<LetterRange> left() {
        List<LetterRange> left = new ArrayList<>();
        ranges.forEach((partition, offsets) ->
                offsets.ranges().forEach((from, to) -> left.add(new LetterRange(partition, from, to))));
        return left;
    }
}
