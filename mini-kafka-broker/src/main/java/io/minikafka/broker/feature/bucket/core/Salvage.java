package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds up a chain that has lost restore points, for a restore. The remote segments of a lost one are found by the number in their keys.
 * Its tail objects do not say whose batches they have, so their offsets stay lost.
 *
 * <p>Threads: one.
 */
final class Salvage {
    /** So many lost restore points in a row, before the full one, count as the beginning of the history. */
    private static final int MAX_GAP = 100;

    private static final Pattern PARTITION = Pattern.compile(ObjectKeys.SEGMENTS + "([\\w-]+)/(\\d{1,9})/");

    private final Bucket bucket;
    private final PointHead last;
    private final NavigableMap<Long, PointHead> intact = new TreeMap<>();
    private final NavigableMap<Long, String> lost = new TreeMap<>(); // with the cause
    private final Queue<UnnamedSegment> unnamed = new PriorityQueue<>(UnnamedSegment.ORDER);
    private final Map<PartitionId, SalvagedPartition> partitions = new HashMap<>();
    private String metadata = "";

    Salvage(Bucket bucket, PointHead last) {
        this.bucket = bucket;
        this.last = last;
    }

    /** Returns empty if the remaining restore points do not belong together, or if none of them has the metadata. */
    Optional<Chain> run(Executor downloads) {
        goBackToFull();
        if (lost.isEmpty()
                || !intact.containsKey(last.number())
                || !intact.values().stream().allMatch(head -> fitsSuccessor(head.id()))) {
            return Optional.empty();
        }
        bucket.listSizes(
                ObjectKeys.SEGMENTS,
                (key, bytes) -> UnnamedSegment.of(key, bytes)
                        .filter(one -> isLost(one.round().number()) && fitsSuccessor(one.round()))
                        .ifPresent(unnamed::add));
        List<Long> numbers = List.copyOf(intact.keySet());
        new Prefetch<>(numbers.iterator(), bucket::point, downloads).forEachRemaining(this::apply);
        Map<PartitionId, SavedPartition> saved = new HashMap<>();
        partitions.forEach((id, partition) -> saved.put(id, partition.toSaved()));
        Catalog catalog = new Catalog(last, metadata, saved, List.of(), OptionalLong.empty(), true);
        return metadata.isEmpty() ? Optional.empty() : Optional.of(new Chain(catalog, numbers, losses()));
    }

    private void goBackToFull() {
        long number = last.number();
        long lowest = last.full() - MAX_GAP;
        while (number > Math.max(0, lowest) && !beginsWithFull()) {
            try {
                PointHead head = bucket.outline(number).head();
                intact.put(number, head);
                lowest = head.full() - MAX_GAP;
                number = head.isTakeOver() ? head.restores() : number - 1;
            } catch (BrokerException e) {
                lost.put(number--, Failures.damageOf(e));
            }
        }
        lost.headMap(lowest + MAX_GAP).clear();
    }

    private boolean beginsWithFull() {
        return !intact.isEmpty() && intact.firstEntry().getValue().isFull();
    }

    private boolean isLost(long number) {
        return lost.containsKey(number) || (number < intact.firstKey() && !beginsWithFull());
    }

    private boolean fitsSuccessor(PointId round) {
        PointHead next = intact.get(round.number() + 1);
        return next == null || next.previousTag() == round.tag();
    }

    private void apply(RestorePoint point) {
        while (!unnamed.isEmpty()
                && unnamed.element().round().number() < point.head().number()) {
            UnnamedSegment next = unnamed.remove();
            Optional.of(PARTITION.matcher(next.key()))
                    .filter(Matcher::lookingAt)
                    .map(key -> partition(new PartitionId(key.group(1), Integer.parseInt(key.group(2)))))
                    .filter(partition -> next.firstOffset() >= partition.endOfSegments())
                    .ifPresent(partition -> next.describe(bucket, last.timeMs()).ifPresent(partition::adopt));
        }
        metadata = point.metadata().orElse(metadata);
        point.removed().forEach(partitions::remove);
        point.changes().forEach(change -> partition(change.id()).apply(change, this::isLost));
    }

    private SalvagedPartition partition(PartitionId id) {
        return partitions.computeIfAbsent(id, first -> new SalvagedPartition());
    }

    private List<String> losses() {
        List<String> losses = new ArrayList<>();
        losses.add(lost.firstEntry().getValue()
                + (lost.size() == 1 ? "" : ", and so are " + (lost.size() - 1) + " more restore points")
                + ". Changes of topics, configs and users at that time may be lost, and the last records of partitions"
                + " that got no later ones.");
        intact.headMap(lost.firstKey(), false).descendingMap().values().stream()
                .filter(PointHead::isComplete)
                .findFirst()
                .ifPresent(head -> losses.add(
                        "--at " + Instant.ofEpochMilli(head.timeMs()) + " restores the last consistent state."));
        return losses;
    }
}
