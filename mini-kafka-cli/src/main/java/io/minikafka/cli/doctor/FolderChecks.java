package io.minikafka.cli.doctor;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
            return findings;
        }
        findings.add(
                Files.isWritable(folder)
                        ? Finding.ok("folder", folder.toAbsolutePath() + " is a data directory and writable")
                        : Finding.warn(
                                "folder",
                                folder + " is not writable for you",
                                "start the broker as the owner of the directory"));
        try {
            findings.addAll(strays(folder));
            FileStore store = Files.getFileStore(folder);
            if (store.type().equals("tmpfs") || store.type().equals("ramfs")) {
                findings.add(Finding.warn(
                        "durability",
                        folder + " is in memory (" + store.type() + "): a restart of the machine deletes all data",
                        "start the broker with --data-dir on a disk"));
            }
        } catch (IOException e) {
            findings.add(unknownDisk(folder, e));
        }
        return findings;
    }

    private static List<Finding> strays(Path folder) throws IOException {
        if (!Files.isReadable(folder)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.list(folder)) {
            String names = paths.map(path -> path.getFileName().toString())
                    .filter(name -> name.endsWith("-stray"))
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
