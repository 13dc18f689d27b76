package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.core.NeededObjects.Needed;
import io.minikafka.broker.feature.bucket.core.NeededObjects.Piece;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Finds the offsets that a {@link Download} would have to skip, as far as a listing shows them. Threads: one. */
public final class ListedLosses {
    private final Inventory inventory;
    private final Consumer<LostRange> found;
    private final Map<PartitionId, Long> positions = new HashMap<>();

    private ListedLosses(Inventory inventory, Consumer<LostRange> found) {
        this.inventory = inventory;
        this.found = found;
    }

    public static void find(
            Bucket bucket, Chain chain, Set<PartitionId> partitions, Executor requests, Consumer<LostRange> found) {
        new ListedLosses(Inventory.of(bucket, chain), found).run(bucket, chain, partitions, requests);
    }

    private void run(Bucket bucket, Chain chain, Set<PartitionId> partitions, Executor requests) {
        Catalog catalog = chain.catalog();
        partitions.forEach(id -> positions.put(id, catalog.range(id).startOffset()));
        NeededObjects needed = new NeededObjects(catalog, positions);
        needed.segments().forEachRemaining(segment -> check(segment.pieces().get(0), segment));
        positions.replaceAll(
                (id, position) -> Math.max(position, catalog.range(id).segmentEnd()));
        needed.tails(chain.points(bucket, requests)).forEachRemaining(tails -> {
            for (Piece piece : tails.pieces()) {
                chain.unnamed(bucket, piece.partition(), positions.get(piece.partition()), piece.fromOffset())
                        .ifPresent(found);
                check(piece, tails);
            }
        });
        positions.forEach((id, position) -> chain.unnamed(
                        bucket, id, position, catalog.range(id).endOffset())
                .ifPresent(found));
    }

    private void check(Piece piece, Needed needed) {
        inventory
                .damageOf(needed.object())
                .flatMap(damage -> piece.lostFrom(positions.get(piece.partition()), damage))
                .ifPresent(found);
        positions.merge(piece.partition(), piece.endOffset(), Math::max);
    }
}
