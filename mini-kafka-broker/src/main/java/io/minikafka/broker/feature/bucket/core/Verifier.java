package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Reads back the objects of the newest restore point, one for each call: first the remote segments, and then the restore points and tail
 * objects of the chain. A pass may take longer than the history, so each call takes the present catalog, and objects that it no longer
 * names are left out.
 *
 * <p>Threads: one at a time, beside the rounds.
 */
public final class Verifier {
    private final Bucket bucket;
    private final long lastRound;
    private Position position;
    private Queue<LongSupplier>
            chain; // null until the remote segments are read. Each element reads an object, and returns its size
    private long chainFull;

    /** An offset of a partition. A pass goes through them in ascending order. */
    public record Position(PartitionId partition, long offset) {
        public static final Position FIRST = new Position(new PartitionId("", 0), 0);
    }

    /** The result for one object. */
    public record Checked(long bytes, Losses losses) {}

    /** @param lastRound the remote segments of later rounds are left to the next pass, so that this one ends */
    public Verifier(Bucket bucket, long lastRound, Position from) {
        this.bucket = bucket;
        this.lastRound = lastRound;
        this.position = from;
    }

    /** Where another process can continue. */
    public Position position() {
        return position;
    }

    /** Returns empty at the end of the pass. After a failure of the store, the next call reads the same object. */
    public Optional<Checked> next(Catalog catalog) {
        return chain == null ? nextSegment(catalog).or(() -> nextOfChain(catalog)) : nextOfChain(catalog);
    }

    /** Reads the remote segment with this offset, if the catalog has one. */
    public static Checked segmentAt(Bucket bucket, Catalog catalog, Position at) {
        SavedPartition saved = catalog.partition(at.partition);
        int index = saved.indexAfter(at.offset);
        if (index == saved.segments().size()) {
            return new Checked(0, Losses.NONE);
        }
        RemoteSegment remote = saved.segments().get(index);
        try {
            return new Checked(bucket.download(remote.object(at.partition)).length, Losses.NONE);
        } catch (BrokerException e) {
            Losses.Segment lost = new Losses.Segment(at.partition, remote, Failures.damageOf(e));
            return new Checked(remote.bytes(), new Losses(List.of(lost), Optional.empty()));
        }
    }

    private Optional<Checked> nextSegment(Catalog catalog) {
        return nextOf(catalog, position)
                .or(() -> catalog.partitions().keySet().stream()
                        .filter(id -> id.compareTo(position.partition) > 0)
                        .sorted()
                        .flatMap(id -> nextOf(catalog, new Position(id, 0)).stream())
                        .findFirst());
    }

    private Optional<Checked> nextOf(Catalog catalog, Position from) {
        SavedPartition saved = catalog.partition(from.partition);
        for (RemoteSegment remote : saved.segments()
                .subList(saved.indexAfter(from.offset), saved.segments().size())) {
            long round = remote.round().number();
            if (round <= lastRound || round > catalog.head().number()) { // a rebuilt chain may count from 1 again
                Checked checked = segmentAt(bucket, catalog, new Position(from.partition, remote.endOffset() - 1));
                position = new Position(from.partition, remote.endOffset());
                return Optional.of(checked);
            }
        }
        return Optional.empty();
    }

    private Optional<Checked> nextOfChain(Catalog catalog) {
        PointHead head = catalog.head();
        if (chain == null) {
            chain = new ArrayDeque<>();
            chainFull = head.full();
            LongStream.rangeClosed(head.full(), head.number())
                    .forEach(number -> chain.add(() -> bucket.checkPoint(number)));
            catalog.tailObjects().forEach(object -> chain.add(() -> bucket.download(object).length));
        }
        if (chain.isEmpty() || head.full() != chainFull) {
            return Optional.empty();
        }
        try {
            long bytes = chain.element().getAsLong();
            chain.remove();
            return Optional.of(new Checked(bytes, Losses.NONE));
        } catch (BrokerException e) {
            Losses losses = new Losses(List.of(), Optional.of(Failures.damageOf(e)));
            chain.clear(); // the repair replaces the whole chain
            return Optional.of(new Checked(0, losses));
        }
    }
}
