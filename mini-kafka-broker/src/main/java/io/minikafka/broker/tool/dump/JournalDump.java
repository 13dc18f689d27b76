package io.minikafka.broker.tool.dump;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.journal.JournalReader;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shows the entries of a journal file, its damage, and the segments that lack batches until a start has replayed it. */
final class JournalDump implements JournalReader.Visitor {
    private final Path path;
    private final JournalFile file;
    private final Optional<Path> only;
    private final Path dataFolder;
    private final Report report;
    private final Map<Path, Optional<JournalMark>> marks = new HashMap<>(); // by folder
    private final Set<Path> incomplete = new HashSet<>();

    /** @param only limits the output to the problems of this partition folder or segment */
    private JournalDump(Path path, Optional<Path> only, Report report) {
        this.path = path;
        this.file = fileOf(path).orElseThrow();
        this.only = only;
        this.dataFolder = file.folder().toAbsolutePath().normalize().resolveSibling("");
        this.report = report;
    }

    /** Whether this is a file of the journal, or a folder with such files. */
    static boolean isOne(Path path) throws IOException {
        return !filesAt(path).isEmpty()
                || (path.endsWith(JournalFile.FOLDER)
                        && Files.isDirectory(path)
                        && FileSystem.local().list(path).isEmpty());
    }

    /** @param path a file or the folder of the journal, which need not exist */
    static void dump(Path path, boolean running, Report report) throws IOException {
        for (Path file : filesAt(path)) {
            report.examine(running, () -> new JournalDump(file, Optional.empty(), report).read());
        }
    }

    /** Reports what a partition's folder or a segment lacks, and damage that may hide more. */
    static void check(Path part, boolean running, Report report) throws IOException {
        Path only = part.toAbsolutePath().normalize();
        Path partition = Files.isDirectory(only) ? only : only.getParent();
        for (JournalFile file : JournalFile.in(FileSystem.local(), partition.resolveSibling(JournalFile.FOLDER))) {
            report.examine(running, () -> new JournalDump(file.path(), Optional.of(only), report).read());
        }
    }

    private static List<Path> filesAt(Path path) throws IOException {
        List<Path> files = Files.isDirectory(path) ? FileSystem.local().list(path) : List.of(path);
        return files.stream().filter(file -> fileOf(file).isPresent()).toList();
    }

    private static Optional<JournalFile> fileOf(Path path) {
        return JournalFile.of(path).or(() -> JournalFile.ofDamaged(path));
    }

    private void read() {
        if (JournalFile.ofDamaged(path).isPresent()) {
            report.problem(
                    path,
                    0,
                    "a start has found this file damaged, so records may be lost; check the disk, and then delete the file");
        }
        try {
            JournalReader.read(FileSystem.local(), file, path, this);
            report.file();
        } catch (NoSuchFileException e) {
            // A running broker has deleted it, because the segments have its entries.
        } catch (IOException e) {
            report.problem(path, 0, "the file cannot be read: " + e.getMessage());
        }
    }

    @Override
    public void entry(JournalEntry entry, int batchesAt) throws IOException {
        Path folder = dataFolder.resolve(entry.partition());
        Path segment = SegmentFiles.path(folder, entry.baseOffset(), SegmentFiles.LOG);
        if (only.isPresent() && !segment.startsWith(only.get())) {
            return;
        }
        boolean applies =
                markOf(folder).filter(mark -> mark.id() == entry.markId()).isPresent()
                        && (entry.createsSegment() || Files.exists(segment));
        if (only.isEmpty()) {
            report.journalEntry(path, out -> {
                out.writeNumberField("position", batchesAt);
                out.writeStringField("segment", entry.partition() + "/" + segment.getFileName());
                out.writeNumberField("batchPosition", entry.position());
                out.writeNumberField("size", entry.bytes());
                out.writeBooleanField("applies", applies);
            });
        }
        if (applies && segment.toFile().length() < entry.position() + entry.bytes() && incomplete.add(segment)) {
            report.problem(path, batchesAt, segment + " lacks batches of the journal; the next start restores them");
        }
    }

    private Optional<JournalMark> markOf(Path folder) throws IOException {
        if (!marks.containsKey(folder)) {
            marks.put(
                    folder,
                    JournalMark.of(
                            FileSystem.local(), new FolderListing(FileSystem.local(), folder), Optional.empty()));
        }
        return marks.get(folder);
    }

    @Override
    public void damaged(int position, String what) {
        report.problem(path, position, what);
    }

    @Override
    public void interrupted(int position) {
        if (only.isEmpty() && JournalFile.of(path).isPresent()) {
            report.problem(path, position, "the file ends with an incomplete write, which the next start drops");
        }
    }
}
