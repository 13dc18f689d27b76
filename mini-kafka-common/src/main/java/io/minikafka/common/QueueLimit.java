package io.minikafka.common;

import java.util.OptionalLong;

/** A limit that a share group has reached in a partition, so that workers get fewer records or none. Immutable. */
public final class QueueLimit {
    private final String setting;
    private final OptionalLong offset;

    public QueueLimit(String setting, OptionalLong offset) {
        this.setting = setting;
        this.offset = offset;
    }

    /** The name of the setting, for example {@code share.partition.max.waiting.records}. */
    public String setting() {
        return setting;
    }

    /** The record that causes it; empty if no single record does. */
    public OptionalLong offset() {
        return offset;
    }

    @Override
    public String toString() {
        return offset.isPresent() ? setting + " (offset " + offset.getAsLong() + ")" : setting;
    }
}
