package io.minikafka.common;

/** The names of the record headers that share groups read and write. All values are text in UTF-8. */
public final class QueueHeaders {
    /** How long after the record's timestamp its first delivery is. {@link DueTime} reads it. */
    public static final String DELAY = "x-delay";
    /** The time of the first delivery. {@link DueTime} reads it. */
    public static final String DELIVER_AT = "x-deliver-at";

    /** The headers that a dead letter has in addition begin with this. Their names are those of Kafka's KIP-1191. */
    public static final String DEAD_PREFIX = "__dlq.errors.";

    public static final String DEAD_TOPIC = DEAD_PREFIX + "topic";
    public static final String DEAD_PARTITION = DEAD_PREFIX + "partition";
    public static final String DEAD_OFFSET = DEAD_PREFIX + "offset";
    public static final String DEAD_GROUP = DEAD_PREFIX + "group";
    public static final String DEAD_DELIVERY_COUNT = DEAD_PREFIX + "delivery.count";
    public static final String DEAD_MESSAGE = DEAD_PREFIX + "message";

    private QueueHeaders() {}
}
