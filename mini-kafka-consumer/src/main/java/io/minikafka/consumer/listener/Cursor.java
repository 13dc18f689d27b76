package io.minikafka.consumer.listener;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ownership.OwnedPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far the listener has read an assigned partition, and which of the further records an earlier owner has finished.
 *
 * <p>It skips those records on trust, but no commit passes them until all records of their {@link Fingerprint} are read and match
 * it. If they do not, the partition is read again from the committed offset.
 *
 * <p>Threads: the polling thread.
 */
final class Cursor {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final long UNKNOWN = -1;

    enum Phase {
        /** The first position is not committed yet. */
        STARTING,
        READING,
        REVOKING
    }

    final OwnedPartition owned;
    final TopicPartition partition;
    Phase phase = Phase.STARTING;
    boolean isPaused;
    /** Whether the last poll could return no records of it. */
    boolean isHeldBack;

    /** Null unless the listener processes exactly once. It then inherits no ranges. */
    @Nullable
    Results results;
    /** The offset in its last transaction. */
    long sentOffset = UNKNOWN;

    private final String groupId;
    /** The ranges of an earlier owner, until the log has confirmed them or is read again. */
    private FinishedRanges inherited = FinishedRanges.NONE;
    /** Whether the log has other records than the inherited ranges describe. */
    private boolean isRefuted;
    /** Each record below it is finished, in the buffer, or skipped on trust. */
    private long position = UNKNOWN;

    private long sum; // of the hashes of all records that were read
    private long newestTimestamp = -1;

    Cursor(OwnedPartition owned, String groupId) {
        this.owned = owned;
        this.partition = owned.partition();
        this.groupId = groupId;
    }

    boolean hasPosition() {
        return position != UNKNOWN;
    }

    long position() {
        return position;
    }

    /** A position also moves without records: after a reset, and past transaction markers and filtered records. */
    void readPosition(Consumer<?, ?> consumer) {
        try {
            moveTo(consumer.position(partition, Duration.ZERO));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.REQUEST_TIMED_OUT) { // which means that it is not known yet
                throw e;
            }
        }
    }

    /** The broker has accepted a commit of this cursor. */
    void committed() {
        phase = phase == Phase.STARTING ? Phase.READING : phase;
    }

    /** Discards the results, and goes back to the committed offset. The buffer must have dropped the partition's tasks. */
    void startOver() {
        results = new Results();
        position = UNKNOWN;
        sentOffset = UNKNOWN;
        owned.startOver();
    }

    void moveTo(long next) {
        if (!hasPosition() && results == null) {
            inherited = owned.committed()
                    .filter(commit -> commit.offset() == next)
                    .flatMap(commit -> scope().map(scope -> FinishedRanges.read(commit, scope)))
                    .orElse(FinishedRanges.NONE);
        } else if (inherits()) {
            checkAt(next);
        }
        position = next;
    }

    /** Notes the next record. Returns true if an earlier owner has finished it, or if it is going to be read again. */
    boolean skips(Task<?, ?> task, long hash) {
        long offset = task.record.offset();
        long timestamp = task.record.timestamp();
        if (inherits()) {
            checkAt(offset);
            isRefuted |= inherits() && timestamp > inherited.fingerprint.newestTimestamp;
        }
        task.results = results;
        task.sumBefore = sum;
        sum += hash;
        newestTimestamp = Math.max(newestTimestamp, timestamp);
        return isRefuted ? offset >= inherited.start : inherited.contains(offset);
    }

    /** Gives up inherited ranges that do not match the log. Returns the offset to which the consumer must go back then. */
    OptionalLong rewindIfRefuted() {
        if (!inherits() || (!isRefuted && owned.endOffset().orElse(Long.MAX_VALUE) >= inherited.fingerprint.end)) {
            return OptionalLong.empty();
        }
        long start = inherited.start;
        LOG.warn(
                "{} has other records from offset {} on than group {} has read before, so all of them are handled",
                partition,
                start,
                groupId);
        inherited = FinishedRanges.NONE;
        isRefuted = false;
        if (position <= start) {
            return OptionalLong.empty();
        }
        position = start;
        return OptionalLong.of(start);
    }

    /** As {@link FinishedRanges#room}. Inherited ranges did fit, and reading through them only makes them fewer. */
    int roomInRanges(long[] unfinished) {
        long inheritedOffsets = Math.min(Integer.MAX_VALUE, inherited.fingerprint.end - position);
        return (int) Math.max(FinishedRanges.room(unfinished, position), inheritedOffsets);
    }

    /** @param unfinished the partition's tasks in the buffer, in the order in which they were read */
    OffsetAndMetadata toCommit(Collection<? extends Task<?, ?>> unfinished) {
        NavigableMap<Long, Long> sumsBefore = new TreeMap<>(); // by offset
        unfinished.forEach(task -> sumsBefore.put(task.record.offset(), task.sumBefore));
        sumsBefore.tailMap(position, true).clear();
        long[] offsets = sumsBefore.keySet().stream().mapToLong(Long::longValue).toArray();
        sumsBefore.put(position, sum);

        long start = inherits() ? Math.min(inherited.start, sumsBefore.firstKey()) : sumsBefore.firstKey();
        if (isRefuted || scope().isEmpty()) {
            return new OffsetAndMetadata(start);
        }
        Fingerprint fingerprint = inherits() ? inherited.fingerprint : fingerprintOf(sumsBefore);
        return FinishedRanges.of(start, offsets, position, fingerprint, inherited)
                .toCommit(scope().orElseThrow());
    }

    /** Ends after the last finished record, so that the next owner can confirm it early. */
    private Fingerprint fingerprintOf(NavigableMap<Long, Long> sumsBefore) {
        long end = position;
        while (sumsBefore.containsKey(end - 1)) {
            end--;
        }
        return new Fingerprint(
                end, sumsBefore.get(end) - sumsBefore.firstEntry().getValue(), newestTimestamp);
    }

    private boolean inherits() {
        return inherited != FinishedRanges.NONE;
    }

    /** All records before the offset have been read. */
    private void checkAt(long offset) {
        boolean isComplete = offset >= inherited.fingerprint.end;
        isRefuted |= offset < position || (isComplete && sum != inherited.fingerprint.sum);
        if (isComplete && !isRefuted) {
            inherited = FinishedRanges.NONE;
        }
    }

    private Optional<String> scope() {
        return owned.topicId().map(topicId -> topicId + " " + partition.partition() + " " + groupId);
    }
}
