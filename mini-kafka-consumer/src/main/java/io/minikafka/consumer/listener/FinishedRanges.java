package io.minikafka.consumer.listener;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.OffsetRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The offsets of a partition that are finished although an earlier one is not. A commit stores them in its metadata, as {@code
 * listener/1 FINGERPRINT LENGTHS CHECKSUM}. The {@link RunLengths} begin one before the committed offset, and are of unfinished and finished
 * offsets in turn. The checksum also covers the committed offset and a scope that names the group, the topic id and the partition.
 * Metadata that was copied to another offset or place is therefore ignored, like that of another version or program.
 *
 * <p>Leaving out ranges is always safe: their records are only handled again.
 *
 * <p>Threads: the polling thread. An object does not change once a factory method has returned it.
 */
final class FinishedRanges {
    static final FinishedRanges NONE = new FinishedRanges(0, new Fingerprint(0, 0, 0));

    /** With all other parts, the metadata has less than 4,096 bytes, which is the broker's default limit. */
    private static final int MAX_BITS = 22_000;
    /** The size of the default buffer. A larger one would never be filled if each record had its reserve. */
    private static final int MAX_RESERVED_RECORDS = 10_000;

    private static final String VERSION = "listener/1";

    /** The offset to commit. */
    final long start;

    /** Covers all ranges. */
    final Fingerprint fingerprint;

    private final OffsetRanges finished = new OffsetRanges();

    private FinishedRanges(long start, Fingerprint fingerprint) {
        this.start = start;
        this.fingerprint = fingerprint;
    }

    /**
     * Every offset from the start up to the position is finished unless it is in {@code unfinished}, which ascends. From the
     * position on, those that an earlier owner has finished are.
     */
    static FinishedRanges of(
            long start, long[] unfinished, long position, Fingerprint fingerprint, FinishedRanges inherited) {
        FinishedRanges ranges = new FinishedRanges(start, fingerprint);
        long first = start;
        for (long offset : unfinished) {
            ranges.finished.add(first, offset);
            first = offset + 1;
        }
        ranges.finished.add(first, position);
        inherited.finished.ranges().forEach((from, end) -> ranges.finished.add(Math.max(from, position), end));
        return ranges;
    }

    /** Returns {@link #NONE} unless a listener has written the metadata for this offset and scope. */
    static FinishedRanges read(OffsetAndMetadata commit, String scope) {
        String[] parts = commit.metadata().split(" ", -1);
        if (parts.length != 4 || !commit.metadata().equals(metadata(parts[1], parts[2], commit.offset(), scope))) {
            return NONE;
        }
        try {
            FinishedRanges ranges = new FinishedRanges(commit.offset(), Fingerprint.parse(parts[1]));
            List<Long> lengths = RunLengths.read(parts[2]);
            long end = commit.offset() - 1;
            for (int i = 0; i + 1 < lengths.size(); i += 2) {
                long first = Math.addExact(end, lengths.get(i));
                end = Math.addExact(first, lengths.get(i + 1));
                ranges.finished.add(first, end);
            }
            return ranges;
        } catch (IllegalArgumentException | ArithmeticException e) {
            return NONE;
        }
    }

    /** Has the first ranges, as many as fit. Without any, the metadata is empty. */
    OffsetAndMetadata toCommit(String scope) {
        List<Long> lengths = new ArrayList<>();
        long at = start - 1; // with inherited ranges the start can be finished, and no length may be 0
        int bits = 0;
        for (Map.Entry<Long, Long> range : finished.ranges().entrySet()) {
            long end = range.getValue();
            bits += RunLengths.bitsOf(range.getKey() - at) + RunLengths.bitsOf(end - range.getKey());
            if (bits > MAX_BITS) {
                break;
            }
            lengths.addAll(List.of(range.getKey() - at, end - range.getKey()));
            at = end;
        }
        return new OffsetAndMetadata(
                start,
                lengths.isEmpty() ? "" : metadata(fingerprint.toString(), RunLengths.write(lengths), start, scope));
    }

    /**
     * How many more records may be read, so that the ranges fit in whichever order all records finish. Each unfinished offset that
     * follows another one can add one and a half bits.
     *
     * @param unfinished ascending
     */
    static int room(long[] unfinished, long position) {
        long bits = 0;
        int followers = 0;
        int first = 0;
        for (int i = 0; i < unfinished.length; i++) {
            long finished = (i + 1 < unfinished.length ? unfinished[i + 1] : position) - unfinished[i] - 1;
            if (finished > 0) {
                bits += RunLengths.bitsOf(i - first + 1L) + RunLengths.bitsOf(finished);
                first = i + 1;
            } else {
                followers++;
            }
        }
        return (int) Math.max(0, (MAX_BITS - bits) * 2 / 3 - Math.min(followers, MAX_RESERVED_RECORDS));
    }

    boolean contains(long offset) {
        return finished.contains(offset);
    }

    private static String metadata(String fingerprint, String lengths, long offset, String scope) {
        String text = String.join(" ", VERSION, fingerprint, lengths);
        CRC32C checksum = new CRC32C();
        checksum.update(String.join(" ", text, Long.toString(offset), scope).getBytes(UTF_8));
        return text + " " + Long.toHexString(checksum.getValue());
    }
}
