package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/** A replica that follows one leader: where it fetches, where it truncates, and how far its records are committed. */
public final class FollowerState {
    private final ReplicaLog log;
    private final int leaderEpoch;
    private final int lossyEpoch;
    private HighWatermark highWatermark;
    private long restartedAt = -1; // by this leader

    public FollowerState(PartitionImage image, ReplicaLog log, HighWatermark highWatermark) {
        this.log = log;
        this.leaderEpoch = image.leaderEpoch();
        this.lossyEpoch = image.lossyEpoch();
        this.highWatermark = highWatermark.atMost(log.endOffset());
    }

    public FollowerFetch fetch(int self, long brokerEpoch) {
        return new FollowerFetch(
                self,
                brokerEpoch,
                leaderEpoch,
                log.endOffset(),
                lastEpoch(),
                log.storedOffset(),
                log.startOffset(),
                FollowerFetch.NO_WAIT);
    }

    /**
     * An empty log has nothing to compare, unless an election may have given the offsets of its deleted records to others. It would then
     * skip those.
     */
    private int lastEpoch() {
        int last = log.lastEpoch();
        if (last >= 0 || log.startOffset() == restartedAt) {
            return last;
        }
        int deleted = log.epochBeforeStart();
        return deleted < lossyEpoch ? deleted : -1;
    }

    /**
     * Where to truncate the log before the next fetch, because it differs from the leader's. If it differs before its start, the result
     * is 0, where it has to begin again like a new replica.
     *
     * @throws BrokerException {@link ErrorCode#KAFKA_STORAGE_ERROR} if committed records would be lost without an election
     *     that allows it
     */
    public long truncate(EpochEnd diverging) {
        long offset =
                Math.min(diverging.endOffset(), log.endOf(diverging.epoch()).endOffset());
        requireUncommitted(offset);
        long end = offset < log.startOffset() ? 0 : offset;
        moveTo(highWatermark.atMost(end));
        return end;
    }

    /**
     * The log begins again at the start of the leader's log, because it has nothing in common with that any more. Returns that
     * offset.
     *
     * @throws BrokerException as {@link #truncate}
     */
    public long restart(long leadersStart) {
        requireUncommitted(leadersStart);
        restartedAt = leadersStart;
        moveTo(highWatermark.atMost(leadersStart).advance(leadersStart, leaderEpoch));
        return leadersStart;
    }

    /** The replica, which is in neither the ISR nor the eligible leaders, begins again like a new one. */
    void discard() {
        restartedAt = -1;
        highWatermark = HighWatermark.NONE; // the one fall that the invariants do not cover
    }

    /** Nothing is lost before the log's start. A mirror may have moved that beyond the end of the next leader. */
    private void requireUncommitted(long offset) {
        if (Math.max(offset, log.startOffset()) < highWatermark.offset() && lossyEpoch <= highWatermark.leaderEpoch()) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "the leader of epoch " + leaderEpoch + " wants the log truncated to " + offset
                            + ", but records below " + highWatermark.offset() + " are committed");
        }
    }

    /** The records of an answer are appended. */
    public void appended(long leadersHighWatermark) {
        moveTo(highWatermark.advance(Math.min(leadersHighWatermark, log.endOffset()), leaderEpoch));
    }

    public HighWatermark highWatermark() {
        return highWatermark;
    }

    private void moveTo(HighWatermark next) {
        HighWatermark before = highWatermark;
        highWatermark = next;
        assert invariants(before)
                : before + " became " + next + " in epoch " + leaderEpoch + ", with offsets " + log.startOffset()
                        + " to " + log.endOffset();
    }

    /**
     * The high watermark rises only up to the log's end, or to the offset at which the log is about to begin again. It falls only if no committed
     * record is left in the log, or after an election that may lose them. It is not always below the end: the caller changes the log afterwards,
     * and that may fail or leave a shorter one.
     */
    private boolean invariants(HighWatermark before) {
        long start = log.startOffset(); // first: the cleaner's thread may raise it
        long end = log.endOffset();
        long offset = highWatermark.offset();
        boolean mayRise = (offset <= end || offset == restartedAt) && highWatermark.leaderEpoch() == leaderEpoch;
        boolean mayFall = before.offset() <= start || lossyEpoch > before.leaderEpoch();
        return start <= end && (offset <= before.offset() || mayRise) && (offset >= before.offset() || mayFall);
    }
}
