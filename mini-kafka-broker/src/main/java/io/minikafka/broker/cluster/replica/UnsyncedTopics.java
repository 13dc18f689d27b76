package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.storage.DataFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code unsynced-topics}: the topics of which this broker may have counted records as committed that are not on its disk. Only
 * their replicas are incomplete after a power cut. Without the file, all are. Its first line is the broker epoch, so it says nothing
 * about a later start of a release that does not write it.
 *
 * <p>Threads: any that may wait for the disk. {@code lock} guards the fields, and is held while the file is written.
 */
public final class UnsyncedTopics {
    /** Each costs fsyncs when it is added. With more, the file is left out. */
    static final int MAX_TOPICS = 20;

    private static final Logger LOG = LoggerFactory.getLogger(UnsyncedTopics.class);

    private final DataFolder folder;
    private final Path file;
    private final Object lock = new Object();
    private final Set<String> current = new HashSet<>(); // whose flush policy commits without an fsync now
    private Optional<Set<String>> stored = Optional.empty();
    private Set<String> lost = Set.of();
    private long epoch;
    private long additions; // to the current ones

    public UnsyncedTopics(DataFolder folder) {
        this.folder = folder;
        this.file = folder.path().resolve(DataFolder.UNSYNCED_TOPICS);
    }

    /** Reads the file. Returns whether any replica may lack committed records, and not only those of {@link #mayHaveLost}. */
    public boolean open(long previousEpoch) {
        synchronized (lock) {
            try {
                List<String> lines = new String(folder.files().read(file), StandardCharsets.US_ASCII)
                        .lines()
                        .toList();
                if (!lines.isEmpty() && lines.get(0).equals(Long.toString(previousEpoch))) {
                    stored = Optional.of(Set.copyOf(lines.subList(1, lines.size())));
                }
            } catch (IOException e) {
                LOG.debug("{} cannot be read: {}", file, e.toString());
            }
            lost = stored.filter(known -> folder.lostLastWrites()).orElse(Set.of());
            return stored.isEmpty() && folder.lostLastWrites();
        }
    }

    /** The controller knows the result of {@link #open}. */
    public void registered(long newEpoch) {
        synchronized (lock) {
            epoch = newEpoch;
            boolean isSettled = folder.stoppedCleanly() || (stored.isEmpty() && folder.lostLastWrites());
            store(isSettled ? Optional.of(Set.of()) : stored);
        }
    }

    /** Whether a power cut before this start may have taken committed records of the topic. */
    boolean mayHaveLost(String topic) {
        synchronized (lock) {
            return lost.contains(topic);
        }
    }

    /** To be called before the replicas of a topic get a flush policy. */
    void configure(String topic, boolean syncsEachCommit) {
        synchronized (lock) {
            if (syncsEachCommit) {
                current.remove(topic);
            } else if (!current.contains(topic)) {
                additions++;
                if (stored.isPresent() && !stored.get().contains(topic)) {
                    Set<String> more = new HashSet<>(stored.get());
                    more.add(topic);
                    store(Optional.of(more));
                }
                current.add(topic);
            }
        }
    }

    /** Forgets the deleted topics. */
    void retain(Set<String> existing) {
        synchronized (lock) {
            current.retainAll(existing);
        }
    }

    /**
     * Takes the topics out of the file that sync each commit again.
     *
     * @param sync syncs the replicas of the chosen topics, and completes on a thread that may wait for the disk
     */
    CompletableFuture<?> shrink(Function<Predicate<String>, CompletableFuture<?>> sync) {
        Set<String> wanted;
        Optional<Set<String>> before;
        long additionsBefore;
        synchronized (lock) {
            if (current.size() > MAX_TOPICS || stored.equals(Optional.of(current))) {
                return CompletableFuture.completedFuture(null);
            }
            wanted = Set.copyOf(current);
            before = stored;
            additionsBefore = additions;
        }
        return sync.apply(topic -> !wanted.contains(topic)
                        && before.map(all -> all.contains(topic)).orElse(true))
                .thenRun(() -> {
                    synchronized (lock) {
                        if (additions == additionsBefore) {
                            store(Optional.of(wanted));
                        }
                    }
                });
    }

    /** If the file can be neither written nor deleted, the caller must not go on. */
    private void store(Optional<Set<String>> topics) {
        try {
            if (topics.isPresent() && topics.get().size() <= MAX_TOPICS && tryWrite(topics.get())) {
                stored = topics;
                return;
            }
            if (folder.files().exists(file)) {
                folder.files().delete(file);
                folder.files().syncFolder(folder.path());
            }
            stored = Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(file + " can be neither written nor deleted", e);
        }
    }

    private boolean tryWrite(Set<String> topics) {
        String text = epoch + "\n" + String.join("\n", new TreeSet<>(topics));
        try {
            folder.files().replace(file, text.getBytes(StandardCharsets.US_ASCII));
            return true;
        } catch (IOException e) {
            LOG.debug("{} cannot be written: {}", file, e.toString());
            return false;
        }
    }
}
