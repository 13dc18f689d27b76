package io.minikafka.consumer.listener;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.ownership.OwnedPartition;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far the listener has read an assigned partition, and which of the further records an earlier owner has finished.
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

    private final String groupId;
    private final LogIdentity read = new LogIdentity();
    private FinishedRanges inherited = FinishedRanges.NONE;
    /** Each record below it is finished or in the buffer. */
    private long position = UNKNOWN;

    Cursor(OwnedPartition owned, String groupId) {
        this.owned = owned;
        this.partition = owned.partition();
        this.groupId = groupId;
    }

    boolean hasPosition() {
        return position != UNKNOWN;
    }

    void moveTo(long next) {
        if (!hasPosition()) {
            inherited = owned.committed()
                    .filter(commit -> commit.offset() == next)
                    .flatMap(commit -> scope().map(scope -> FinishedRanges.read(commit, scope)))
                    .orElse(FinishedRanges.NONE);
        } else if (next < position || next >= inherited.end()) {
            inherited = FinishedRanges.NONE;
        }
        position = next;
    }

    /** Notes the next record, and returns whether an earlier owner has finished it. */
    boolean isFinished(long offset, Optional<Integer> leaderEpoch, long timestamp) {
        int epoch = leaderEpoch.orElse(-1);
        read.add(offset, epoch, timestamp);
        if (offset < inherited.end() && (offset < position || !inherited.identity.includes(offset, epoch, timestamp))) {
            LOG.warn(
                    "{} has another record at offset {} than group {} has read before, so all from there on are handled",
                    partition,
                    offset,
                    groupId);
            inherited = FinishedRanges.NONE;
        }
        return inherited.contains(offset);
    }

    /** As {@link FinishedRanges#room}. Inherited ranges did fit, and reading through them only makes them fewer. */
    int roomInRanges(long[] unfinished) {
        long inheritedOffsets = Math.min(Integer.MAX_VALUE, inherited.end() - position);
        return (int) Math.max(FinishedRanges.room(unfinished, position), inheritedOffsets);
    }

    /** @param unfinished the offsets in the buffer, ascending */
    OffsetAndMetadata toCommit(long[] unfinished) {
        read.forgetBefore(unfinished.length == 0 ? position : Math.min(position, unfinished[0]));
        FinishedRanges finished = FinishedRanges.of(unfinished, position, read, inherited);
        return scope().map(finished::toCommit).orElseGet(() -> new OffsetAndMetadata(finished.start));
    }

    private Optional<String> scope() {
        return owned.topicId().map(topicId -> topicId + " " + partition.partition() + " " + groupId);
    }
}
