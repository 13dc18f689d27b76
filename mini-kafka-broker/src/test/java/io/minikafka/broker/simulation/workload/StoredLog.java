package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The records in the segment files of one replica, by offset. They are read without the broker's log classes. */
public record StoredLog(String name, NavigableMap<Long, Entry> entries, long endOffset) {
    public enum Kind {
        VALUE,
        TOMBSTONE,
        COMMIT,
        ABORT
    }

    public record Entry(Kind kind, String key, String value) {}

    public static List<Path> segments(FileSystem disk, Path folder) {
        try {
            return disk.list(folder).stream()
                    .filter(file -> file.toString().endsWith(".log"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads only the headers of the last segment. */
    public static long endOffset(FileSystem disk, Path folder) {
        List<Path> segments = segments(disk, folder);
        if (segments.isEmpty()) {
            return 0;
        }
        Path last = segments.get(segments.size() - 1);
        long endOffset = baseOffset(last);
        try {
            for (RecordBatch batch : RecordBatches.in(ByteBuffer.wrap(disk.read(last)))) {
                endOffset = batch.nextOffset();
            }
        } catch (BrokerException e) {
            return endOffset; // a batch is being written
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return endOffset;
    }

    /** Fails if a batch is damaged, or a segment between two others is missing. */
    public static StoredLog read(String name, FileSystem disk, Path folder) {
        NavigableMap<Long, Entry> entries = new TreeMap<>();
        long endOffset = 0;
        for (Path segment : segments(disk, folder)) {
            long baseOffset = baseOffset(segment);
            check(
                    entries.isEmpty() || baseOffset == endOffset,
                    name,
                    "jumps from offset",
                    endOffset,
                    "to segment",
                    baseOffset);
            endOffset = baseOffset;
            try {
                for (RecordBatch batch : RecordBatches.in(ByteBuffer.wrap(disk.read(segment)))) {
                    check(
                            batch.isCrcValid() && batch.baseOffset() >= endOffset,
                            name,
                            "is damaged at offset",
                            endOffset);
                    add(batch, entries);
                    endOffset = batch.nextOffset();
                }
            } catch (IOException | BrokerException e) {
                throw new AssertionError(name + " is damaged at offset " + endOffset, e);
            }
        }
        return new StoredLog(name, entries, endOffset);
    }

    /** The latest value of each key that is not deleted. */
    public Map<String, String> table() {
        Map<String, String> table = new HashMap<>();
        for (Entry entry : entries.values()) {
            if (entry.kind == Kind.VALUE) {
                table.put(entry.key, entry.value);
            } else if (entry.kind == Kind.TOMBSTONE) {
                table.remove(entry.key);
            }
        }
        return table;
    }

    /** Allows for records that retention or compaction has removed from only one of the two. */
    public void checkAgreesWith(StoredLog other) {
        check(endOffset == other.endOffset, name, "ends at", endOffset, "but", other.name, "at", other.endOffset);
        entries.forEach((offset, entry) -> check(
                entry.equals(other.entries.getOrDefault(offset, entry)),
                name,
                "and",
                other.name,
                "differ at offset",
                offset));
    }

    private static long baseOffset(Path segment) {
        return Long.parseLong(segment.getFileName().toString().replace(".log", ""));
    }

    private static void add(RecordBatch batch, Map<Long, Entry> entries) {
        try (RecordCursor record = batch.records()) {
            while (record.next()) {
                Kind kind = record.hasValue() ? Kind.VALUE : Kind.TOMBSTONE;
                if (batch.isControl()) {
                    kind = EndTransactionMarker.of(batch).committed ? Kind.COMMIT : Kind.ABORT;
                }
                entries.put(record.offset(), new Entry(kind, text(record.key()), text(record.value())));
            }
        }
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
