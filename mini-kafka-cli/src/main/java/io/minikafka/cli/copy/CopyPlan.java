package io.minikafka.cli.copy;

import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ConsumerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides where each partition of a copy continues, and refuses wherever that could skip or repeat records. It changes nothing.
 *
 * @param isFurther whether the target has a copy of other records of this source
 */
record CopyPlan(CopyJob job, boolean isFurther, CopyOptions options, SourceReader reader) {
    private static final StartPlace EARLIEST = new StartPlace(StartPlace.Kind.EARLIEST, 0);

    /** The position of a copy that has not begun. Storing it fixes the meaning of a {@code --from} such as 2h. */
    Position start() {
        Position position = new Position(Placement.ofNew(job), job.targetPartitions());
        StartPlace start = options.start();
        position.setFromMs(start.timeMs());
        List<Long> starts = reader.offsets(start);
        for (int partition = 0; partition < job.sourcePartitions(); partition++) {
            position.setSourceOffset(partition, starts.get(partition));
        }
        return position;
    }

    /** What is left to copy in each source partition, including a pending chunk. */
    List<Range> ranges(Position at) {
        List<Long> firsts = reader.offsets(EARLIEST);
        StartPlace end = options.end();
        List<Long> ends = reader.offsets(end);
        List<Range> ranges = new ArrayList<>();
        for (int partition = 0; partition < job.sourcePartitions(); partition++) {
            long first = firsts.get(partition);
            // Whether deleted records of a pending chunk are missing is known only when it is settled.
            long from = Math.max(at.sourceOffset(partition), Math.min(first, at.readOffset(partition)));
            long until = Math.max(from, Math.min(end.offsetLimit(), ends.get(partition)));
            ranges.add(remainderOf(new Range(partition, from, until), first));
        }
        return ranges;
    }

    /** Shows {@code each} the selected records that are older than a time in {@code --until}, but follow the end of their range. */
    void findLate(List<Range> ranges, Consumer<ConsumerRecord<byte[], byte[]>> each) {
        options.end().timeMs().ifPresent(untilMs -> {
            List<Long> ends = reader.offsets(StartPlace.LATEST);
            reader.read(
                    ranges.stream()
                            .map(range -> new Range(range.partition(), range.until(), ends.get(range.partition())))
                            .toList(),
                    record -> {
                        if (record.timestamp() < untilMs) {
                            each.accept(record);
                        }
                    });
        });
    }

    /** The part of a range that the source still has. */
    Range remainderOf(Range range) {
        return remainderOf(range, reader.offsets(EARLIEST).get(range.partition()));
    }

    /** Unknown records may be those of this copy, whose position was deleted. */
    void requireOnlyOwnRecords(Optional<Position> stored, List<Long> targetEnds) {
        Position at = stored.orElseGet(() -> new Position(Placement.ofNew(job), job.targetPartitions()));
        for (int partition = 0; partition < job.targetPartitions() && !options.appends; partition++) {
            if (at.pendingIn(partition).isEmpty() && targetEnds.get(partition) > at.targetOffset(partition)) {
                throw CliException.failed(
                        job.to(partition) + " has had records from offset " + at.targetOffset(partition)
                                + " on that are not known to be from this copy",
                        "copy to a new topic, or add --append to write after them"
                                + (stored.isPresent() ? "" : riskOfAppending()));
            }
        }
    }

    void requireNoneLost(Position at, List<Long> targetEnds) {
        List<Long> sourceEnds = reader.currentEnds();
        for (int partition = 0; partition < job.sourcePartitions(); partition++) {
            requireReached(job.from(partition), sourceEnds.get(partition), at.readOffset(partition));
        }
        for (int partition = 0; partition < job.targetPartitions(); partition++) {
            requireReached(job.to(partition), targetEnds.get(partition), at.targetOffset(partition));
        }
    }

    private String riskOfAppending() {
        return isFurther
                ? "; to continue the earlier copy instead, the command needs the same --from, --where, --search, --filter"
                        + " and --match-case as its first run"
                : "; no position is stored, so that repeats the records of any earlier copy";
    }

    private Range remainderOf(Range range, long firstOffset) {
        long from = Math.min(range.until(), Math.max(range.from(), firstOffset));
        if (from > range.from() && !options.skipsDeleted) {
            throw CliException.failed(
                    job.from(range.partition()) + " has deleted the offsets " + range.from() + " to " + (from - 1)
                            + " before they were copied",
                    TopicsCopy.SKIP_DELETED);
        }
        return new Range(range.partition(), from, range.until());
    }

    private void requireReached(TopicPartition partition, long end, long expected) {
        if (end < expected) {
            throw job.cannotContinue(
                    partition + " has lost records: it ends at offset " + end + ", but had reached " + expected);
        }
    }
}
