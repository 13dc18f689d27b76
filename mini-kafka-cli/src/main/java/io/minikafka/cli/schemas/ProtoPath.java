package io.minikafka.cli.schemas;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.formats.Formats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directories of {@code --proto-path}, in which imports are looked for in their order. */
final class ProtoPath {
    private static final Pattern PART = Pattern.compile("(?!\\.\\.?$)[^\\\\:*?<>|\"\\p{Cntrl}]+");

    private final Streams streams;
    private final List<Path> directories;
    private long bytesRead;

    ProtoPath(Streams streams, List<Path> directories) {
        for (Path directory : directories) {
            if (!Files.isDirectory(directory)) {
                throw CliException.usage(
                        "--proto-path: " + directory
                                + (Files.exists(directory) ? " is no directory" : " does not exist"),
                        "repeat the option for several directories");
            }
        }
        this.streams = streams;
        this.directories = directories;
    }

    /** A schema from somebody else must not make us send other files to the registry, or change the subject of a topic. */
    private static boolean isAllowed(String name) {
        return name.endsWith(".proto") && Stream.of(name.split("/", -1)).allMatch(PART.asMatchPredicate());
    }

    Optional<ProtoFile> find(String name) throws IOException {
        for (Path directory : isAllowed(name) ? directories : List.<Path>of()) {
            Path file = directory.resolve(name);
            if (Files.isRegularFile(file)) {
                String text = InputFile.read(streams, file.toString(), Formats.MAX_SCHEMA_BYTES);
                bytesRead += text.length();
                if (bytesRead > Formats.MAX_ALL_REFERENCES_BYTES) {
                    throw CliException.usage(
                            "the imports are too long with " + file,
                            "allowed: " + Formats.MAX_ALL_REFERENCES_BYTES + " bytes together");
                }
                return Optional.of(new ProtoFile(file.toString(), text));
            }
        }
        return Optional.empty();
    }

    /** What to do about an import that was not found. */
    String advice(String name) {
        String reference = "--reference NAME=SUBJECT:VERSION names a schema that was added before";
        if (!isAllowed(name)) {
            return "a directory is searched only for a relative path that ends in .proto and has no .., . or backslash; "
                    + reference;
        }
        return (directories.isEmpty()
                        ? "-I DIRECTORY says where such files are; "
                        : "there is no such file below " + directories + "; ")
                + reference;
    }
}
