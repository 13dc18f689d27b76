package io.minikafka.broker.feature.bucket.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/** Walks a directory in the order of its keys. It reads each directory once, and asks for the sizes page by page. */
final class FolderListing implements Listing {
    private final Path root;
    private final String after;

    /** A key ends with a slash as soon as it is known to be a directory. */
    private final Queue<String> unvisited = new PriorityQueue<>();

    private final List<Entry> page = new ArrayList<>();

    FolderListing(Path root, String directory, String after) {
        this.root = root;
        this.after = after;
        unvisited.add(directory);
    }

    @Override
    public Page next() throws IOException {
        while (page.size() < PAGE_SIZE && !unvisited.isEmpty()) {
            List<String> below = visit(unvisited.element());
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
                return keysIn(key);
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
            // It was deleted meanwhile, or the directory has never had an object.
        }
        return List.of();
    }

    private List<String> keysIn(String directory) throws IOException {
        try (Stream<Path> entries = Files.list(root.resolve(directory))) {
            return entries.map(entry -> directory + entry.getFileName())
                    .filter(key -> key.compareTo(after) > 0 || after.startsWith(key))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
