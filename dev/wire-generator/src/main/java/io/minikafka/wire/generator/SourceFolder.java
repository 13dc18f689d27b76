package io.minikafka.wire.generator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The folder of a generated package. */
public final class SourceFolder {
    private SourceFolder() {}

    /** Writes the sources, which are given by file name, and deletes all other files of the package. */
    public static void replace(String root, String javaPackage, Map<String, String> sources) throws IOException {
        Path folder = Path.of(root, javaPackage.split("\\.", -1));
        Files.createDirectories(folder);
        deleteOthers(folder, sources.keySet());
        for (Map.Entry<String, String> source : sources.entrySet()) {
            writeIfChanged(folder.resolve(source.getKey()), source.getValue());
        }
    }

    private static void deleteOthers(Path folder, Set<String> names) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                if (!names.contains(file.getFileName().toString())) {
                    Files.delete(file);
                }
            }
        }
    }

    /** A file that stays as it is keeps its time, so that the compiler has nothing to do. */
    private static void writeIfChanged(Path file, String source) throws IOException {
        if (!Files.exists(file) || !Files.readString(file).equals(source)) {
            Files.writeString(file, source);
        }
    }
}
