package io.minikafka.broker.log;

import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.broker.overload.Charged;
import io.minikafka.broker.storage.LocalFileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Closed segments of a log that was opened again. */
public final class ChargedSegments {

    private static final int COUNT = 2_000;

    private ChargedSegments() {}

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(
                Named.of("a closed segment that was read", () -> segments(log -> Batches.readAll(log, 1 << 20))),
                Named.of("a segment with an aborted transaction", () -> segments(ChargedSegments::abortInEach)));
    }

    private static void abortInEach(PartitionLog log) {
        for (int i = 0; i < COUNT; i++) {
            log.view().segment(i).transactionIndex().append(new AbortedEntry(7, i, i, i + 1));
        }
        try {
            TransactionIndex.flush(log.view());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Charged segments(Consumer<PartitionLog> use) {
        Path data = org.assertj.core.util.Files.newTemporaryFolder().toPath();
        OpenFiles open = new OpenFiles();
        TestLog test = new TestLog(data, TestLog.SMALL);
        test.files = new LocalFileSystem(open);
        write(test.folder, COUNT);
        use.accept(test.open(LastStop.CLEAN, COUNT));
        open.closeIdle();
        open.closeIdle();
        Runnable release = () -> {
            test.close();
            test.log = null;
        };
        return new Charged(COUNT, () -> (long) OpenFiles.BYTES_OF_SEGMENT * open.segmentCount(), release)
                .in(data, () -> {});
    }

    /** Writes segments of one record each. */
    private static void write(Path folder, int count) {
        try {
            Files.createDirectories(folder);
            for (long offset = 0; offset < count; offset++) {
                ByteBuffer batch = Batches.batch(100, "a");
                byte[] bytes = new byte[batch.remaining()];
                batch.putLong(0, offset).putInt(12, 0).get(bytes); // the offset and the leader epoch
                Files.write(SegmentFiles.path(folder, offset, SegmentFiles.LOG), bytes);
                Files.createFile(SegmentFiles.path(folder, offset, SegmentFiles.INDEX));
                Files.createFile(SegmentFiles.path(folder, offset, SegmentFiles.TIME_INDEX));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
