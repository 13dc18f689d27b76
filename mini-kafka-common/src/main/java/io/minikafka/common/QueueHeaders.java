package io.minikafka.common;

import io.minikafka.common.config.TimeText;
import io.minikafka.common.record.Header;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** The names of the record headers that share groups read and write. All values are text in UTF-8. */
public final class QueueHeaders {
    /** The first delivery is so many ms after the record's timestamp. */
    public static final String DELAY = "x-delay";
    /** The time of the first delivery, in ms since the epoch or in ISO 8601. */
    public static final String DELIVER_AT = "x-deliver-at";

    /** The headers that a dead letter has in addition begin with this. Their names are those of Kafka's KIP-1191. */
    public static final String DEAD_PREFIX = "__dlq.errors.";

    public static final String DEAD_TOPIC = DEAD_PREFIX + "topic";
    public static final String DEAD_PARTITION = DEAD_PREFIX + "partition";
    public static final String DEAD_OFFSET = DEAD_PREFIX + "offset";
    public static final String DEAD_GROUP = DEAD_PREFIX + "group";
    public static final String DEAD_DELIVERY_COUNT = DEAD_PREFIX + "delivery.count";
    public static final String DEAD_MESSAGE = DEAD_PREFIX + "message";

    private static final int MAX_TIME_BYTES = 64;

    private QueueHeaders() {}

    /** Whether the header is {@link #DELAY} or {@link #DELIVER_AT}. */
    public static boolean isTime(Header header) {
        return header.key().equals(DELAY) || header.key().equals(DELIVER_AT);
    }

    /** The milliseconds of a header that {@link #isTime}. Empty if its value cannot be read. */
    public static OptionalLong millis(Header header) {
        if (header.value() == null || header.value().length > MAX_TIME_BYTES) {
            return OptionalLong.empty();
        }
        String text = new String(header.value(), StandardCharsets.UTF_8).strip();
        if (header.key().equals(DELIVER_AT) && text.contains(":")) {
            return TimeText.instantOf(text, Optional.empty()).stream()
                    .mapToLong(Instant::toEpochMilli)
                    .findAny();
        }
        try {
            return OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
