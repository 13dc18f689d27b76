package io.minikafka.broker.tool.dump;

import io.minikafka.broker.log.producer.ProducerSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Shows a producer snapshot in Kafka's version 1: an int16 with the version, a CRC-32C of everything after it, an
 * int32 with the number of rows, and the rows. Each remembered batch of a producer has a row, oldest first.
 */
final class SnapshotDump {
    private static final int VERSION = 1;
    private static final int CRC_AT = 2;
    private static final int COUNT_AT = 6;
    private static final int HEAD_BYTES = 10;
    private static final int ROW_BYTES = 46;
    private static final int WINDOW_BYTES = 1024 * ROW_BYTES;

    private final LogFile file;
    private final Report report;
    private long lastProducerId = -1;
    private short lastEpoch;
    private long lastOffset;

    SnapshotDump(LogFile file, Report report) {
        this.file = file;
        this.report = report;
    }

    void dump() throws IOException {
        report.file();
        try (FileWindow window = new FileWindow(file.path(), WINDOW_BYTES)) {
            long size = window.end;
            if (size < HEAD_BYTES) {
                report.problem(
                        file.path(), 0, "a snapshot has at least " + HEAD_BYTES + " bytes, this one has " + size);
                return;
            }
            ByteBuffer head =
                    ByteBuffer.allocate(HEAD_BYTES).put(0, window.bytes, window.load(0, HEAD_BYTES), HEAD_BYTES);
            if (head.getShort(0) != VERSION) {
                report.problem(file.path(), 0, "version " + head.getShort(0) + " of snapshots is not known, must be 1");
                return;
            }
            long announcedEnd = HEAD_BYTES + head.getInt(COUNT_AT) * (long) ROW_BYTES;
            boolean isWhole = size == announcedEnd || hasIndexesAt(window, announcedEnd);
            long rows = ((isWhole ? announcedEnd : size) - HEAD_BYTES) / ROW_BYTES;
            if (!isWhole) {
                report.problem(
                        file.path(),
                        COUNT_AT,
                        head.getInt(COUNT_AT) + " rows of " + ROW_BYTES + " bytes are announced, " + (size - HEAD_BYTES)
                                + " bytes follow");
            }
            for (long at = HEAD_BYTES; at < HEAD_BYTES + rows * ROW_BYTES; at += ROW_BYTES) {
                row(at, window.bytes, window.load(at, ROW_BYTES));
            }
            long expected = Integer.toUnsignedLong(head.getInt(CRC_AT));
            long computed = window.crc(COUNT_AT, size);
            if (computed != expected) {
                report.problem(
                        file.path(),
                        CRC_AT,
                        String.format("the snapshot has CRC 0x%08x, its content has 0x%08x", expected, computed));
            }
        }
    }

    /** Whether the rest of the file has the size of the checksums of transaction indexes that it announces. */
    private static boolean hasIndexesAt(FileWindow window, long position) throws IOException {
        long rest = window.end - position;
        return position >= HEAD_BYTES
                && rest >= Integer.BYTES
                && rest == ProducerSnapshot.bytesOfIndexes(window.bytes.getInt(window.load(position, Integer.BYTES)));
    }

    private void row(long position, ByteBuffer bytes, int at) {
        long producerId = bytes.getLong(at);
        short epoch = bytes.getShort(at + 8);
        long offset = bytes.getLong(at + 14);
        report.line(file.path(), "producer", out -> {
            out.writeNumberField("position", position);
            out.writeNumberField("producerId", producerId);
            out.writeNumberField("producerEpoch", epoch);
            out.writeNumberField("lastSequence", bytes.getInt(at + 10));
            out.writeNumberField("lastOffset", offset);
            out.writeNumberField("offsetDelta", bytes.getInt(at + 22));
            out.writeNumberField("timestamp", bytes.getLong(at + 26));
            out.writeNumberField("coordinatorEpoch", bytes.getInt(at + 34));
            out.writeNumberField("currentTxnFirstOffset", bytes.getLong(at + 38));
        });
        if (offset >= file.offset()) {
            problem(
                    position,
                    producerId,
                    "a batch at offset " + offset + ", the snapshot is of those before " + file.offset());
        }
        if (producerId == lastProducerId && (offset <= lastOffset || epoch < lastEpoch)) {
            problem(
                    position,
                    producerId,
                    "offset " + offset + " of epoch " + epoch + " after offset " + lastOffset + " of epoch "
                            + lastEpoch);
        }
        lastProducerId = producerId;
        lastEpoch = epoch;
        lastOffset = offset;
    }

    private void problem(long position, long producerId, String what) {
        report.problem(file.path(), position, "producer " + producerId + " has " + what);
    }
}
