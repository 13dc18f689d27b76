package io.minikafka.broker.feature.bucket.core;

import java.util.Map;

/**
 * The place of a restore point in the chain.
 *
 * @param previousTag the tag of the restore point with the number before
 * @param timeMs the restore point has everything that was committed before this time
 * @param full the number of the full restore point on which this one builds, or its own number if it is full
 * @param restores 0, unless a take-over has written it. It then has no content, and stands for the restore point with this number
 * @param isBacklog whether the round ran out of time, so that the partitions are not in a consistent state
 * @param unsaved for each partition that keeps an earlier state, its name and the reason
 */
public record PointHead(
        PointId id,
        long previousTag,
        long timeMs,
        long full,
        long restores,
        boolean isBacklog,
        Map<String, String> unsaved) {

    public long number() {
        return id.number();
    }

    public boolean isFull() {
        return full == id.number();
    }

    public boolean isTakeOver() {
        return restores > 0;
    }

    /** Whether it has all partitions in one consistent state. */
    public boolean isComplete() {
        return !isBacklog && unsaved.isEmpty();
    }
}
