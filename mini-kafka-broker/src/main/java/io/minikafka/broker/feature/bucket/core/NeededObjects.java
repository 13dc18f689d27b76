package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Finds the objects that have the records of some partitions. They come one by one, so that they are never all in memory. */
final class NeededObjects {
    private final Catalog catalog;
    private final Map<PartitionId, Long> fromOffsets;

    /** The batches of one partition in an object. {@code lastEpoch} is -1 if it is not known. */
    record Piece(PartitionId partition, long fromOffset, long endOffset, int lastEpoch, int position, int bytes) {
        /** Returns what is lost with this piece to a log that needs nothing before {@code offset}. */
        Optional<LostRange> lostFrom(long offset, String damage) {
            String cause = bytes == 0 ? "no remaining restore point names their object" : damage;
            return offset < endOffset
                    ? Optional.of(new LostRange(partition, Math.max(offset, fromOffset), endOffset, lastEpoch, cause))
                    : Optional.empty();
        }
    }

    record Needed(StoredObject object, List<Piece> pieces) {}

    /** @param fromOffsets has the wanted partitions, each with the offset before which nothing is needed */
    NeededObjects(Catalog catalog, Map<PartitionId, Long> fromOffsets) {
        this.catalog = catalog;
        this.fromOffsets = new TreeMap<>(fromOffsets);
    }

    Iterator<Needed> segments() {
        return flatten(
                fromOffsets.keySet().iterator(),
                id -> catalog.partition(id).segments().stream()
                        .filter(remote -> remote.endOffset() > fromOffsets.get(id))
                        .map(remote -> new Needed(remote.object(id), List.of(pieceOf(id, remote))))
                        .iterator());
    }

    private static Piece pieceOf(PartitionId id, RemoteSegment remote) {
        return new Piece(id, remote.firstOffset(), remote.endOffset(), remote.lastEpoch(), 0, remote.batchBytes());
    }

    /** Returns the tail objects in the order of the restore points, which are those of the catalog. */
    Iterator<Needed> tails(Iterator<RestorePoint> chain) {
        return flatten(chain, this::tailsOf);
    }

    private Iterator<Needed> tailsOf(RestorePoint point) {
        Map<String, List<Piece>> byObject = new HashMap<>();
        for (PartitionChange change : point.changes()) {
            SavedRange wanted = catalog.range(change.id());
            if (!fromOffsets.containsKey(change.id()) || point.head().number() < wanted.tailsSince()) {
                continue;
            }
            for (int i = 0; i < change.tails().size(); i++) {
                Piece piece = pieceOf(change, i);
                if (piece.endOffset > Math.max(wanted.segmentEnd(), fromOffsets.get(change.id()))) {
                    byObject.computeIfAbsent(change.tails().get(i).key(), key -> new ArrayList<>())
                            .add(piece);
                }
            }
        }
        return point.tailObjects().stream()
                .filter(object -> byObject.containsKey(object.key()))
                .map(object -> new Needed(object, byObject.get(object.key())))
                .iterator();
    }

    private static Piece pieceOf(PartitionChange change, int index) {
        TailRange tail = change.tails().get(index);
        boolean isLast = index == change.tails().size() - 1;
        return new Piece(
                change.id(),
                tail.fromOffset(),
                isLast
                        ? change.range().endOffset()
                        : change.tails().get(index + 1).fromOffset(),
                isLast ? change.range().lastEpoch() : -1,
                tail.position(),
                tail.bytes());
    }

    /** The iterator of {@code Stream.flatMap} would buffer all objects of an element. */
    private static <E> Iterator<Needed> flatten(Iterator<E> elements, Function<E, Iterator<Needed>> objectsOf) {
        return new Iterator<>() {
            private Iterator<Needed> current = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                while (!current.hasNext() && elements.hasNext()) {
                    current = objectsOf.apply(elements.next());
                }
                return current.hasNext();
            }

            @Override
            public Needed next() {
                return current.next();
            }
        };
    }
}
