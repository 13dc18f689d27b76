package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The files that hold the state of a data folder. A clean stop stores their {@link #rows}, so that a copy can be told from what its target
 * held before. A row has a path, a size and, for a file at the top, a CRC-32C. That of a folder has only its path and a slash.
 */
final class Inventory {
    private static final Pattern STATE = Pattern.compile(
            "(meta|topics|security|mirror-sources|bucket)\\.json|.+-checkpoint|broker-epoch|clock-behind"
                    + "|journal|quorum|generation\\..+|.+-[0-9]+");

    private final FileSystem files;
    private final Map<Path, String> rows = new LinkedHashMap<>(); // a folder precedes its content

    private Inventory(FileSystem files) {
        this.files = files;
    }

    static Inventory of(Path data, FileSystem files) throws IOException {
        Inventory inventory = new Inventory(files);
        for (Path path : files.list(data)) {
            String name = path.getFileName().toString();
            if (STATE.matcher(name).matches()) {
                inventory.add(path, name);
            }
        }
        return inventory;
    }

    private void add(Path path, String name) throws IOException {
        if (name.endsWith(".deleted") || name.endsWith(".lock")) {
            return;
        }
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
        if (attributes.isDirectory()) {
            rows.put(path, name + "/");
            for (Path child : files.list(path)) {
                add(child, name + "/" + child.getFileName());
            }
        } else if (name.contains("/") || name.equals(FolderMeta.FILE)) { // reading that one would release its lock
            rows.put(path, name + " " + attributes.size());
        } else {
            rows.put(path, name + " " + attributes.size() + " " + CheckpointText.checksum(files.read(path)));
        }
    }

    List<String> rows() {
        return List.copyOf(rows.values());
    }

    /** The first of the {@code stored} rows whose file is missing or different. Not every copy has the empty folders. */
    Optional<String> firstMissing(List<String> stored) {
        Set<String> present = new HashSet<>(rows.values());
        return stored.stream()
                .filter(row -> !row.endsWith("/") && !present.contains(row))
                .findFirst();
    }

    /** The files and folders that {@code stored} does not have. */
    List<Path> beyond(List<String> stored) {
        Set<String> known = new HashSet<>(stored);
        List<Path> others = new ArrayList<>();
        rows.forEach((path, row) -> {
            if (!known.contains(row) && (others.isEmpty() || !path.startsWith(others.getLast()))) {
                others.add(path);
            }
        });
        return others;
    }
}
