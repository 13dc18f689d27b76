package io.minikafka.cli.copy;

import io.minikafka.cli.connection.StartPlace;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.NoOffsetForPartitionException;
import io.minikafka.consumer.OffsetOutOfRangeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** One run of a copy: decides where each partition continues, and stops wherever that could skip or repeat records. */
final class CopyRun {
    private static final StartPlace EARLIEST = new StartPlace(StartPlace.Kind.EARLIEST, 0);

    private final CopyJob job;
    private final CopyOptions options;
    private final SourceReader reader;
    private final TargetTopic target;
    private final Checkpoints checkpoints;
    private long skipped;

    CopyRun(CopyJob job, CopyOptions options, SourceReader reader, TargetTopic target, Checkpoints checkpoints) {
        this.job = job;
        this.options = options;
        this.reader = reader;
        this.target = target;
        this.checkpoints = checkpoints;
    }

    /** The number of offsets that the source has deleted before they were copied. */
    long skipped() {
        return skipped;
    }

    /** What is left to copy, including a pending batch. It changes nothing, so a refused command does not disturb a running one. */
    List<Range> preview() {
        if (!target.exists()) {
            return ranges(Map.of());
        }
        List<Long> ends = target.offsets(ListOffsets.LATEST); // first, because checkpoints precede their batches
        Map<Integer, Checkpoint> stored = checkpoints.peek();
        requireOnlyOwnRecords(stored, ends);
        return ranges(stored);
    }

    /** Copies the records, and shows each to {@code observer} first. Returns their number. */
    long copy(TargetLog log, Consumer<ConsumerRecord<byte[], byte[]>> observer) {
        int maxMessageBytes =
                Integer.parseInt(target.configs().get("max.message.bytes").strip());
        CopyWriter writer = new CopyWriter(checkpoints, log, maxMessageBytes, log.newProducerId());
        Map<Integer, Checkpoint> stored = checkpoints.takeOver(target.topicId());
        try {
            List<Long> ends = target.offsets(ListOffsets.LATEST);
            requireNoneLost(stored, ends);
            for (int partition = stored.size(); !stored.isEmpty() && partition < job.partitions(); partition++) {
                checkpoints.set(partition, new Checkpoint(0, 0)); // added since the last run
            }
            stored.forEach((partition, at) -> {
                if (at.pending().isPresent()) {
                    settle(log, writer, partition, ends.get(partition));
                }
            });
            requireOnlyOwnRecords(checkpoints.all(), ends);
            List<Range> ranges = begin(ends);
            reader.read(ranges, observer.andThen(writer::write));
            writer.flush();
            ranges.forEach(range -> checkpoints.set(
                    range.partition(),
                    new Checkpoint(
                            range.until(), checkpoints.get(range.partition()).targetOffset())));
            checkpoints.save();
            return writer.written();
        } catch (BrokerException e) {
            if (e instanceof OffsetOutOfRangeException || e instanceof NoOffsetForPartitionException) {
                checkpoints.requireSameTopics();
            }
            throw e;
        }
    }

    private void settle(TargetLog log, CopyWriter writer, int partition, long targetEnd) {
        Checkpoint at = checkpoints.get(partition);
        OptionalLong found =
                log.find(partition, at, target.offsets(ListOffsets.EARLIEST).get(partition), targetEnd);
        if (found.isPresent()) {
            checkpoints.set(partition, new Checkpoint(at.readOffset(), found.getAsLong()));
        } else {
            Range wanted = new Range(partition, at.sourceOffset(), at.readOffset());
            Range left = remainderOf(wanted, reader.offsets(EARLIEST).get(partition));
            skipped += left.from() - wanted.from();
            writer.repeat(reader, left);
        }
    }

    /** Sets the checkpoints of all partitions, so that the first save fixes the meaning of a {@code --from} such as 2h. */
    private List<Range> begin(List<Long> targetEnds) {
        Map<Integer, Checkpoint> known = checkpoints.all();
        List<Range> ranges = ranges(known);
        for (Range range : ranges) {
            Checkpoint at = known.getOrDefault(range.partition(), new Checkpoint(range.from(), 0));
            skipped += range.from() - at.sourceOffset();
            checkpoints.set(
                    range.partition(),
                    new Checkpoint(range.from(), Math.max(at.targetOffset(), targetEnds.get(range.partition()))));
        }
        return ranges;
    }

    private List<Range> ranges(Map<Integer, Checkpoint> known) {
        List<Long> firsts = reader.offsets(EARLIEST);
        List<Long> starts = known.isEmpty() ? reader.offsets(options.start()) : firsts;
        StartPlace end = options.end();
        List<Long> ends = reader.offsets(end);
        long limit = end.kind() == StartPlace.Kind.OFFSET ? end.number() : Long.MAX_VALUE;
        List<Range> ranges = new ArrayList<>();
        for (int partition = 0; partition < job.partitions(); partition++) {
            Checkpoint at = known.getOrDefault(partition, new Checkpoint(starts.get(partition), 0));
            long first = firsts.get(partition);
            // Whether deleted records of a pending batch are missing is known only when it is settled.
            long from = Math.max(at.sourceOffset(), Math.min(first, at.readOffset()));
            long until = Math.max(from, Math.min(limit, ends.get(partition)));
            ranges.add(remainderOf(new Range(partition, from, until), first));
        }
        return ranges;
    }

    /** The part of a range that the source still has. */
    private Range remainderOf(Range range, long firstOffset) {
        long from = Math.min(range.until(), Math.max(range.from(), firstOffset));
        if (from > range.from() && !options.skipsDeleted) {
            throw new CliException(
                    ExitCode.FAILED,
                    job.from(range.partition()) + " has deleted the offsets " + range.from() + " to " + (from - 1)
                            + " before they were copied",
                    TopicsCopy.SKIP_DELETED);
        }
        return new Range(range.partition(), from, range.until());
    }

    /** Unknown records may be those of this copy, whose checkpoints were deleted. */
    private void requireOnlyOwnRecords(Map<Integer, Checkpoint> known, List<Long> targetEnds) {
        for (int partition = 0; partition < job.partitions() && !options.appends; partition++) {
            Checkpoint at = known.getOrDefault(partition, new Checkpoint(0, 0));
            if (at.pending().isEmpty() && targetEnds.get(partition) > at.targetOffset()) {
                throw new CliException(
                        ExitCode.FAILED,
                        job.to(partition) + " has had records from offset " + at.targetOffset()
                                + " on that are not known to be from this copy",
                        "copy to a new topic, or add --append to write after them"
                                + (known.isEmpty()
                                        ? "; no position is stored, so that repeats the records of any earlier copy"
                                        : ""));
            }
        }
    }

    private void requireNoneLost(Map<Integer, Checkpoint> stored, List<Long> targetEnds) {
        List<Long> sourceEnds = reader.currentEnds();
        stored.forEach((partition, at) -> {
            requireReached(job.from(partition), sourceEnds.get(partition), at.readOffset());
            requireReached(job.to(partition), targetEnds.get(partition), at.targetOffset());
        });
    }

    private void requireReached(TopicPartition partition, long end, long expected) {
        if (end < expected) {
            throw job.cannotContinue(
                    partition + " has lost records: it ends at offset " + end + ", but had reached " + expected);
        }
    }
}
