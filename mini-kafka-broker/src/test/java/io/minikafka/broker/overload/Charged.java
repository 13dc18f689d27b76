package io.minikafka.broker.overload;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Thousands of things of one kind that the broker keeps, for {@link HeapChargesTest}.
 *
 * @param bytes what their budget counts for them
 * @param release makes the broker drop them. What the test itself keeps must stay reachable from this object
 * @param cleanUp runs after the measurement
 */
public record Charged(int count, LongSupplier bytes, Runnable release, Closeable cleanUp) implements Closeable {
    public Charged(int count, LongSupplier bytes, Runnable release) {
        this(count, bytes, release, () -> {});
    }

    /** Runs {@code close} afterwards, and then deletes the directory. */
    public Charged in(Path data, Runnable close) {
        return new Charged(count, bytes, release, () -> {
            close.run();
            try (Stream<Path> all = Files.walk(data)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        });
    }

    /** For things that nothing but {@code holder} keeps, which is dropped as a whole. */
    public static <T> Charged heldBy(T holder, int count, ToLongFunction<T> bytes) {
        AtomicReference<T> held = new AtomicReference<>(holder);
        return new Charged(count, () -> held.get() == null ? 0 : bytes.applyAsLong(held.get()), () -> held.set(null));
    }

    @Override
    public void close() throws IOException {
        cleanUp.close();
    }
}
