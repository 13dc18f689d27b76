package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.QueueSettings;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.record.Header;
import java.util.List;
import java.util.OptionalLong;

/** Reads the time of a record's first delivery from its headers. */
final class DelayHeaders {
    static final long NOW = 0;
    static final long UNREADABLE = -1;

    /** Caps the times in headers. The cap is far above the longest wait, and low enough that sums cannot overflow. */
    private static final long LATEST_MS = Long.MAX_VALUE / 4;

    private DelayHeaders() {}

    /**
     * Returns a time of the broker's clock, {@link #NOW} or {@link #UNREADABLE}. Of several headers the last one counts.
     *
     * @param timestampMs of the record, on the broker's clock
     * @param aheadMs how far a test had moved that clock ahead of the producer's when the record was sent
     */
    static long dueMs(List<Header> headers, long timestampMs, long aheadMs) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            Header header = headers.get(i);
            if (QueueHeaders.isTime(header)) {
                OptionalLong ms = QueueHeaders.millis(header);
                if (ms.isEmpty()) {
                    return UNREADABLE;
                }
                return header.key().equals(QueueHeaders.DELAY)
                        ? after(timestampMs, ms.getAsLong())
                        : within(ms.getAsLong()) + aheadMs;
            }
        }
        return NOW;
    }

    private static long after(long timestampMs, long delayMs) {
        return delayMs <= 0 ? NOW : within(timestampMs) + Math.min(delayMs, QueueSettings.MAX_WAIT_MS);
    }

    private static long within(long timeMs) {
        return Math.max(NOW, Math.min(timeMs, LATEST_MS));
    }
}
