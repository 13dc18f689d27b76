package io.minikafka.broker.log;

import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.log.recovery.LogRecovery;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.sync.FlushProgress;
import java.util.List;
import java.util.Optional;

/**
 * A log as {@link LogLoader} has opened and recovered it.
 *
 * @param segments oldest first; the last one is the active segment
 * @param startOffset the first readable offset
 * @param progress how far it is on the disk
 * @param recoveredBytes how much recovery has read
 * @param losses what this recovery has found, or an earlier one; see {@link UnannouncedLosses}
 * @param outOfService why the log cannot be served; its files then have more than {@code segments}. Empty if it can
 */
record OpenedLog(
        List<Segment> segments,
        SegmentAppender appender,
        long startOffset,
        LogProducers producers,
        LeaderEpochs epochs,
        FlushProgress progress,
        long recoveredBytes,
        List<Loss> losses,
        Optional<String> outOfService) {

    static OpenedLog recovered(
            List<Segment> segments,
            LogRecovery.Result result,
            LogProducers producers,
            LeaderEpochs epochs,
            List<Loss> losses) {
        return new OpenedLog(
                segments,
                result.end(),
                segments.get(0).baseOffset(),
                producers,
                epochs,
                result.progress(),
                result.recoveredBytes(),
                losses,
                result.outOfService());
    }

    /** The same log with a start offset of at least {@code offset}, if it goes that far. */
    OpenedLog startingAt(long offset) {
        return withStart(Math.max(startOffset, Math.min(offset, endOffset())));
    }

    /** The same log, which begins with {@code earlier} now. */
    OpenedLog withFirst(Segment earlier) {
        segments.add(0, earlier);
        return withStart(earlier.baseOffset());
    }

    private OpenedLog withStart(long offset) {
        return new OpenedLog(
                segments, appender, offset, producers, epochs, progress, recoveredBytes, losses, outOfService);
    }

    long recoveryPoint() {
        return progress.recoveryPoint();
    }

    /** The offset after the last record. */
    long endOffset() {
        return appender.nextOffset();
    }
}
