package io.minikafka.broker.tool.dump;

import io.minikafka.broker.log.journal.JournalEntry;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.journal.JournalReader;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Shows the entries of a journal file, its damage, and the segments that lack batches until a start has replayed it. */
final class JournalDump implements JournalReader.Visitor {
    private final JournalFile file;
    private final Path dataFolder;
    private final Report report;
    private final Set<Path> incomplete = new HashSet<>();

    private JournalDump(JournalFile file, Report report) {
        this.file = file;
        this.dataFolder = file.folder().toAbsolutePath().normalize().resolveSibling("");
        this.report = report;
    }

    static void dump(JournalFile file, boolean running, Report report) throws IOException {
        report.examine(running, () -> new JournalDump(file, report).read());
    }

    private void read() {
        try {
            JournalReader.read(FileSystem.local(), file, this);
            report.file();
        } catch (NoSuchFileException e) {
            // A running broker has deleted it, because the segments have its entries.
        } catch (IOException e) {
            report.problem(file.path(), 0, "the file cannot be read: " + e.getMessage());
        }
    }

    @Override
    public void entry(JournalEntry entry, int batchesAt) throws IOException {
        JournalMark mark = JournalMark.of(dataFolder, entry);
        Path segment = SegmentFiles.path(mark.folder(), entry.baseOffset(), SegmentFiles.LOG);
        boolean applies = Files.exists(mark.path()) && Files.exists(segment);
        report.line(file.path(), "journalEntry", out -> {
            out.writeNumberField("position", batchesAt);
            out.writeStringField("segment", entry.partition() + "/" + segment.getFileName());
            out.writeNumberField("batchPosition", entry.position());
            out.writeNumberField("size", entry.bytes());
            out.writeBooleanField("applies", applies);
        });
        if (applies && Files.size(segment) < entry.position() + entry.bytes() && incomplete.add(segment)) {
            report.problem(
                    file.path(), batchesAt, segment + " lacks batches of the journal; the next start restores them");
        }
    }

    @Override
    public void damaged(int position, String what) {
        report.problem(file.path(), position, what);
    }

    @Override
    public void interrupted(int position) {
        report.problem(file.path(), position, "the file ends with an incomplete write, which the next start drops");
    }
}
