package io.minikafka.broker.feature.queue.core;

/**
 * Makes deliveries smaller as their records approach the delivery limit, so that fewer records fail together with a bad one. As in
 * Apache Kafka, the first half of the allowed deliveries has the full size, and each further one has half the size of the one before.
 */
final class Throttle {
    private static final int MIN_FULL_DELIVERIES = 2;

    /**
     * The size that the throttle halves: the largest delivery that was a record's last unthrottled one. It is 0 if there was none
     * since the load or the reset.
     */
    private int fullSize;

    /** Whether a record with so many failures gets a smaller delivery. */
    static boolean applies(int failures, QueueSettings settings) {
        return failures >= fullDeliveries(settings);
    }

    /** How many records a delivery may have if one of them has so many failures that the throttle {@link #applies}. */
    int maxRecords(int failures, QueueSettings settings, Claim claim) {
        int halvings = Math.min(failures - fullDeliveries(settings) + 1, Integer.SIZE - 1);
        return Math.max(1, (fullSize > 0 ? fullSize : claim.maxRecords()) >> halvings);
    }

    void delivered(Acquired acquired, QueueSettings settings) {
        for (Acquired.Range range : acquired.ranges()) {
            if (range.deliveryCount() == fullDeliveries(settings)) {
                fullSize = Math.max(fullSize, acquired.records());
            }
        }
    }

    /** Forgets the size of earlier deliveries, whose records are all finished. */
    void reset() {
        fullSize = 0;
    }

    private static int fullDeliveries(QueueSettings settings) {
        return Math.max(MIN_FULL_DELIVERIES, (settings.deliveryLimit() + 1) / 2);
    }
}
