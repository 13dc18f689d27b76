package io.minikafka.broker.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Where a simulation has the disks of its brokers. Most simulations keep their logs in memory, because that takes less time. */
public final class Disks implements AutoCloseable {
    /** One of so many seeds has real logs. */
    public static final int EACH = 50;

    private final Optional<Path> folder;

    private Disks(Optional<Path> folder) {
        this.folder = folder;
    }

    public static Disks of(long seed) {
        try {
            return new Disks(
                    seed % EACH == 0
                            ? Optional.of(Files.createTempDirectory("mini-kafka-simulation"))
                            : Optional.empty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty if the logs are in memory. */
    public Optional<Path> folder() {
        return folder;
    }

    @Override
    public void close() {
        folder.ifPresent(Disks::delete);
    }

    /** Deletes a folder with everything in it. */
    public static void delete(Path folder) {
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
