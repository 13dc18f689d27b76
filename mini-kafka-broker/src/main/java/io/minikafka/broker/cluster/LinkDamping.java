package io.minikafka.broker.cluster;

import java.util.function.BooleanSupplier;

/**
 * Decides when a node steps aside because of its links or slow fsyncs, and when it returns. It waits longer each time, so that a fault which comes and
 * goes does not move leadership back and forth. Pure.
 */
final class LinkDamping {
    static final long FIRST_HOLD_MS = 10_000;
    static final long MAX_HOLD_MS = 160_000;

    /** After this time without a fault, the wait is short again. */
    static final long FORGET_MS = 600_000;

    private final long settleMs;

    private boolean isAside;
    private boolean wasMisfit;
    private long sinceMs; // since when wasMisfit has had its value
    private long holdMs;
    private long returnedMs = Long.MIN_VALUE / 2;

    /** @param settleMs for how long the node must not fit. In that time, all reports arrive and old ones are corrected */
    LinkDamping(long settleMs) {
        this.settleMs = settleMs;
    }

    /**
     * Returns whether the node stands aside now.
     *
     * @param isNeeded whether a partition waits for this node, which then returns without delay
     */
    boolean update(boolean isMisfit, BooleanSupplier isNeeded, long nowMs) {
        if (isMisfit != wasMisfit) {
            wasMisfit = isMisfit;
            sinceMs = nowMs;
        }
        if (!isAside && isMisfit && nowMs - sinceMs >= settleMs) {
            isAside = true;
            holdMs = nowMs - returnedMs > FORGET_MS ? FIRST_HOLD_MS : Math.min(MAX_HOLD_MS, 2 * holdMs);
        } else if (isAside && !isMisfit && (nowMs - sinceMs >= holdMs || isNeeded.getAsBoolean())) {
            isAside = false;
            returnedMs = nowMs;
        }
        return isAside;
    }
}
