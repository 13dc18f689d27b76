package io.minikafka.cli.doctor;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the data folder of a broker without changing it. */
final class FolderChecks {
    private FolderChecks() {}

    static List<Finding> findings(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of(Finding.fail(
                    "folder",
                    folder + (Files.exists(folder) ? " is not a directory" : " does not exist"),
                    "the broker creates it at its first start; its option --data-dir sets the path"));
        }
        List<Finding> findings = new ArrayList<>();
        if (!Files.isRegularFile(folder.resolve("meta.json"))) {
            findings.add(Finding.fail(
                    "folder",
                    folder + " has no meta.json: it is not the data directory of a broker, or it is incomplete",
                    "use the --data-dir of the broker; do not create the file yourself"));
            return Collections.unmodifiableList(findings);
        }
        findings.add(
                Files.isWritable(folder)
                        ? Finding.ok("folder", folder.toAbsolutePath() + " is a data directory and writable")
                        : Finding.warn(
                                "folder",
                                folder + " is not writable for you",
                                "start the broker as the owner of the directory"));
        try {
            findings.addAll(mixture(folder));
            findings.addAll(strays(folder));
            findings.addAll(filesOfRoot(folder));
            findings.addAll(durability(folder));
        } catch (IOException e) {
            findings.add(unknownDisk(folder, e));
        }
        return Collections.unmodifiableList(findings);
    }

    private static List<Finding> durability(Path folder) throws IOException {
        FileStore store = Files.getFileStore(folder);
        if (store.type().equals("tmpfs") || store.type().equals("ramfs")) {
            return List.of(Finding.warn(
                    "durability",
                    folder + " is in memory (" + store.type() + "): a restart of the machine deletes all data",
                    "start the broker with --data-dir on a disk"));
        }
        for (String name : List.of("/tmp", "/var/tmp", System.getProperty("java.io.tmpdir"))) {
            Path temporary = Path.of(name);
            if (Files.isDirectory(temporary)
                    && folder.toRealPath().startsWith(temporary.toRealPath())
                    && store.equals(Files.getFileStore(temporary))) { // unlike a volume that is mounted there
                return List.of(Finding.warn(
                        "durability",
                        folder + " is among the temporary files in " + name + ", which the system may delete",
                        "stop the broker, move the directory to a permanent place, and name that in data.dir"));
            }
        }
        return List.of();
    }

    /** A command that root has run may leave files that the broker cannot open. */
    private static List<Finding> filesOfRoot(Path folder) throws IOException {
        String owner = Files.getOwner(folder.resolve("meta.json")).getName();
        if (owner.equals("root")) {
            return List.of();
        }
        return children(folder.toFile())
                .filter(file -> !file.getName().equals("lost+found"))
                .flatMap(file -> Stream.concat(Stream.of(file), children(file)))
                .filter(FolderChecks::belongsToRoot)
                .limit(1)
                .map(file -> Finding.warn(
                        "folder",
                        file + " belongs to root, but the broker's files belong to " + owner,
                        "run as root: chown -R " + owner + " '" + folder + "/'"))
                .toList();
    }

    /** None for a file, and for a directory that cannot be read. */
    private static Stream<File> children(File directory) {
        return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of);
    }

    private static boolean belongsToRoot(File file) {
        try {
            return Files.getOwner(file.toPath()).getName().equals("root");
        } catch (IOException | InvalidPathException e) {
            return false; // the broker has just deleted it, or it is none of the broker's
        }
    }

    /** Each copy of a broker's directory brings its own mark, and only that of a stopped broker can sort out the others' files. */
    private static List<Finding> mixture(Path folder) throws IOException {
        try (Stream<Path> content = Files.list(folder)) {
            return content.filter(file -> file.getFileName().toString().startsWith("generation."))
                                    .count()
                            < 2
                    ? List.of()
                    : List.of(
                            Finding.warn(
                                    "folder",
                                    folder + " mixes copies of several states",
                                    "it starts only if the last copy was of a stopped broker; otherwise copy into an empty directory"));
        }
    }

    private static List<Finding> strays(Path folder) throws IOException {
        if (!Files.isReadable(folder)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.list(folder)) {
            String names = paths.map(path -> path.getFileName().toString())
                    .filter(name -> name.endsWith("-stray") || name.equals("leftovers"))
                    .sorted()
                    .collect(Collectors.joining(", "));
            return names.isEmpty()
                    ? List.of()
                    : List.of(
                            Finding.warn(
                                    "folder",
                                    folder + " has records that belong to no partition: " + names,
                                    "look at them with mini-kafka dump-log, and delete these directories if you do not need them"));
        }
    }

    /** For a broker that does not run. A running broker reports its disk itself. */
    static Finding disk(Path folder) {
        try {
            FileStore store = Files.getFileStore(folder);
            return DiskCheck.of(folder.toString(), store.getUsableSpace(), store.getTotalSpace(), List.of());
        } catch (IOException e) {
            return unknownDisk(folder, e);
        }
    }

    private static Finding unknownDisk(Path folder, IOException e) {
        return Finding.fail("disk", "the disk of " + folder + " cannot be read: " + e, "check that it is mounted");
    }
}
