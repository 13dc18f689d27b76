package io.minikafka.common.record;

/** The meaning of a batch's timestamps: bit 3 of its attributes. */
public enum TimestampType {
    /** Each record has the timestamp that its producer set. */
    CREATE_TIME,
    /** All records have the time at which the broker appended the batch. It is stored as the maximum timestamp. */
    LOG_APPEND_TIME;

    /** Returns the type from the attributes of a batch. */
    public static TimestampType ofAttributes(int attributes) {
        return (attributes & RecordBatch.LOG_APPEND_TIME_BIT) == 0 ? CREATE_TIME : LOG_APPEND_TIME;
    }
}
