package io.minikafka.broker.feature.bucket.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/** Walks a directory in the order of its keys. It asks for the sizes page by page. */
final class FolderListing implements Listing {
    /** A directory with more entries is read several times, because a million keys would take 130 MB. */
    private static final int KEYS_PER_READ = 50_000;

    private final Path root;
    private final String after;

    /** A key ends with a slash as soon as it is known to be a directory. */
    private final Queue<String> unvisited = new PriorityQueue<>();

    /** For the last key of each read that has reached the limit, its directory. */
    private final Map<String, String> continued = new HashMap<>();

    private final List<Entry> page = new ArrayList<>();

    FolderListing(Path root, String directory, String after) {
        this.root = root;
        this.after = after;
        unvisited.add(directory);
    }

    @Override
    public Page next() throws IOException {
        while (page.size() < PAGE_SIZE && !unvisited.isEmpty()) {
            String key = unvisited.element();
            if (continued.containsKey(key)) {
                unvisited.addAll(keysIn(continued.get(key), key));
                continued.remove(key);
            }
            List<String> below = visit(key);
            unvisited.remove(); // only now, so that the call after a failure visits it again
            unvisited.addAll(below);
        }
        Page result = new Page(List.copyOf(page), unvisited.isEmpty());
        page.clear();
        return result;
    }

    /** Adds a file to the page. For a directory, it returns the keys to visit. */
    private List<String> visit(String key) throws IOException {
        try {
            if (key.endsWith("/")) {
                return keysIn(key, "");
            }
            Path path = root.resolve(key);
            BasicFileAttributes attributes = FolderStore.attributesOf(path);
            if (attributes.isDirectory()) {
                return List.of(key + "/");
            }
            if (key.compareTo(after) > 0) {
                page.add(new Entry(
                        key,
                        attributes.isRegularFile()
                                ? attributes.size()
                                : Files.isRegularFile(path) ? Files.size(path) : -1));
            }
        } catch (NoSuchFileException e) {
            // It was deleted meanwhile.
        }
        return List.of();
    }

    private List<String> keysIn(String directory, String lastRead) throws IOException {
        Queue<String> lowest = new PriorityQueue<>(Comparator.reverseOrder());
        try (Stream<Path> entries = Files.list(root.resolve(directory))) {
            entries.map(entry -> directory + entry.getFileName())
                    .filter(key -> key.compareTo(lastRead) > 0 && (key.compareTo(after) > 0 || after.startsWith(key)))
                    .forEach(key -> keepIfLow(key, lowest));
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        if (lowest.size() == KEYS_PER_READ) {
            continued.put(lowest.element(), directory);
        }
        return List.copyOf(lowest);
    }

    private static void keepIfLow(String key, Queue<String> lowest) {
        if (lowest.size() < KEYS_PER_READ) {
            lowest.add(key);
        } else if (key.compareTo(lowest.element()) < 0) {
            lowest.remove();
            lowest.add(key);
        }
    }
}
