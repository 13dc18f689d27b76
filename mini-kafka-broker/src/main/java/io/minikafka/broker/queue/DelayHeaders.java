package io.minikafka.broker.queue;

import io.minikafka.broker.queue.core.QueueSettings;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.record.Header;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;

/** Reads the time of a record's first delivery from its headers. */
final class DelayHeaders {
    static final long NOW = 0;
    static final long UNREADABLE = -1;

    private static final int MAX_VALUE_BYTES = 64;

    /** Far beyond the longest wait, and far from an overflow. */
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
            boolean isDelay = header.key().equals(QueueHeaders.DELAY);
            if (isDelay || header.key().equals(QueueHeaders.DELIVER_AT)) {
                if (header.value() == null || header.value().length > MAX_VALUE_BYTES) {
                    return UNREADABLE;
                }
                String text = new String(header.value(), StandardCharsets.UTF_8).strip();
                try {
                    return isDelay ? after(timestampMs, Long.parseLong(text)) : within(timeOf(text)) + aheadMs;
                } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
                    return UNREADABLE;
                }
            }
        }
        return NOW;
    }

    private static long after(long timestampMs, long delayMs) {
        return delayMs <= 0 ? NOW : within(timestampMs) + Math.min(delayMs, QueueSettings.MAX_WAIT_MS);
    }

    private static long timeOf(String text) {
        return text.contains(":") ? OffsetDateTime.parse(text).toInstant().toEpochMilli() : Long.parseLong(text);
    }

    private static long within(long timeMs) {
        return Math.max(NOW, Math.min(timeMs, LATEST_MS));
    }
}
