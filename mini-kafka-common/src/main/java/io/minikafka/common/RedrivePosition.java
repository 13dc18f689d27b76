package io.minikafka.common;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which dead letters of a queue are settled, that is retried or discarded, in one partition of its dead-letter topic. It is stored as
 * a commit of the group {@code GROUP.redrive}. All dead letters before the offset are settled, and the metadata lists later ones, as
 * in {@code settled:7,12-15}. A range may span records that are no dead letters of the queue. Immutable.
 *
 * <p>The list ends with the outcomes of the newest settled dead letters: their offsets plus {@link #RETRIED} or {@link #DISCARDED}. No
 * record has such an offset, so a reader that does not know them is not misled. They do not count for {@link #equals}.
 */
public final class RedrivePosition {
    /** The metadata begins with this, unless a client has written it that knows only the offset. */
    public static final String PREFIX = "settled:";

    /** The position where nothing is committed. */
    public static final RedrivePosition START = new RedrivePosition(0, new OffsetRanges());

    private static final long RETRIED = 100_000_000_000_000_000L;
    private static final long DISCARDED = 2 * RETRIED;
    private static final int MAX_BYTES_WITH_OUTCOMES = 2048;
    private static final Pattern BEGINS_WITH_OUTCOME = Pattern.compile(PREFIX + "[1-9][0-9]{17}");
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,18})(?:-([0-9]{1,18}))?");

    private final long offset;
    private final OffsetRanges listed;
    private final OffsetRanges outcomes;

    private RedrivePosition(long offset, OffsetRanges listed) {
        this.offset = offset;
        this.listed = listed.between(offset, RETRIED);
        this.outcomes = listed.between(RETRIED, Long.MAX_VALUE);
    }

    /** Reads a commit. A negative offset means the start. Empty if the metadata has another form. */
    public static Optional<RedrivePosition> parse(long offset, String metadata) {
        OffsetRanges listed = new OffsetRanges();
        if (hasList(metadata)) {
            long previous = -1;
            for (String text : metadata.substring(PREFIX.length()).split(",", -1)) {
                Matcher range = RANGE.matcher(text);
                if (!range.matches()) {
                    return Optional.empty();
                }
                long first = Long.parseLong(range.group(1));
                long last = range.group(2) == null ? first : Long.parseLong(range.group(2));
                if (first <= previous || last < first) {
                    return Optional.empty();
                }
                listed.add(first, last + 1);
                previous = last;
            }
        } else if (!metadata.isEmpty() && !metadata.equals(PREFIX)) {
            return Optional.empty();
        }
        return Optional.of(new RedrivePosition(Math.max(0, offset), listed));
    }

    /** Whether this metadata of a commit settles more than its offset. */
    public static boolean listsOffsets(String metadata) {
        return hasList(metadata) && !BEGINS_WITH_OUTCOME.matcher(metadata).lookingAt();
    }

    /** Whether this metadata of a commit lists offsets or outcomes. */
    public static boolean hasList(String metadata) {
        return metadata.startsWith(PREFIX) && metadata.length() > PREFIX.length();
    }

    public long offset() {
        return offset;
    }

    public String metadata() {
        StringJoiner text = new StringJoiner(",", PREFIX, "");
        listed.ranges().forEach((first, end) -> text.add(range(first, end)));
        outcomes.ranges().forEach((first, end) -> text.add(range(first, end)));
        return text.toString();
    }

    private static String range(long first, long end) {
        return end == first + 1 ? Long.toString(first) : first + "-" + (end - 1);
    }

    /** The dead letters of which it is known that they were retried. */
    public OffsetRanges retried() {
        return shifted(outcomes.between(RETRIED, DISCARDED), -RETRIED);
    }

    /** The dead letters of which it is known that they were discarded. */
    public OffsetRanges discarded() {
        return shifted(outcomes.between(DISCARDED, DISCARDED + RETRIED), -DISCARDED);
    }

    private static OffsetRanges shifted(OffsetRanges offsets, long by) {
        OffsetRanges moved = new OffsetRanges();
        offsets.ranges().forEach((first, end) -> moved.add(first + by, end + by));
        return moved;
    }

    /** This position with the outcomes of {@code earlier} and of a step. Those of the highest offsets stay if not all fit. */
    public RedrivePosition withOutcomes(
            RedrivePosition earlier, OffsetRanges retried, OffsetRanges discarded, long maxBytes) {
        OffsetRanges known = shifted(retried, RETRIED);
        shifted(discarded, DISCARDED).ranges().forEach(known::add);
        earlier.outcomes.ranges().forEach(known::add);
        List<Long> newestFirst = new ArrayList<>(known.ranges().keySet());
        newestFirst.sort(Comparator.comparingLong(first -> -(first % RETRIED)));
        OffsetRanges all = listed.between(0, RETRIED);
        long room = Math.min(maxBytes, MAX_BYTES_WITH_OUTCOMES)
                - new RedrivePosition(offset, all).metadata().length();
        for (long first : newestFirst) {
            long end = known.ranges().get(first);
            room -= range(first, end).length() + 1;
            if (room >= 0) {
                all.add(first, end);
            }
        }
        return new RedrivePosition(offset, all);
    }

    /** Whether the dead letter of the queue at this offset is settled. */
    public boolean isSettled(long letterOffset) {
        return letterOffset < offset || listed.contains(letterOffset);
    }

    /** All offsets at which the dead letters of the queue are settled. */
    public OffsetRanges settled() {
        OffsetRanges all = listed.between(offset, Long.MAX_VALUE);
        all.add(0, offset);
        return all;
    }

    /** Those of these dead letters that are not settled. */
    public OffsetRanges waitingAmong(OffsetRanges letters) {
        OffsetRanges waiting = new OffsetRanges();
        letters.ranges().forEach((first, end) -> {
            for (long from = listed.firstAbsent(Math.max(first, offset)); from < end; ) {
                long to = Math.min(end, listed.first(from).orElse(end));
                waiting.add(from, to);
                from = listed.firstAbsent(to);
            }
        });
        return waiting;
    }

    /** The most dead letters that can wait from {@code from} up to, but without, {@code end}. */
    public long mostWaiting(long from, long end) {
        long first = Math.max(from, offset);
        return Math.max(0, end - first) - listed.between(first, end).size();
    }

    /**
     * The position after {@code chosen} are settled, in its shortest form.
     *
     * @param kept all other dead letters of the queue that wait before {@code end}
     * @param end how far the partition was read; nothing is assumed about later records
     */
    public RedrivePosition settle(OffsetRanges chosen, OffsetRanges kept, long end) {
        OffsetRanges all = listed.between(offset, Long.MAX_VALUE);
        chosen.ranges().forEach(all::add);
        OffsetRanges merged = new OffsetRanges();
        long previousEnd = offset;
        for (Map.Entry<Long, Long> range : all.ranges().entrySet()) {
            boolean isGapFree = range.getKey() <= kept.first(previousEnd).orElse(end);
            merged.add(isGapFree ? previousEnd : range.getKey(), range.getValue());
            previousEnd = range.getValue();
        }
        return new RedrivePosition(merged.firstAbsent(kept.first(offset).orElse(Math.max(offset, end))), merged);
    }

    /** A step on the way to {@code goal}: it agrees with that position before {@code end}, and with this one from there on. */
    public RedrivePosition towards(RedrivePosition goal, long end) {
        OffsetRanges both = goal.listed.between(0, end);
        listed.between(end, Long.MAX_VALUE).ranges().forEach(both::add);
        return new RedrivePosition(both.firstAbsent(Math.max(offset, Math.min(goal.offset, end))), both);
    }

    /** The position in a log that has lost its records from {@code end} on, so that new dead letters will get their offsets. */
    public RedrivePosition before(long end) {
        return new RedrivePosition(Math.min(offset, end), listed.between(0, end))
                .withOutcomes(START, retried().between(0, end), discarded().between(0, end), Long.MAX_VALUE);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RedrivePosition
                && offset == ((RedrivePosition) other).offset
                && listed.ranges().equals(((RedrivePosition) other).listed.ranges());
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(offset) + listed.ranges().hashCode();
    }

    @Override
    public String toString() {
        return offset + " " + metadata();
    }
}
