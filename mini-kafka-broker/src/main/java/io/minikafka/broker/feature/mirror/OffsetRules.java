package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.group.MirroredGroups.State;
import io.minikafka.broker.group.model.GroupOffset;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.RedrivePosition;
import java.util.Optional;

/**
 * What becomes of one offset of a group here. An offset that the mirror has written follows the source in both directions. One that
 * a client has written here is never changed. Pure.
 */
final class OffsetRules {
    enum Verdict {
        /** The offset here needs no change. */
        KEEP,
        /** The offset here is set to {@link Decision#offset}. */
        WRITE,
        /** The offset here is removed, because the source no longer has it. */
        REMOVE,
        /** The group has its own offset or members here, and would skip records that it has not read at the source. */
        AHEAD,
        /** The group has its own offset or members here, and would repeat records that it has read at the source. */
        BEHIND,
        /** The offset is ahead of the source or only here, and an earlier release has not stored who wrote it. */
        UNCLEAR,
        /**
         * The source no longer has the offset, and members here have not committed, so the group may have moved here or only been
         * tried.
         */
        UNCONFIRMED
    }

    /** @param isComplete false if the offset has to wait for records of the source */
    record Decision(Verdict verdict, OffsetAndMetadata offset, boolean isComplete) {
        Decision(Verdict verdict) {
            this(verdict, new OffsetAndMetadata(0), true);
        }
    }

    private OffsetRules() {}

    /**
     * For a partition in which the source has an offset.
     *
     * @param covered an offset that the source had at a time up to which all its records are here
     */
    static Decision follow(OffsetAndMetadata theirs, Optional<OffsetAndMetadata> covered, CopyStatus log, State group) {
        Optional<GroupOffset> ours = Optional.ofNullable(group.offsets().get(log.partition()));
        long oursOrStart =
                Math.max(log.startOffset(), ours.map(GroupOffset::offset).orElse(0L));
        long goal = Math.max(log.startOffset(), theirs.offset());
        // Such metadata advances a redrive as an offset does, so it has to wait for the source's records, too.
        boolean settlesMore = RedrivePosition.listsOffsets(theirs.metadata())
                && !ours.map(GroupOffset::metadata).equals(Optional.of(theirs.metadata()));
        if (group.isInUse()
                || ours.filter(one -> one.origin() == OffsetOrigin.LOCAL).isPresent()) {
            boolean isSame = ours.isPresent() && oursOrStart == goal && !settlesMore;
            return new Decision(isSame ? Verdict.KEEP : oursOrStart > goal ? Verdict.AHEAD : Verdict.BEHIND);
        }
        if (oursOrStart > goal && ours.orElseThrow().origin() == OffsetOrigin.UNKNOWN) {
            return new Decision(Verdict.UNCLEAR);
        }
        // A lagging high watermark, such as that of a new leader, never moves the offset back.
        long reachable = Math.max(
                Math.min(oursOrStart, log.endOffset()),
                Math.min(covered.map(OffsetAndMetadata::offset).orElse(0L), log.highWatermark()));
        long offset = Math.min(goal, reachable);
        boolean isComplete = covered.equals(Optional.of(theirs))
                ? offset == goal || offset == log.endOffset()
                : offset == goal && !settlesMore;
        String metadata = isComplete
                ? theirs.metadata()
                : covered.filter(one -> one.offset() == offset)
                        .map(OffsetAndMetadata::metadata)
                        .or(() -> ours.map(GroupOffset::metadata))
                        .orElse("");
        boolean isWritten = ours.equals(Optional.of(new GroupOffset(offset, metadata, OffsetOrigin.SOURCE)));
        return new Decision(
                isWritten ? Verdict.KEEP : Verdict.WRITE, new OffsetAndMetadata(offset, metadata), isComplete);
    }

    /** For a partition in which only this cluster has an offset. A group that has moved here keeps all its copied offsets. */
    static Verdict onlyHere(CopyStatus log, State group) {
        GroupOffset ours = group.offsets().get(log.partition());
        if (group.isInUse() || group.offsets().values().stream().anyMatch(one -> one.origin() == OffsetOrigin.LOCAL)) {
            return Verdict.KEEP;
        }
        if (ours.origin() == OffsetOrigin.SOURCE) {
            return group.hadMembers() ? Verdict.UNCONFIRMED : Verdict.REMOVE;
        }
        return group.hadMembers() || ours.offset() <= log.startOffset() ? Verdict.KEEP : Verdict.UNCLEAR;
    }
}
