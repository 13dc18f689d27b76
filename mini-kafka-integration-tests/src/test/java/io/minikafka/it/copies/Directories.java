package io.minikafka.it.copies;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists and copies a data directory in which a broker may be deleting files. */
final class Directories {
    private Directories() {}

    /** All files and directories below {@code root}, relative to it and sorted. */
    static List<Path> list(Path root) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> children = Files.list(root)) {
            for (Path child : children.sorted().toList()) {
                found.add(child.getFileName());
                if (Files.isDirectory(child)) {
                    list(child).forEach(path -> found.add(child.getFileName().resolve(path)));
                }
            }
        } catch (NoSuchFileException e) {
            return new ArrayList<>();
        }
        return found;
    }

    /** Keeps what {@code target} has, as the copy tools do. */
    static void copy(Path source, Path target) throws IOException {
        for (Path path : list(source)) {
            copyOne(source.resolve(path), target.resolve(path), true);
        }
    }

    static void copyOne(Path from, Path to, boolean withEmptyDirectories) throws IOException {
        if (Files.isDirectory(from)) {
            if (withEmptyDirectories) {
                Files.createDirectories(to);
            }
            return;
        }
        Path partial = Files.createDirectories(to.getParent()).resolve(".partial");
        try {
            Files.copy(from, partial, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            Files.move(partial, to, StandardCopyOption.REPLACE_EXISTING);
        } catch (NoSuchFileException e) {
            Files.deleteIfExists(partial);
        }
    }

    /** The names and sizes of the segments and markers. */
    static List<String> layout(Path root) throws IOException {
        return list(root).stream()
                .filter(path -> path.toString().matches(".*(\\.log|\\.tmp|\\.cleaned|-swap|\\.json)"))
                .map(path -> path + " " + root.resolve(path).toFile().length())
                .toList();
    }
}
