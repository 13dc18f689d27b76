package io.minikafka.broker.tool.dump;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.EndTransactionMarker;
import io.minikafka.common.record.RecordCursor;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** Shows the batches and records of a segment. After a damaged batch it continues at the next one that it can find. */
final class SegmentDump {
    /** The place of a segment in its log. It decides whether a torn batch at the end is a problem. */
    enum Place {
        BEFORE_OTHERS,
        LAST_OF_A_RUNNING_BROKER,
        LAST
    }

    private final LogFile file;
    private final Place place;
    private final MarkerCheck markers;
    private final Report report;
    private final RecordText text;
    private long nextOffset;
    private int leaderEpoch = Integer.MIN_VALUE;
    private boolean afterDamage;
    private boolean anyDamage;

    SegmentDump(LogFile file, Place place, MarkerCheck markers, Report report) {
        this.file = file;
        this.place = place;
        this.markers = markers;
        this.report = report;
        this.text = RecordText.of(file);
        this.nextOffset = file.offset();
    }

    /** Returns the offset after the last batch; empty if other segments follow and the end of this one is damaged. */
    OptionalLong dump() throws IOException {
        report.file();
        markers.begin(file);
        boolean complete = false;
        try (BatchReader reader = new BatchReader(file.path(), BatchReader.FAR_BYTES)) {
            long position = start(reader);
            while (position < reader.end() && !report.isFull()) {
                Optional<String> flaw = reader.flawAt(position);
                position = flaw.isPresent() ? pass(reader, position, flaw.get()) : batch(reader, position);
            }
            complete = position >= reader.end() && !anyDamage;
        } finally {
            markers.end(complete);
        }
        return afterDamage && place == Place.BEFORE_OTHERS ? OptionalLong.empty() : OptionalLong.of(nextOffset);
    }

    private long start(BatchReader reader) throws IOException {
        Optional<Long> start = report.options().from() > file.offset()
                ? new IndexedPositions(file, reader).atOrBefore(report.options().from())
                : Optional.empty();
        if (start.isPresent()) {
            nextOffset = reader.header().baseOffset();
        }
        return start.orElse(0L);
    }

    /** Reports a damage and returns the position at which to continue. */
    private long pass(BatchReader reader, long position, String flaw) throws IOException {
        Optional<Long> next = new IndexedPositions(file, reader).firstAfter(position);
        String what = next.isEmpty() && place == Place.LAST ? flaw + "; the next start cuts the log here" : flaw;
        report.problem(
                file.path(),
                position,
                what,
                next.map(found -> "; goes on at position " + found + ", to which the index leads")
                        .orElse("; " + (reader.end() - position) + " bytes are left out"));
        afterDamage = true;
        anyDamage = true;
        return next.orElse(reader.end());
    }

    private long batch(BatchReader reader, long position) throws IOException {
        BatchHeader header = reader.header();
        long end = position + header.sizeInBytes();
        if (header.lastOffset() < report.options().from()) {
            checkOrder(position, header);
            return end;
        }
        long computed = reader.computedCrc();
        boolean crcValid = header.crc() == computed;
        report.batch(file.path(), position, header, crcValid);
        if (!crcValid) {
            report.problem(
                    file.path(),
                    position,
                    String.format("a batch has CRC 0x%08x, its content has 0x%08x", header.crc(), computed));
            afterDamage = true;
            anyDamage = true;
            return afterDamaged(reader, position, end);
        }
        checkOrder(position, header);
        records(reader, position, header);
        return end;
    }

    /** The position at which to continue after a batch with a wrong CRC: its own end if another batch begins there. */
    private long afterDamaged(BatchReader reader, long position, long claimed) throws IOException {
        return claimed == reader.end() || reader.flawAt(claimed).isEmpty()
                ? claimed
                : new IndexedPositions(file, reader).firstAfter(position).orElse(claimed);
    }

    private void checkOrder(long position, BatchHeader header) {
        if (header.lastOffsetDelta() < 0) {
            report.problem(file.path(), position, "a batch has last offset delta " + header.lastOffsetDelta());
            return;
        }
        if (header.baseOffset() < nextOffset) {
            report.problem(
                    file.path(),
                    position,
                    "a batch has offset " + header.baseOffset() + " where at least " + nextOffset + " belongs");
        } else if (header.baseOffset() > nextOffset && !afterDamage) {
            report.gap();
        }
        if (header.leaderEpoch() < leaderEpoch) {
            report.problem(file.path(), position, "leader epoch " + header.leaderEpoch() + " follows " + leaderEpoch);
        }
        nextOffset = header.nextOffset();
        leaderEpoch = header.leaderEpoch();
        afterDamage = false;
    }

    private void records(BatchReader reader, long position, BatchHeader header) throws IOException {
        if (header.isTransactional() && !header.isControl()) {
            markers.batch(header);
        }
        if (header.isEmpty()) {
            return;
        }
        if (header.isControl()) {
            marker(reader, position, header);
            return;
        }
        long latest = Long.MIN_VALUE;
        try (RecordCursor records = reader.whole().records()) {
            while (records.next()) {
                latest = Math.max(latest, records.timestamp());
                if (records.offset() >= report.options().from() && !report.isFull()) {
                    report.record(file.path(), out -> text.write(records, out));
                }
            }
        } catch (BrokerException e) {
            report.problem(file.path(), position, e.getMessage());
            return;
        }
        if (header.isDense() ? latest != header.maxTimestamp() : latest > header.maxTimestamp()) {
            report.problem(
                    file.path(),
                    position,
                    "a batch claims a maximum timestamp of " + header.maxTimestamp() + ", its records have " + latest);
        }
    }

    private void marker(BatchReader reader, long position, BatchHeader header) throws IOException {
        EndTransactionMarker marker;
        try {
            marker = EndTransactionMarker.of(reader.whole());
        } catch (BrokerException e) {
            report.problem(file.path(), position, e.getMessage());
            return;
        }
        markers.marker(header, marker);
        report.marker(file.path(), out -> {
            out.writeNumberField("offset", header.lastOffset());
            out.writeNumberField("timestamp", header.maxTimestamp());
            out.writeNumberField("producerId", header.producerId());
            out.writeBooleanField("committed", marker.committed);
            out.writeNumberField("coordinatorEpoch", marker.coordinatorEpoch);
        });
    }
}
