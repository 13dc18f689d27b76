package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.Listing;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;

/** A store with a restore point for every ten seconds, each of which is made when it is read. It counts the requests. */
final class GeneratedHistory extends MemoryStore {
    static final long INTERVAL_MS = 10_000;
    static final int POINTS_PER_DAY = 8_640;
    static final int POINTS_PER_FULL = 1_000;
    static final long NEWEST = 2_000_000;
    private static final byte[] UNMADE = {0};

    final long oldest;
    LongUnaryOperator timeOf = number -> number * INTERVAL_MS;
    LongPredicate isIncomplete = number -> false;
    private long requests;

    GeneratedHistory(NavigableMap<String, byte[]> objects, int days) {
        super(objects);
        oldest = fullOf(NEWEST - (long) days * POINTS_PER_DAY);
        for (long number = oldest; number <= NEWEST; number++) {
            objects.put(ObjectKeys.point(number), UNMADE);
        }
        objects.put(ObjectKeys.sweep(oldest), UNMADE);
    }

    /** The tag of a restore point is its number. */
    void addTailObjects() {
        for (long number = oldest; number <= NEWEST; number++) {
            objects.put(ObjectKeys.tail(new PointId(number, number), 1, 0), UNMADE);
        }
    }

    /** Returns a client that knows nothing yet. */
    Bucket connect() {
        return new Bucket("sim://bucket", this);
    }

    long requestsOf(Runnable action) {
        long before = requests;
        action.run();
        return requests - before;
    }

    byte[] point(long number) throws IOException {
        Map<String, String> unsaved = isIncomplete.test(number) ? Map.of("orders-0", "it has no leader") : Map.of();
        PointHead head = new PointHead(
                new PointId(number, number), number - 1, timeOf.applyAsLong(number), fullOf(number), 0, false, unsaved);
        return PointJson.compress(new RestorePoint(head, Optional.of("{}"), List.of(), List.of(), List.of()));
    }

    private static long fullOf(long number) {
        return number - number % POINTS_PER_FULL;
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
        requests++;
        boolean isUnmade = Arrays.equals(objects.get(key), UNMADE);
        return isUnmade ? Optional.of(point(ObjectKeys.numberOfPoint(key).orElseThrow())) : super.get(key);
    }

    @Override
    public boolean putIfAbsent(String key, byte[] content) throws IOException {
        requests++;
        return super.putIfAbsent(key, content);
    }

    @Override
    Listing.Page page(String directory, String after, int size) {
        requests++;
        return super.page(directory, after, size);
    }

    @Override
    public void delete(String key) throws IOException {
        requests++;
        super.delete(key);
    }
}
